import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { LoadProblem, StandIn, Task } from '../results/model.ts';
import { openCompiler } from './compile/compile-apart.ts';
import { compileOwn } from './compile/compile-own.ts';
import { compileReferences } from './compile/compile-references.ts';
import { compileSubmission, type Compiled, type SubmissionTarget } from './compile/compile-submission.ts';
import type { CompiledForm } from './compile/compile-script.ts';
import { compileSuites } from './compile/compile-suites.ts';
import type { Isolation, Job } from './job.ts';
import { exportedNames } from './compile/exported-names.ts';
import type { Toolkit } from './toolkit.ts';

/** Several times the longest solution. */
const TRUSTED_BYTES_MAX = 128 * 1024;

export interface Preparation {
  /** The job without the suites still to be run. */
  readonly job: Job;
  /** Units whose submission can't be loaded. */
  readonly problems: ReadonlyMap<number, LoadProblem>;
  /** Of units whose submission can't work in isolation, what of it. */
  readonly remarks: ReadonlyMap<number, string>;
  /** Of capstone units: for which tasks the reference stands in. */
  readonly standIns: ReadonlyMap<number, readonly StandIn[]>;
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
 * Compiles suites and references into the run's folder, while the child still starts, and answers with what compiles the
 * submissions: each time as they are then, to the same places.
 */
export function prepare(request: PrepareRequest): () => Promise<Preparation> {
  const { root, tasks, folder, toolkit, options, isolation } = request;
  const compiled = tasks.map((_, unit) => join(folder, `${unit}-submission.mjs`));
  const form: CompiledForm = isolation ? 'script' : 'module';
  const target = exportedNames(toolkit.harness).then((names) => ({
    root,
    form,
    harness: { file: toolkit.harness, names },
  }));
  const suites = compileSuites(root, tasks, folder, toolkit);
  const compiledReferences = target.then((about) => compileReferences(root, folder, about));
  // Whoever compiles the submissions is told of a failure.
  for (const one of [suites, compiledReferences]) one.catch(() => undefined);
  return async () => {
    const apart = openCompiler(toolkit.compiler);
    const compile: typeof compileSubmission = async (about) =>
      isolation || (await isHuge(about.task)) ? apart.compile(about) : compileSubmission(about);
    const [submissions, owns, references] = await Promise.all([
      compileAll(tasks, compiled, target, compile),
      Promise.all(
        tasks.map(async (task, unit) => compileOwn(task, join(folder, `${unit}-own`), await target, compile)),
      ),
      compiledReferences,
      suites,
    ]).finally(apart.close);
    const units = tasks.map((task, unit) => ({
      task: task.id,
      part: task.manifest.part,
      exports: task.manifest.exports,
      submissionFile: task.submission,
      submission: pathToFileURL(compiled[unit] ?? '').href,
      own: owns[unit]?.own ?? {},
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
    const standIns = new Map([...owns.entries()].map(([unit, own]) => [unit, own.standIns] as const));
    return {
      job: { folder, options, ...(isolation && { isolation }), references, units },
      problems,
      remarks,
      standIns,
    };
  };
}

/** Only a text that somebody's program has written can be too much for the compiler. */
async function isHuge({ submission }: Task): Promise<boolean> {
  return ((await stat(submission).catch(() => null))?.size ?? 0) > TRUSTED_BYTES_MAX;
}

async function compileAll(
  tasks: readonly Task[],
  compiled: readonly string[],
  target: Promise<Pick<SubmissionTarget, 'root' | 'form' | 'harness'>>,
  compile: typeof compileSubmission,
): Promise<readonly Compiled[]> {
  return Promise.all(
    tasks.map(async (task, unit) => compile({ ...(await target), task, outfile: compiled[unit] ?? '' })),
  );
}
