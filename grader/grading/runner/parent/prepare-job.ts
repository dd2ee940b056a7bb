import type { LoadProblem, ReplacedPart, Task } from '../../results/model.ts';
import type { CompileResult } from '../compile/compile-source.ts';
import type { Job, JobUnit } from '../job.ts';

/** Compiles learners' files to wherever the suite processes load them from. */
export interface PartCompiler {
  /** Compiles the task's submission under a file name. Its URL is the same on every call. */
  readonly compile: (task: Task, name: string) => Promise<CompileResult & { readonly url: string }>;
  readonly hasStubs: (task: Task) => Promise<boolean>;
}

export interface Preparation {
  /** The job for the test process. It has one unit per submission, whose `suites` are still empty. */
  readonly job: Job;
  /** Load problems by unit index. */
  readonly problems: ReadonlyMap<number, LoadProblem>;
  /** Set if a graded reference doesn't compile. No test can run then, because any task's nodes may include it. */
  readonly hasBrokenReference?: true;
  /** Warnings about features that are unavailable in isolation or on the oldest supported Node.js, by unit index. */
  readonly remarks: ReadonlyMap<number, string>;
  /**
   * For tasks whose tests also run the learner's earlier solutions (`own`): those that must be replaced by reference
   * solutions, by unit index.
   */
  readonly replacedAtCompileTime: ReadonlyMap<number, readonly ReplacedPart[]>;
}

export interface PreparedEarlierParts {
  /** The learner's usable solutions, by task id. */
  readonly own: JobUnit['own'];
  /** The tasks for which the reference solution is used instead, and why. */
  readonly standIns: readonly ReplacedPart[];
}

/** Compiles each task's submission and earlier parts, and describes them as the units of a job. */
export async function prepareUnits(
  tasks: readonly Task[],
  compiler: PartCompiler,
): Promise<Omit<Preparation, 'job'> & Pick<Job, 'units'>> {
  const compiled = await Promise.all(
    tasks.map(async (task, unit) => {
      const [submission, earlierParts] = await Promise.all([
        compiler.compile(task, `${unit}-submission.mjs`),
        prepareEarlierParts(task, compiler, `${unit}-own-`),
      ]);
      return { task, ...submission, ...earlierParts };
    }),
  );
  return {
    units: compiled.map(({ task: { id, manifest, submission, isReference, options }, url, own }) => ({
      task: id,
      part: manifest.part,
      exports: manifest.exports,
      tests: manifest.tests,
      steps: manifest.steps,
      messagesMax: manifest.messagesMax,
      submissionFile: submission,
      isReference,
      submission: url,
      own,
      options,
      suites: [],
    })),
    problems: new Map(compiled.flatMap(({ problem }, unit) => (problem ? [[unit, problem] as const] : []))),
    remarks: new Map(compiled.flatMap(({ remark }, unit) => (remark === undefined ? [] : [[unit, remark] as const]))),
    replacedAtCompileTime: new Map(compiled.map(({ standIns }, unit) => [unit, standIns])),
  };
}

/**
 * Compiles the learner's solutions to the earlier tasks (`own`) that this task's tests also run. Each is one part of a
 * node. The reference solution replaces any that has stubs or doesn't compile, so this task can be solved
 * independently.
 */
export async function prepareEarlierParts(
  { own: tasks = [] }: Task,
  { compile, hasStubs }: PartCompiler,
  namePrefix = '',
): Promise<PreparedEarlierParts> {
  const own: Record<string, JobUnit['own'][string]> = {};
  const standIns: ReplacedPart[] = [];
  for (const task of tasks) {
    if (await hasStubs(task)) standIns.push({ task: task.id });
    else {
      const { problem, url } = await compile(task, `${namePrefix}${task.id}.mjs`);
      if (problem) standIns.push({ task: task.id, problem });
      else own[task.id] = { file: task.submission, url };
    }
  }
  return { own, standIns };
}
