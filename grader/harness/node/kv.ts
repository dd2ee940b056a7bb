import type { NodeId } from './node.ts';
import type { Plain } from './plain.ts';

/**
 * A single-key operation of the key-value store, named as in Maelstrom's lin-kv workload. Values are JSON; null means
 * no value.
 */
export type KvOperation =
  | { readonly type: 'read'; readonly key: string }
  /** Creates the key if it is missing. */
  | { readonly type: 'write'; readonly key: string; readonly value: Plain }
  /** Writes `to` if the key holds `from`. */
  | { readonly type: 'cas'; readonly key: string; readonly from: Plain; readonly to: Plain };

/** An operation as sent to a server. `seq` numbers a client's operations, and a retry reuses its number. Raft §8. */
export type KvRequest = KvOperation & { readonly clientId: string; readonly seq: number };

/** A server's reply to a `KvRequest`. */
export type KvReply =
  | { readonly type: 'read_ok'; readonly value: Plain }
  | { readonly type: 'write_ok' }
  | { readonly type: 'cas_ok' }
  | KvError;

/** An error reply with one of Maelstrom's `errorCodes`. */
export interface KvError {
  readonly type: 'error';
  readonly code: number;
  readonly text?: string;
  /** The leader, as far as this server knows, for the client's next attempt. */
  readonly leaderId?: NodeId | null;
}

/** How an operation ended for the client, as a history records it. Herlihy & Wing 1990, §2. */
export type KvOutcome =
  /** The operation was executed. Errors 20 (missing key) and 22 (failed precondition) also count as results. */
  | { readonly type: 'ok'; readonly result: KvReply }
  /** The operation has not taken effect and never will. */
  | { readonly type: 'fail'; readonly code: number }
  /** The outcome is unknown: the operation may take effect at any time, or never. */
  | { readonly type: 'info' };

/** Maelstrom's error codes. A *definite* error guarantees that the request has had no effect and never will. */
export const errorCodes = {
  'timeout': { code: 0, isDefinite: false },
  'node-not-found': { code: 1, isDefinite: true },
  'not-supported': { code: 10, isDefinite: true },
  'temporarily-unavailable': { code: 11, isDefinite: true },
  'malformed-request': { code: 12, isDefinite: true },
  'crash': { code: 13, isDefinite: false },
  'abort': { code: 14, isDefinite: true },
  'key-does-not-exist': { code: 20, isDefinite: true },
  'key-already-exists': { code: 21, isDefinite: true },
  'precondition-failed': { code: 22, isDefinite: true },
  'txn-conflict': { code: 30, isDefinite: true },
} as const satisfies Record<string, { readonly code: number; readonly isDefinite: boolean }>;

const definiteCodes: ReadonlySet<number> = new Set(
  Object.values(errorCodes)
    .filter(({ isDefinite }) => isDefinite)
    .map(({ code }) => code),
);

/** Unknown codes count as indefinite. */
export function isDefinite(code: unknown): boolean {
  return typeof code === 'number' && definiteCodes.has(code);
}

/** Errors that the state machine returns as the result of executing a command. */
const resultCodes: readonly number[] = [errorCodes['key-does-not-exist'].code, errorCodes['precondition-failed'].code];

export function isResultCode(code: number): boolean {
  return resultCodes.includes(code);
}

/** Whether the error guarantees that the command was not executed and never will be. */
export function isDenial(code: number): boolean {
  return isDefinite(code) && !isResultCode(code);
}

/** Returns an id shared by all retries of an operation and by its log command. */
export function requestIdOf(request: { readonly clientId?: string; readonly seq?: number } | undefined): string {
  return `${request?.clientId ?? ''} ${request?.seq ?? ''}`;
}

/** Matches client requests, including those forwarded by a server. */
export function isKvRequest(message: { readonly type: string }): message is KvRequest {
  return message.type === 'read' || message.type === 'write' || message.type === 'cas';
}
