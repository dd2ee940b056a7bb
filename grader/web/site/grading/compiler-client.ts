import { wrap, type Remote } from 'comlink';
import type { Task } from '../../../results/model.ts';
import type { CompiledForm } from '../../../runner/compile/compile-script.ts';
import type { CompiledSource } from '../../../runner/compile/compile-source.ts';
import { COMPILE_MS_MAX, compilerFailure } from '../../../runner/compile/compiler-failure.ts';
import { assetUrl, fetchPackedJson } from '../assets.ts';
import { WORKBOOK_ROOT } from '../book.ts';
import { COMPILER_WORKER, HARNESS_FILE, SHARED_MODULES, type SharedModules } from './asset-names.ts';
import type { CompilerApi } from './compiler-worker.ts';

interface CompilerWorker {
  readonly worker: Worker;
  readonly api: Remote<CompilerApi>;
}

let running: Promise<CompilerWorker> | undefined;
let sharedModules: Promise<SharedModules> | undefined;

/** A failed download is repeated on the next call. */
export function loadSharedModules(): Promise<SharedModules> {
  return (sharedModules ??= fetchPackedJson<SharedModules>(SHARED_MODULES).catch((error: unknown) => {
    sharedModules = undefined;
    throw error;
  }));
}

/** Starts the compiler unless it is running. Rejects if it can't be downloaded. */
export function startCompiler(): Promise<CompilerWorker> {
  return (running ??= new Promise((resolve, reject) => {
    const worker = new Worker(assetUrl(COMPILER_WORKER), { type: 'module' });
    const api = wrap<CompilerApi>(worker);
    const fail = (): void => {
      stop(worker);
      reject(new Error('The compiler could not be loaded. Check your connection, then try again.'));
    };
    worker.onerror = fail;
    api.start().then(() => resolve({ worker, api }), fail);
  }));
}

function stop(worker: Worker): void {
  worker.terminate();
  running = undefined;
}

/** Compiles a learner's file. A compiler that crashes or hangs is replaced. */
export async function compileInWorker(task: Task, source: string, form: CompiledForm): Promise<CompiledSource> {
  const [{ worker, api }, { harnessNames }] = await Promise.all([startCompiler(), loadSharedModules()]);
  const harness = { file: HARNESS_FILE, names: harnessNames };
  let timer = 0;
  const timeout = new Promise<'too slow'>((resolve) => {
    timer = window.setTimeout(() => resolve('too slow'), COMPILE_MS_MAX);
  });
  try {
    const target = { root: WORKBOOK_ROOT, task, form, harness, isForBrowser: true } as const;
    const result = await Promise.race([timeout, api.compileSource(target, source)]);
    if (result !== 'too slow') return result;
    stop(worker);
    return compilerFailure(result, WORKBOOK_ROOT, task);
  } catch (error) {
    stop(worker);
    if (!isStackOverflow(error)) throw error;
    return compilerFailure('too deep', WORKBOOK_ROOT, task);
  } finally {
    window.clearTimeout(timer);
  }
}

/** Firefox throws an `InternalError`. */
function isStackOverflow(error: unknown): boolean {
  return error instanceof Error && ['RangeError', 'InternalError'].includes(error.name);
}
