import { isEqual } from '../../harness/kernel/plain.ts';
import type { Operation, Specification } from '../../harness/checkers/linearizability/specification.ts';
import type { Plain } from '../../harness/node/plain.ts';

/**
 * Brute-force linearizability check without memoization (Wing and Gong 1993). Tries every order that real time allows,
 * with and without the operations that never returned.
 */
export function isLinearizableByBruteForce(operations: readonly Operation[], specification: Specification): boolean {
  const { initial, apply, accepts, keyOf } = specification;
  const isAccepted = ({ call, returnedAt, result }: Operation, got: Plain): boolean =>
    returnedAt === undefined || (accepts ? accepts(call, got, result) : isEqual(got, result));
  const search = (remaining: readonly Operation[], states: ReadonlyMap<string, Plain>): boolean => {
    if (remaining.every(({ returnedAt }) => returnedAt === undefined)) return true;
    const firstReturn = Math.min(...remaining.map(({ returnedAt }) => returnedAt ?? Infinity));
    return remaining.some((next) => {
      if (next.invokedAt > firstReturn) return false;
      const key = keyOf?.(next.call) ?? '';
      const { state, result } = apply(states.has(key) ? states.get(key) : initial, next.call);
      return (
        isAccepted(next, result) &&
        search(
          remaining.filter((one) => one !== next),
          new Map(states).set(key, state),
        )
      );
    });
  };
  return search(operations, new Map());
}
