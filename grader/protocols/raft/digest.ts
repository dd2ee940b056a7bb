import type { MachinePart } from './parts.ts';
import type { Machine } from './state.ts';

/** Returns a function that digests a node's state machine, memoized by object identity. */
export function memoizeMachineDigest(
  machineModule: Pick<MachinePart, 'digest'>,
): (state: { readonly machine: Machine }) => string {
  const cache = new WeakMap<Machine, string>();
  return ({ machine }) => {
    let digest = cache.get(machine);
    if (digest === undefined) {
      digest = machineModule.digest(machine);
      cache.set(machine, digest);
    }
    return digest;
  };
}
