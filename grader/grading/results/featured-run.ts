import { counterexampleOf, failedTestsOf, type FailedTestResult } from './counterexample.ts';
import type { TaskResult, TestResult } from './model.ts';
import { testsSoFar } from './lesson-steps.ts';

/** A run that was not shrunk can be too long to follow, however few servers it has. */
const READABLE_EVENTS_MAX = 200;

export interface FeaturedRun {
  readonly test: FailedTestResult;
  /** Whether it is known to come from another bug than the counterexample. */
  readonly hasOtherCause: boolean;
}

/**
 * Returns the failing cluster run to draw and to offer for replay: of those that may share the counterexample's cause,
 * the one with the fewest servers, and then the fewest events. A later step's run is the last resort.
 */
export function featuredRun(result: TaskResult): FeaturedRun | undefined {
  const shown = counterexampleOf(result);
  if (!shown) return undefined;
  // An attack is a row with a run of its own.
  if (shown.failure.kind === 'row' && (shown.diagram ?? shown.failure.trace))
    return { test: shown, hasOtherCause: false };
  const soFar = failedTestsOf({ tests: testsSoFar(result) }).filter(isClusterRun);
  const runs = (soFar.length > 0 ? soFar : failedTestsOf(result).filter(isClusterRun))
    .map((test) => ({ test, hasOtherCause: haveDifferentCauses(test, shown) }))
    .sort(compareRuns);
  if (!isClusterRun(shown)) return runs[0];
  // The report's text and the lesson describe the counterexample's events, so only a smaller cluster replaces it.
  const { rule, servers = 0 } = shown.failure;
  const isSmallerTwin = ({ test, hasOtherCause }: FeaturedRun): boolean =>
    !hasOtherCause && !isLong(test) && test.failure.rule?.id === rule?.id && (test.failure.servers ?? 0) < servers;
  const isExample = result.steps?.some(({ example }) => example === shown.name) ?? false;
  return (isExample ? undefined : runs.find(isSmallerTwin)) ?? { test: shown, hasOtherCause: false };
}

/** Whether a test failed in a simulated run. A unit test may have one too, because a row can't see the disk. */
export function isClusterRun({ failure }: TestResult): boolean {
  return failure?.events !== undefined && failure.servers !== undefined;
}

/** A function that doesn't fail alone may only pass another function's bug on. */
function haveDifferentCauses(
  { failure: { cause: a } }: FailedTestResult,
  { failure: { cause: b } }: FailedTestResult,
): boolean {
  return a?.isAlone === true && b?.isAlone === true && a.function !== b.function;
}

function isLong({ failure: { events = 0 } }: FailedTestResult): boolean {
  return events > READABLE_EVENTS_MAX;
}

function compareRuns(a: FeaturedRun, b: FeaturedRun): number {
  const [first, second] = [a.test.failure, b.test.failure];
  return (
    Number(a.hasOtherCause) - Number(b.hasOtherCause) ||
    Number(isLong(a.test)) - Number(isLong(b.test)) ||
    (first.servers ?? 0) - (second.servers ?? 0) ||
    (first.events ?? 0) - (second.events ?? 0)
  );
}
