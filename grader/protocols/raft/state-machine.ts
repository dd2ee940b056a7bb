import { stepObserver } from '../../harness/cluster/step-observer.ts';
import type { Context } from '../../harness/node/node.ts';
import type { RaftContext, WholeParts, MachinePart } from './parts.ts';
import type { Machine } from './state.ts';

/** Creates `ctx.execute`. The state machine throws long after the call, so its error has to name the call. */
export function createExecute(context: Context, parts: WholeParts): RaftContext['execute'] {
  return async (machine, entry) => {
    const onError = stepObserver?.onAsyncCall?.();
    await context.work();
    try {
      return parts.machine.applyCommand(machine, entry);
    } catch (error) {
      onError?.(error);
      if (error instanceof RangeError || error instanceof TypeError)
        Reflect.set(error, 'message', `${error.message} (in ctx.execute)`);
      throw error;
    }
  };
}

/** Returns a function that digests a node's state machine, memoized by object identity. */
export function memoizeMachineDigest(
  machineModule: Pick<MachinePart, 'digest'>,
): (state: { readonly machine: Machine }) => string {
  const cache = new WeakMap<Machine, string>();
  return ({ machine }) => cache.getOrInsertComputed(machine, () => machineModule.digest(machine));
}
