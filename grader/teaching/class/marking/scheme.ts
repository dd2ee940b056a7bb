import { sum } from '../../../base/arithmetic.ts';
import { plural } from '../../../base/text/grammar.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { addPoints } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { ClassSettings, MarkingScheme } from '../storage/settings.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/*
 * Applies a marking scheme. An omitted test never runs, so no hint, hold or choice of a version rests on it. Weights
 * apply only when results are read, so changing them runs no code.
 */

/** Returns the tasks as they are graded. */
export function withoutOmittedTests(tasks: readonly Task[], { omittedTests = [] }: MarkingScheme): readonly Task[] {
  return tasks.map((task) => {
    const { id, manifest } = task;
    const omitted = omittedTests.flatMap((one) => (one.task === id ? one.test : []));
    const tests = manifest.tests.filter(({ name }) => !omitted.includes(name));
    if (tests.length === manifest.tests.length) return task;
    const selectedTests = tests.map(({ name }) => name);
    return { ...task, manifest: { ...manifest, tests, omittedTests: omitted }, selectedTests };
  });
}

/** Returns the tasks as they are marked. */
export function withScheme(tasks: readonly Task[], scheme: MarkingScheme): readonly Task[] {
  return withoutOmittedTests(tasks, scheme).map((task) => {
    const { id, manifest } = task;
    const weight = scheme.weights?.[id];
    return weight === undefined
      ? task
      : { ...task, manifest: { ...manifest, tests: apportion(weight, manifest.tests) } };
  });
}

export function weighSubmission(submission: StoredSubmission, { weights = {} }: MarkingScheme): StoredSubmission {
  const weigh = (result: TaskResult): TaskResult => {
    const weight = weights[result.task];
    if (weight === undefined) return result;
    const tests = apportion(weight, result.tests);
    const points = addPoints(tests.flatMap((test) => (test.verdict === 'pass' ? test.points : [])));
    return { ...result, tests, points, maxPoints: weight };
  };
  return { ...submission, tasks: submission.tasks.map((task) => ({ ...task, result: weigh(task.result) })) };
}

/**
 * Divides a weight among tests in proportion to their points. The shares have two decimals and add up exactly, because
 * some platforms add them up. It uses the largest remainder method.
 */
function apportion<Test extends { readonly points: number }>(weight: number, tests: readonly Test[]): readonly Test[] {
  const [hundredths, total] = [Math.round(100 * weight), sum(tests.map(({ points }) => points))];
  const shareOf = ({ points }: Test): number => Math.floor((hundredths * points) / total);
  const remainderOf = ({ points }: Test): number => (hundredths * points) % total;
  const roundedUp = tests
    .toSorted((a, b) => remainderOf(b) - remainderOf(a))
    .slice(0, hundredths - sum(tests.map(shareOf)));
  return tests.map((test) => ({ ...test, points: (shareOf(test) + Number(roundedUp.includes(test))) / 100 }));
}

/** Sentences for both the instructor and the students. */
export function describeScheme({ tasks, weights = {}, omittedTests = [] }: ClassSettings): readonly string[] {
  const worths = Object.entries(weights).map(
    ([task, weight]) => `${shortId(task)} is worth ${plural(weight, 'point')}`,
  );
  return [
    ...(worths.length > 0 ? [`In this assignment, ${worths.join(', ')}.`] : []),
    ...omittedTests
      .filter(({ task }) => tasks.includes(task))
      .map(({ task, test }) => `This assignment leaves out the test “${test}” of ${shortId(task)}.`),
  ];
}
