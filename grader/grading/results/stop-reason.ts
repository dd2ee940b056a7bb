import type { TestResult, Verdict } from './model.ts';

/** The limits that are reached by counting, and so in the same way on every machine. */
type CountedLimit = 'endless loop' | 'message storm' | 'livelock';

export type StopReason = CountedLimit | Verdict;

const LIMITS_BY_FINDING: ReadonlyMap<string | undefined, CountedLimit> = new Map([
  ['ENDLESS-LOOP', 'endless loop'],
  ['MESSAGE-STORM', 'message storm'],
  ['LIVELOCK', 'livelock'],
]);

export const CRASH_OR_LIMIT_VERDICTS: ReadonlySet<Verdict> = new Set(['timeout', 'memory', 'output-limit', 'crashed']);

/** The verdict doesn't tell: that of an endless loop is `timeout`, and that of the other two is `learner-error`. */
export function countedLimitOf({ failure }: TestResult): CountedLimit | undefined {
  return LIMITS_BY_FINDING.get(failure?.finding);
}

/** Returns undefined unless the test crashed or exceeded a limit. */
export function stopReasonOf(test: TestResult): StopReason | undefined {
  return countedLimitOf(test) ?? (CRASH_OR_LIMIT_VERDICTS.has(test.verdict) ? test.verdict : undefined);
}
