import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parentPort } from 'node:worker_threads';
import { isSolved } from '../results/verdicts.ts';
import type { FoundTypeError, RunResult, TaskResult } from '../results/model.ts';
import { replaceTypeErrors } from '../results/type-errors.ts';
import { checkoutUrl } from '../../base/system/checkout-url.ts';
import { loadWithCodeCache } from '../../base/system/code-cache.ts';
import { messageOf } from '../../base/text/message-of.ts';
import { diagnose } from './diagnose.ts';
import type { DiagnosisRequest, DiagnosisResponse } from './diagnosis-worker.ts';
import { loadMistakes } from './load-mistakes.ts';
import { rankTypeErrors } from './rank-type-errors.ts';

/*
 * Entry point of the diagnosis worker thread. It type-checks each failing file while the tests are still running, and
 * diagnoses their results. Solved files are type-checked after their tests.
 */

/** What has been computed for one grading. Files may change between gradings. */
interface GradingState {
  readonly id: number;
  readonly mistakes: ReturnType<typeof loadMistakes>;
  /** By file path. */
  readonly typeErrors: Map<string, readonly FoundTypeError[]>;
}

/** Loads the compiler's three files, dependencies first. Returns the functions that cache their bytecode. */
function preloadCompiler(): readonly (() => Promise<void>)[] {
  const morph = createRequire(checkoutUrl()).resolve('ts-morph');
  const common = createRequire(morph).resolve('@ts-morph/common');
  const folder = fileURLToPath(new URL('.', import.meta.url));
  return [createRequire(common).resolve('./typescript'), common, morph].map((file) => loadWithCodeCache(file, folder));
}

const bytecodeWriters = preloadCompiler();
let state: GradingState | undefined;
let queue = Promise.resolve();

parentPort?.on('message', (request: DiagnosisRequest) => {
  queue = queue.then(() => handle(request));
});

async function handle(request: DiagnosisRequest): Promise<void> {
  const { root, grading, tasks } = request;
  if ('solved' in request) return parentPort?.postMessage({ diagnosed: await checkSolved(root, request.solved) });
  if (state?.id !== grading) state = { id: grading, mistakes: loadMistakes(root, tasks), typeErrors: new Map() };
  // Avoid an unhandled rejection. The error is reported when the diagnosis is requested.
  state.mistakes.catch(() => undefined);
  if ('result' in request) return parentPort?.postMessage(await diagnoseRun(root, request.result, state));
  state.typeErrors.set(request.failing, await checkTypes(request.failing));
}

async function checkTypes(path: string): Promise<readonly FoundTypeError[]> {
  const { findTypeErrors } = await import('./syntax/type-errors.ts');
  const errors = findTypeErrors(path);
  await Promise.all(bytecodeWriters.map((write) => write()));
  return errors;
}

async function checkSolved(root: string, run: RunResult): Promise<RunResult> {
  const tasks: TaskResult[] = [];
  for (const task of run.tasks) {
    const errors = isSolved(task) ? await checkTypes(resolve(root, task.file)) : [];
    tasks.push(errors.length > 0 ? replaceTypeErrors(task, rankTypeErrors(errors, task)) : task);
  }
  return { ...run, tasks };
}

async function diagnoseRun(
  root: string,
  result: RunResult,
  { mistakes, typeErrors }: GradingState,
): Promise<DiagnosisResponse> {
  try {
    return { diagnosed: await diagnose(result, { root, mistakes: await mistakes, typeErrors }) };
  } catch (error) {
    return { problem: messageOf(error) };
  }
}
