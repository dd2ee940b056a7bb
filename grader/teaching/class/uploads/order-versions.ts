import type { Attempt, SubmissionTiming } from './attempt.ts';
import type { Copy } from './find-copies.ts';
import { groupBy } from '../../../base/group-by.ts';

/** A task's code, however many copies of it were handed in. */
export interface Version {
  /** The copy that is graded. */
  readonly copy: Copy;
  /** In the order of the attempts. */
  readonly copies: readonly Copy[];
  /** No other version is known to be later. */
  readonly isLatest: boolean;
  readonly timing: SubmissionTiming | undefined;
}

/** Groups a task's copies into versions. The latest come first, and of those the ones in the task's own place. */
export function orderVersions(copies: readonly Copy[]): readonly Version[] {
  const unsuperseded = copies.filter((copy) => !copies.some((other) => isEarlier(copy, other)));
  // The two kinds of time can contradict each other.
  const latest = unsuperseded.length > 0 ? unsuperseded : copies;
  const rank = (copy: Copy): number =>
    4 * Number(latest.includes(copy)) + 2 * Number(copy.isInOwnPlace) + Number(!copy.isAmongSolutions);
  return [...groupBy(copies, ({ facts, source }) => [facts?.versionHash ?? source]).values()]
    .map((same): Version => {
      const copy = same.reduce((best, other) => (rank(other) >= rank(best) ? other : best));
      const others = copies.filter((other) => !same.includes(other));
      const wasReplaced = (earlier: Copy): boolean =>
        others.some(({ attempt }) => isResubmitted(earlier.attempt, attempt) && isResubmitted(attempt, copy.attempt));
      // An unchanged file doesn't become late by being handed in again.
      const first = copy.attempt.timing?.secondsLate ? (same.find((one) => !wasReplaced(one)) ?? copy) : copy;
      return { copy, copies: same, isLatest: latest.includes(copy), timing: first.attempt.timing };
    })
    .sort((a, b) => rank(b.copy) - rank(a.copy));
}

/** Only times give an order: first the course system's, and then those that the site wrote. */
function isEarlier(copy: Copy, other: Copy): boolean {
  if (isResubmitted(copy.attempt, other.attempt)) return true;
  if (!copy.savedAt || !other.savedAt || isResubmitted(other.attempt, copy.attempt)) return false;
  const isOtherAssignment = copy.attempt.isAssignmentFolder && copy.attempt !== other.attempt;
  return !isOtherAssignment && copy.savedAt < other.savedAt;
}

/** Whether `later` was certainly handed in after `attempt`, for the same assignment. */
export function isResubmitted(attempt: Attempt, later: Attempt): boolean {
  if (attempt === later || !attempt.timing || !later.timing || attempt.isAssignmentFolder) return false;
  return Date.parse(attempt.timing.submitted) < Date.parse(later.timing.submitted);
}
