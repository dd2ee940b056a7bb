import { stat } from 'node:fs/promises';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { Task } from '../../results/model.ts';
import { openCompiler } from '../compile/compiler-process.ts';
import { fileCompiler } from '../compile/file-compiler.ts';
import { compileReferences } from '../compile/compile-references.ts';
import { compileSubmission } from '../compile/compile-submission.ts';
import type { CompiledForm } from '../compile/compile-script.ts';
import { compileSuites } from '../compile/compile-suites.ts';
import type { Isolation } from '../job.ts';
import { exportedNames } from '../compile/exported-names.ts';
import { prepareUnits, type Preparation } from './prepare-job.ts';
import type { Toolkit } from '../toolkit.ts';

/** Larger files are compiled in a separate process. This is several times the size of the longest solution. */
const IN_PROCESS_BYTES_MAX = 128 * 1024;

export interface PrepareRequest {
  readonly root: string;
  readonly tasks: readonly Task[];
  readonly folder: string;
  readonly toolkit: Toolkit;
  readonly options: SuiteOptions;
  readonly isolation?: Isolation;
}

/**
 * Starts compiling the suites and references into the work folder. Returns a function that compiles the submissions'
 * current contents, to the same paths on every call.
 */
export function prepare(request: PrepareRequest): () => Promise<Preparation> {
  const { root, tasks, folder, toolkit, options, isolation } = request;
  const form: CompiledForm = isolation ? 'script' : 'module';
  const target = exportedNames(toolkit.harness).then((names) => ({
    root,
    form,
    harness: { file: toolkit.harness, names },
  }));
  const suites = compileSuites(root, tasks, folder, toolkit);
  const compiledReferences = target.then((settings) => compileReferences(root, folder, settings));
  // Avoid unhandled rejections. The returned function rethrows these errors.
  for (const one of [suites, compiledReferences]) one.catch(() => undefined);
  return async () => {
    const compilerProcess = openCompiler(toolkit.compiler);
    const compile: typeof compileSubmission = async (settings) =>
      isolation || (await isHuge(settings.task)) ? compilerProcess.compile(settings) : compileSubmission(settings);
    const [{ units, ...findings }, references] = await Promise.all([
      target.then((settings) => prepareUnits(tasks, fileCompiler(folder, settings, compile))),
      compiledReferences.catch(() => undefined),
      suites,
    ]).finally(compilerProcess.close);
    const job = { folder, options, ...(isolation && { isolation }), units };
    // A graded reference's error is reported as its own problem. Any other reference's is a grader error.
    if (!references && [...findings.problems.keys()].some((unit) => tasks[unit]?.isReference))
      return { job: { ...job, references: {} }, ...findings, hasBrokenReference: true };
    return { job: { ...job, references: await compiledReferences }, ...findings };
  };
}

/** Whether the file is so large that it might crash or hang the compiler. */
async function isHuge({ submission }: Task): Promise<boolean> {
  return ((await stat(submission).catch(() => null))?.size ?? 0) > IN_PROCESS_BYTES_MAX;
}
