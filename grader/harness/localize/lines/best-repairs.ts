import type { Cause, FailureFacts } from '../findings.ts';
import type { Repair } from './find-repairs.ts';
import type { Observation } from './observation.ts';
import type { ChangeKind } from './probes.ts';

/** Of repairs that fix equally many cases, the more specific kind is more likely to be the actual bug. */
const SPECIFICITY: Readonly<Partial<Record<ChangeKind, number>>> = {
  persist: 3,
  operator: 2,
  'no-decrease': 2,
  'no-wait': 1,
  increment: 1,
  decrement: 1,
  distinct: 1,
};
/** If more lines can be changed with equal success, the tests don't single out any of them. */
const TIED_LINES_MAX = 2;

/**
 * A repair is a small change to the submission that makes a failing case pass. Returns those that point to the bug, one
 * per line and best first, or none if the evidence is weak.
 */
export function bestRepairs({ failure, probes, hits }: Observation, found: readonly Repair[]): readonly Repair[] {
  const credible = found.filter((repair) => isCredible(repair, failure));
  const mostEffective = withHighest(credible, ({ fixedCaseCount }) => fixedCaseCount);
  const best = withHighest(mostEffective, ({ change }) => SPECIFICITY[change] ?? 0);
  // A write also saves all earlier changes, so only the latest change, which was tried first, needs one.
  if (best[0]?.change === 'persist') return best.slice(0, 1);

  const lineOf = ({ probe }: Repair): number => probes[probe]?.line ?? 0;
  const perLine = best.filter((repair, i) => best.findIndex((other) => lineOf(other) === lineOf(repair)) === i);
  if (perLine.length > TIED_LINES_MAX) return [];
  // A wrong value can also be compensated for where it is used, so the line that finishes earlier comes first.
  const lastExecutionOf = (repair: Repair): number => hits.findLastIndex(({ line }) => line === lineOf(repair));
  return perLine.toSorted((a, b) => lastExecutionOf(a) - lastExecutionOf(b));
}

/** Whether a repair is unlikely to work by chance. */
function isCredible({ change, fixedCaseCount }: Repair, { rows, cause }: FailureFacts): boolean {
  const addsWriteOrRemovesWait = change === 'persist' || change === 'no-wait';
  if (addsWriteOrRemovesWait) return true;
  const fixesSeveralCases = fixedCaseCount > 1;
  const isTableFailure = rows !== undefined;
  // In a single row, some other variable often happens to have the right value.
  if (isTableFailure) return fixesSeveralCases || change !== 'substitute';
  // In a cluster run, almost any change shifts the timing, so the faulty call must support the repair.
  if (fixesSeveralCases) return visiblyDiffersFromReference(cause);
  return change === 'skip' && doesMoreThanReference(cause);
}

/** A cause says what the faulty call `did` only if it differs in more than implementation-defined data. */
function visiblyDiffersFromReference(cause: Cause | undefined): boolean {
  return cause?.did !== undefined;
}

/** Whether the faulty call emits an effect, or makes a change to the state, that the reference doesn't. */
function doesMoreThanReference(cause: Cause | undefined): boolean {
  return cause?.deviations?.some(({ kind, changed }) => kind === 'extra-effect' || changed) ?? false;
}

function withHighest<T>(items: readonly T[], scoreOf: (item: T) => number): readonly T[] {
  const highest = Math.max(...items.map(scoreOf));
  return items.filter((item) => scoreOf(item) === highest);
}
