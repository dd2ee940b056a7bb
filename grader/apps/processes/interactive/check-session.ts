import {
  checkLinearizable,
  registerSpecification,
  type TimedOperation,
} from '../../../harness/checkers/linearizability/index.ts';
import { checkHistory, type CheckedHistory } from '../cluster/history.ts';
import type { KvOperation } from '../../../harness/node/kv.ts';
import { groupBy } from '../../../base/group-by.ts';

export interface CheckedSession extends CheckedHistory {
  /** The number of this session's results that were checked. */
  readonly resultCount: number;
  readonly unknownCount: number;
  /** Keys with results that can't be checked, because an earlier session got them wrong. */
  readonly skippedKeys: readonly string[];
  /** Whether a violation may come from an earlier session, whose code may have been corrected since. */
  readonly involvesEarlierSession: boolean;
}

const keyOf = ({ call }: TimedOperation): string => (call as KvOperation).key;
const hasResult = ({ result }: TimedOperation): boolean => result !== undefined;
const isConfirmedWrite = (operation: TimedOperation): boolean =>
  hasResult(operation) && (operation.call as KvOperation).type === 'write';
const isViolated = (operations: readonly TimedOperation[]): boolean =>
  checkLinearizable(operations, registerSpecification).verdict === 'violated';

/** Checks the keys that the operations after the first `earlierCount` use. The operations ran one at a time. */
export async function checkSession(
  operations: readonly TimedOperation[],
  earlierCount: number,
): Promise<CheckedSession> {
  const current = operations.slice(earlierCount);
  const earlierByKey = groupBy(operations.slice(0, earlierCount), (operation) => [keyOf(operation)]);
  const currentByKey = groupBy(current, (operation) => [keyOf(operation)]);
  const checked = new Set(
    [...currentByKey].flatMap(([key, ofKey]) => operationsToCheck(earlierByKey.get(key) ?? [], ofKey)),
  );
  const result = await checkHistory([...checked]);
  const involvesEarlierSession = (key: string): boolean => {
    const earlier = earlierByKey.get(key);
    return earlier !== undefined && !isViolated(sinceFirstWriteOfSession(earlier, currentByKey.get(key) ?? []));
  };
  return {
    ...result,
    resultCount: current.filter((operation) => checked.has(operation) && hasResult(operation)).length,
    unknownCount: current.filter((operation) => !hasResult(operation)).length,
    skippedKeys: [...new Set(current.filter((operation) => !checked.has(operation)).map(keyOf))],
    involvesEarlierSession: result.history.verdict === 'violated' && involvesEarlierSession(result.history.key),
  };
}

/** Continues one key's history from the earlier sessions' last write, unless their results since then were wrong. */
function operationsToCheck(
  earlier: readonly TimedOperation[],
  current: readonly TimedOperation[],
): readonly TimedOperation[] {
  const carriedOver = sinceWrite(earlier, Math.max(0, earlier.findLastIndex(isConfirmedWrite)));
  return isViolated(carriedOver) ? sinceFirstWriteOfSession(earlier, current) : [...carriedOver, ...current];
}

function sinceFirstWriteOfSession(
  earlier: readonly TimedOperation[],
  current: readonly TimedOperation[],
): readonly TimedOperation[] {
  const first = current.findIndex(isConfirmedWrite);
  return sinceWrite([...earlier, ...current], first < 0 ? Infinity : earlier.length + first);
}

/** Drops the operations before the write at `index`, except those with an unknown outcome, which may still take effect. */
function sinceWrite(operations: readonly TimedOperation[], index: number): readonly TimedOperation[] {
  return operations.filter((operation, i) => i >= index || !hasResult(operation));
}
