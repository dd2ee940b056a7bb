import type { MachinePart } from './parts.ts';
import type { Machine } from './state.ts';

/** Returns a function that digests a node's state machine, memoized by object identity. */
export function memoizeMachineDigest(
  machineModule: Pick<MachinePart, 'digest'>,
): (state: { readonly machine: Machine }) => string {
  const cache = new WeakMap<Machine, string>();
  return ({ machine }) => cache.getOrInsertComputed(machine, () => machineModule.digest(machine));
}
