import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { LoadProblem, ReplacedPart, Task } from '../results/model.ts';
import { openCompiler } from './compile/compiler-process.ts';
import { compileEarlierParts } from './compile/compile-earlier-parts.ts';
import { compileReferences } from './compile/compile-references.ts';
import { compileSubmission, type CompileResult, type SubmissionTarget } from './compile/compile-submission.ts';
import type { CompiledForm } from './compile/compile-script.ts';
import { compileSuites } from './compile/compile-suites.ts';
import type { Isolation, Job } from './job.ts';
import { exportedNames } from './compile/exported-names.ts';
import type { Toolkit } from './toolkit.ts';

/** Larger files are compiled in a separate process. This is several times the size of the longest solution. */
const IN_PROCESS_BYTES_MAX = 128 * 1024;

export interface Preparation {
  /** The job for the test process. It has one unit per submission, whose `suites` are still empty. */
  readonly job: Job;
  /** Load problems by unit index. */
  readonly problems: ReadonlyMap<number, LoadProblem>;
  /** Warnings about features that are unavailable in isolation or on the oldest supported Node.js, by unit index. */
  readonly remarks: ReadonlyMap<number, string>;
  /**
   * For tasks whose tests also run the learner's earlier solutions (`own`): those that must be replaced by reference
   * solutions, by unit index.
   */
  readonly replacedAtCompileTime: ReadonlyMap<number, readonly ReplacedPart[]>;
}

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
  const outfiles = tasks.map((_, unit) => join(folder, `${unit}-submission.mjs`));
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
    const [submissions, earlierParts, references] = await Promise.all([
      compileAll(tasks, outfiles, target, compile),
      Promise.all(
        tasks.map(async (task, unit) => compileEarlierParts(task, join(folder, `${unit}-own`), await target, compile)),
      ),
      compiledReferences,
      suites,
    ]).finally(compilerProcess.close);
    const units = tasks.map((task, unit) => ({
      task: task.id,
      part: task.manifest.part,
      exports: task.manifest.exports,
      tests: task.manifest.tests,
      steps: task.manifest.steps,
      messagesMax: task.manifest.messagesMax,
      submissionFile: task.submission,
      submission: pathToFileURL(outfiles[unit] ?? '').href,
      own: earlierParts[unit]?.own ?? {},
      partlyWritten: submissions[unit]?.partlyWritten,
      suites: [],
    }));
    const problems = new Map(
      [...submissions.entries()].flatMap(([unit, { problem }]) => (problem ? [[unit, problem] as const] : [])),
    );
    const remarks = new Map(
      [...submissions.entries()].flatMap(([unit, { remark }]) =>
        remark === undefined ? [] : [[unit, remark] as const],
      ),
    );
    const replacedAtCompileTime = new Map(
      [...earlierParts.entries()].map(([unit, compiledParts]) => [unit, compiledParts.standIns] as const),
    );
    return {
      job: { folder, options, ...(isolation && { isolation }), references, units },
      problems,
      remarks,
      replacedAtCompileTime,
    };
  };
}

/** Whether the file is so large that it might crash or hang the compiler. */
async function isHuge({ submission }: Task): Promise<boolean> {
  return ((await stat(submission).catch(() => null))?.size ?? 0) > IN_PROCESS_BYTES_MAX;
}

async function compileAll(
  tasks: readonly Task[],
  outfiles: readonly string[],
  target: Promise<Pick<SubmissionTarget, 'root' | 'form' | 'harness'>>,
  compile: typeof compileSubmission,
): Promise<readonly CompileResult[]> {
  return Promise.all(
    tasks.map(async (task, unit) => compile({ ...(await target), task, outfile: outfiles[unit] ?? '' })),
  );
}
