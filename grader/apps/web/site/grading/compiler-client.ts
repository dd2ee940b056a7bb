import type { Task } from '../../../../grading/results/model.ts';
import type { CompiledForm, CompiledScript } from '../../../../grading/runner/compile/compile-script.ts';
import type { CompiledSource } from '../../../../grading/runner/compile/compile-source.ts';
import { tooDeepResult } from '../../../../grading/runner/compile/too-deep.ts';
import type { PartCompiler } from '../../../../grading/runner/parent/prepare-job.ts';
import { missingFeatureError } from '../../features/browser-support.ts';
import { assetUrl, fetchPackedJson } from '../assets.ts';
import { starterOf, type Sources, type Book } from '../book.ts';
import { hasStubs } from '../language/client.ts';
import { ReplaceableWorker } from '../replaceable-worker.ts';
import { COMPILER_WORKER, HARNESS_FILE, SHARED_MODULES, moduleUrl, type SharedModules } from './asset-names.ts';
import type { CompilerApi } from './compiler-worker.ts';

const compiler = new ReplaceableWorker<CompilerApi>({
  name: 'compiler',
  create: () => new Worker(assetUrl(COMPILER_WORKER), { type: 'module' }),
  load: (api) => api.start(),
});
let sharedModules: Promise<SharedModules> | undefined;

/** A failed download is repeated on the next call. */
export function loadSharedModules(): Promise<SharedModules> {
  return (sharedModules ??= fetchPackedJson<SharedModules>(SHARED_MODULES).catch((error: unknown) => {
    sharedModules = undefined;
    throw error;
  }));
}

/** Starts the compiler unless it is running. Rejects if it can't be downloaded. */
export function startCompiler(): Promise<void> {
  return compiler.ask(undefined, () => Promise.resolve());
}

/** Lets the compiler give up on other texts, so that one that hangs it can't hold up these. */
export function abandonOtherSources(sources: Sources): void {
  compiler.setCurrentSources(Object.values(sources));
}

/** Compiles a learner's file, however long that takes. A compiler that crashes is replaced. */
async function compileInWorker(task: Task, source: string, form: CompiledForm): Promise<CompiledSource> {
  const [{ harnessNames }] = await Promise.all([loadSharedModules(), startCompiler()]);
  const harness = { file: HARNESS_FILE, names: harnessNames };
  // Messages name the file relative to `root`, and the site has no folders.
  const root = task.folder;
  const target = { root, task, form, harness, isForBrowser: true } as const;
  try {
    return await compiler.ask(source, (api) => api.compileSource(target, source));
  } catch (error) {
    compiler.restart();
    if (!isStackOverflow(error)) throw error;
    return tooDeepResult(root, task);
  }
}

/** Rejects with a `MissingFeatureError` if this browser can't parse a compiled file. */
async function requireSupportedSyntax({ manifest }: Task, output: string, form: CompiledForm): Promise<void> {
  const code = form === 'script' ? (JSON.parse(output) as CompiledScript).code : output;
  const syntax = await compiler.ask(undefined, (api) => api.findUnsupportedSyntax(code));
  if (syntax !== undefined) throw missingFeatureError({ name: `the syntax of ${syntax}`, file: manifest.file });
}

/** Firefox throws an `InternalError`. */
function isStackOverflow(error: unknown): boolean {
  return error instanceof Error && ['RangeError', 'InternalError'].includes(error.name);
}

/** Creates a compiler that reads the learner's `sources`, and stores its output in `modules` by URL. */
export function memoryCompiler(
  book: Book,
  sources: Sources,
  form: CompiledForm,
  modules: Map<string, string>,
): PartCompiler {
  const sourceOf = (task: Task): string => sources[task.id] ?? starterOf(book.tasks, task.id);
  return {
    compile: async (task, name) => {
      const { output, ...result } = await compileInWorker(task, sourceOf(task), form);
      const url = moduleUrl(name);
      if (output !== undefined) {
        await requireSupportedSyntax(task, output, form);
        modules.set(url, output);
      }
      return { ...result, url };
    },
    hasStubs: async (task) => sourceOf(task) === starterOf(book.tasks, task.id) || hasStubs(sourceOf(task)),
  };
}
