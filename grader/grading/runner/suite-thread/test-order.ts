import { priorityOf } from '../../results/lesson-steps.ts';
import { optionsOfUnit, SEPARATE_SUITE, type Job, type JobUnit } from '../job.ts';

// The order is the same in every edition and on any number of cores, because code with hidden state depends on it.

/** The suite that has a task's table tests. */
const TABLE_SUITE = 'unit';

/** A test that a suite has registered. */
export interface CollectedTest {
  readonly name: string;
  readonly body: () => Promise<void>;
}

/**
 * A speculative process begins with the separate suite. It takes the other tests from the end, so that it meets the
 * primary process when all have run.
 */
export function inRunningOrder(
  tests: readonly CollectedTest[],
  unit: Pick<JobUnit, 'tests' | 'steps' | 'options'>,
  job: Pick<Job, 'options' | 'role'>,
): readonly CollectedTest[] {
  // A search for any failure keeps the suites' order, because their quick tables come first.
  const ordered = optionsOfUnit(job, unit).untilFailure ? tests : inStepOrder(tests, unit);
  if (job.role !== 'speculative') return ordered;
  const isSeparate = (test: CollectedTest): boolean =>
    unit.tests.some(({ name, suite }) => name === test.name && suite === SEPARATE_SUITE);
  return [...ordered.filter(isSeparate), ...ordered.filter((test) => !isSeparate(test)).reverse()];
}

/**
 * Sorts tests by lesson step, so that the learner's failure is known before later steps run. A step begins with its
 * tables and its example.
 */
function inStepOrder(
  tests: readonly CollectedTest[],
  unit: Pick<JobUnit, 'tests' | 'steps'>,
): readonly CollectedTest[] {
  const ranked = tests.map((test) => {
    const listed = unit.tests.find(({ name }) => name === test.name);
    const { step = Number.MAX_SAFE_INTEGER, isExample } = priorityOf(listed ?? test, unit.steps);
    return { test, step, rank: listed?.suite === TABLE_SUITE ? 0 : isExample ? 1 : 2 };
  });
  return ranked.sort((a, b) => a.step - b.step || a.rank - b.rank).map(({ test }) => test);
}
