import { availableParallelism } from 'node:os';
import { VARIANT_CACHE } from '../../grading/cache/cache-kinds.ts';
import { withCache, type Grade } from '../../grading/cache/with-cache.ts';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import type { HostCommand } from '../../grading/isolate/sandbox.ts';
import type { RunTests } from '../../grading/pipeline/run-tests.ts';
import type { RunResult, Task } from '../../grading/results/model.ts';
import type { Toolkit } from '../../grading/runner/toolkit.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { diagnoseVariants } from './diagnose-variants.ts';
import { isGradedFirst, taskToCheck, type GradedVariant, type Variant } from './variant.ts';

export interface VariantGrading {
  readonly root: string;
  readonly toolkit: Toolkit;
  readonly runTests: RunTests;
  readonly options: SuiteOptions;
  readonly mistakes: readonly LoadedMistake[];
  /** The number of processes. Defaults to one per core. */
  readonly jobs: number | undefined;
  /** The command that starts a separate process for the graded code. */
  readonly host: HostCommand | undefined;
  readonly allowsCache: boolean;
  /** Called as soon as a variant's last test has ended, with a result that is not diagnosed yet. */
  readonly onGraded: (graded: GradedVariant) => void;
  /** Called once per run, with the number of its variants whose results came from the cache. */
  readonly onReused: (count: number) => void;
}

/** `graded` is absent after an interruption or a grader error. */
export interface GradingOutcome {
  readonly graded?: readonly GradedVariant[];
  readonly interrupted: boolean;
  readonly graderError?: string;
}

/** Grades and diagnoses the variants of several tasks. A task's results are cached as soon as it is complete. */
export async function gradeVariants(variants: readonly Variant[], grading: VariantGrading): Promise<GradingOutcome> {
  const graded: GradedVariant[] = [];
  for (const group of splitIntoRuns(variants)) {
    const run = await runVariants(group, grading);
    if (run.interrupted) return { interrupted: true };
    if (run.graderError !== undefined) return { interrupted: false, graderError: run.graderError };
    graded.push(...(await diagnoseVariants(grading.root, group, run, grading.mistakes)));
  }
  return { interrupted: false, graded };
}

/**
 * A task's variants share one run, because each new process has to warm up. The first run begins with the references
 * and starters of all tasks. Untrusted mutants come last, so that the cache never inspects their code.
 */
function splitIntoRuns(variants: readonly Variant[]): readonly (readonly Variant[])[] {
  const [first = [], ...rest] = Map.groupBy(
    variants.filter((variant) => !isGradedFirst(variant) && !variant.task.isUntrusted),
    ({ task }) => task.id,
  ).values();
  const runs = [
    [...variants.filter(isGradedFirst), ...first],
    ...rest,
    variants.filter(({ task }) => task.isUntrusted),
  ];
  return runs.filter(({ length }) => length > 0);
}

async function runVariants(variants: readonly Variant[], grading: VariantGrading): Promise<RunResult> {
  const { root, toolkit, runTests, options, jobs = availableParallelism(), host, onGraded, onReused } = grading;
  const byTask = new Map(variants.map((variant): [Task, Variant] => [taskToCheck(variant), variant]));
  const tasks = [...byTask.keys()];
  const grade: Grade = (missing, listener) => {
    onReused(tasks.length - missing.length);
    return runTests(missing, options, {
      ...listener,
      ...(host && { host }),
      children: Math.min(jobs, missing.length),
      onTask: (task, result) => onGraded({ variant: byTask.get(task) as Variant, result }),
    });
  };
  if (!grading.allowsCache || tasks.some(({ isUntrusted }) => isUntrusted)) return grade(tasks);
  const run = await withCache(VARIANT_CACHE, { root, toolkit, tasks, options }, grade);
  // `grade` was not called if every result came from the cache.
  if (run.tasks.length === tasks.length && run.tasks.every(({ cached }) => cached)) onReused(tasks.length);
  return run;
}
