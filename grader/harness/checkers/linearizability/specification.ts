import { isEqual } from '../../kernel/plain.ts';
import type { KvOperation, KvReply } from '../../node/kv.ts';
import type { Plain } from '../../node/plain.ts';

/**
 * A deterministic sequential specification: the behaviour of each call without concurrency (Herlihy & Wing 1990, §2).
 * The hints `keyOf`, `isRead` and `isBlind` only speed up the search.
 */
export interface Specification {
  /** The initial state, per key if there are keys. */
  readonly initial: Plain;
  readonly apply: (state: Plain, call: Plain) => { readonly state: Plain; readonly result: Plain };
  /**
   * Calls on different keys are independent, so each key is checked separately (locality, Herlihy & Wing 1990, §3.2).
   */
  readonly keyOf?: (call: Plain) => string;
  /** Whether the call never changes the state or, if `result` is given, never does when it returns that result. */
  readonly isRead?: (call: Plain, result?: Plain) => boolean;
  /** Whether the call's result and next state are independent of the current state, as for a write. */
  readonly isBlind?: (call: Plain) => boolean;
  /** Whether a recorded result matches the specified one. Defaults to equality. */
  readonly accepts?: (call: Plain, specified: Plain, recorded: Plain) => boolean;
}

export interface Operation {
  readonly id: number;
  readonly client: string;
  readonly call: Plain;
  /** Position in real-time order. An operation that returns at the instant another is invoked overlaps it. */
  readonly invokedAt: number;
  /**
   * Absent, along with `result`, if the operation is *indefinite*: it may take effect at any time after its invocation,
   * or never.
   */
  readonly returnedAt?: number;
  readonly result?: Plain;
}

/**
 * One register per key, as in Maelstrom's lin-kv and with the same error codes. The state of a missing key is
 * undefined.
 *
 * Errors 20 (key missing) and 22 (value differs from `from`) reveal the state, so they are checked like any result. An
 * operation with any other definite error had no effect and is not part of the history.
 */
export const registerSpecification: Specification = {
  initial: undefined,
  apply(state, call) {
    const operation = call as unknown as KvOperation;
    const { state: next, result } = applyOperation(state, operation);
    return { state: next, result: result as unknown as Plain };
  },
  keyOf: (call) => (call as unknown as KvOperation).key,
  isRead(call, result) {
    const { type } = call as unknown as KvOperation;
    return type === 'read' || (type === 'cas' && (result as KvReply | undefined)?.type === 'error');
  },
  isBlind: (call) => (call as unknown as KvOperation).type === 'write',
  accepts(call, specified, recorded) {
    const expected = normalizeReply(specified);
    const got = normalizeReply(recorded);
    if (isEqual(expected, got)) return true;
    // A missing key doesn't equal `from` either, and the state machine need not distinguish the two cases.
    return (
      (call as unknown as KvOperation).type === 'cas' && isEqual(expected, keyMissing) && isEqual(got, valueMismatch)
    );
  },
};

const keyMissing: KvReply = { type: 'error', code: 20 };
const valueMismatch: KvReply = { type: 'error', code: 22 };

function applyOperation(state: Plain, operation: KvOperation): { readonly state: Plain; readonly result: KvReply } {
  switch (operation.type) {
    case 'read':
      return { state, result: state === undefined ? keyMissing : { type: 'read_ok', value: state } };
    case 'write':
      return { state: operation.value, result: { type: 'write_ok' } };
    case 'cas':
      if (state === undefined) return { state, result: keyMissing };
      if (!isEqual(state, operation.from)) return { state, result: valueMismatch };
      return { state: operation.to, result: { type: 'cas_ok' } };
  }
}

/**
 * Reduces a reply to what it reveals about the store. Error texts are ignored, and a null read is equivalent to error
 * 20.
 */
function normalizeReply(reply: Plain): unknown {
  const { type, code, value } = (reply ?? {}) as {
    readonly type?: unknown;
    readonly code?: unknown;
    readonly value?: unknown;
  };
  if (type === 'error') return { type, code };
  if (type !== 'read_ok') return { type };
  return value === null || value === undefined ? keyMissing : { type, value };
}
