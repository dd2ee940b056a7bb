import {
  checkLinearizable,
  registerSpecification,
  type TimedOperation,
} from '../../harness/checkers/linearizability/index.ts';
import { checkHistory, type CheckedHistory } from '../cluster/history.ts';

export interface CheckedSession extends CheckedHistory {
  /** The number of this session's results that were checked. */
  readonly resultCount: number;
  /** Keys that an earlier session already got wrong. The code may have been corrected since. */
  readonly skippedKeys: readonly string[];
}

/** Checks the keys that the operations after the first `earlierCount` use, from their first session on. */
export async function checkSession(
  operations: readonly TimedOperation[],
  earlierCount: number,
): Promise<CheckedSession> {
  const keyOf = ({ call }: TimedOperation): string => (call as { readonly key: string }).key;
  const [earlier, current] = [operations.slice(0, earlierCount), operations.slice(earlierCount)];
  const keys = new Set(current.map(keyOf));
  const skippedKeys = [...keys].filter((key) => {
    const ofKey = earlier.filter((operation) => keyOf(operation) === key);
    return checkLinearizable(ofKey, registerSpecification).verdict === 'violated';
  });
  for (const key of skippedKeys) keys.delete(key);
  const isChecked = (operation: TimedOperation): boolean => keys.has(keyOf(operation));
  return {
    ...(await checkHistory(operations.filter(isChecked))),
    resultCount: current.filter((operation) => isChecked(operation) && operation.result !== undefined).length,
    skippedKeys,
  };
}
