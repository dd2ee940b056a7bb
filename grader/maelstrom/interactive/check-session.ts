import {
  checkLinearizable,
  registerSpecification,
  type TimedOperation,
} from '../../harness/checkers/linearizability/index.ts';
import { checkHistory, type CheckedHistory } from '../cluster/history.ts';
import type { KvOperation } from '../../harness/node/kv.ts';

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
const isViolated = (operations: readonly TimedOperation[]): boolean =>
  checkLinearizable(operations, registerSpecification).verdict === 'violated';

/** Checks the keys that the operations after the first `earlierCount` use. The operations ran one at a time. */
export async function checkSession(
  operations: readonly TimedOperation[],
  earlierCount: number,
): Promise<CheckedSession> {
  const current = operations.slice(earlierCount);
  const histories = [...new Set(current.map(keyOf))].map((key) => {
    const all = operations.filter((operation) => keyOf(operation) === key);
    const start = all.length - current.filter((operation) => keyOf(operation) === key).length;
    // A confirmed write hides all before it, except for operations that may still take effect.
    const since = (write: number): readonly TimedOperation[] => all.filter((one, i) => i >= write || !hasResult(one));
    const writes = all.flatMap((one, i) => (hasResult(one) && (one.call as KvOperation).type === 'write' ? i : []));
    const own = since(writes.find((i) => i >= start) ?? Infinity);
    const continued = since(writes.findLast((i) => i < start) ?? 0);
    const wasViolated = isViolated(continued.slice(0, start - all.length));
    return { key, checked: wasViolated ? own : continued, own, hasEarlier: start > 0 };
  });
  const checked = new Set(histories.flatMap((history) => history.checked));
  const result = await checkHistory([...checked]);
  const violated = histories.find(({ key }) => result.history.verdict === 'violated' && result.history.key === key);
  return {
    ...result,
    resultCount: current.filter((operation) => checked.has(operation) && hasResult(operation)).length,
    unknownCount: current.filter((operation) => !hasResult(operation)).length,
    skippedKeys: [...new Set(current.filter((operation) => !checked.has(operation)).map(keyOf))],
    involvesEarlierSession: violated?.hasEarlier === true && !isViolated(violated.own),
  };
}
