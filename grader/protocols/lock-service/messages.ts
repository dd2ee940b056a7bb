import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Index, Term } from '../raft/state.ts';

/** A client's command. `seq` rises with each new request of that client, over all locks; a retry reuses it. */
export type LockRequest = { readonly lock: string; readonly client: NodeId; readonly seq: number } & (
  | { readonly op: 'acquire'; readonly ttlMs: Milliseconds }
  | { readonly op: 'renew'; readonly token: number; readonly ttlMs: Milliseconds }
  | { readonly op: 'release'; readonly token: number }
);

/** A leader's command to end the lease that began with the entry at index `since`. */
export interface Expire {
  readonly op: 'expire';
  readonly lock: string;
  readonly since: Index;
}

export type LockCommand = LockRequest | Expire;

/** A committed entry. */
export interface LockEntry {
  readonly index: Index;
  readonly term: Term;
  readonly command: LockCommand;
}

/** A successful acquire has a token. */
export type LockResult =
  | { readonly ok: true; readonly token?: number }
  | { readonly ok: false; readonly error: 'held' | 'not-holder' | 'stale' };

export interface StorageRead {
  readonly type: 'StorageRead';
  /** The lock, which also names the value that it protects. */
  readonly lock: string;
  readonly token: number;
}

export interface StorageWrite extends Omit<StorageRead, 'type'> {
  readonly type: 'StorageWrite';
  readonly value: Plain;
}

/** A successful read has a value. */
export type StorageReply =
  | { readonly ok: true; readonly value?: Plain }
  | { readonly ok: false; readonly error: 'fenced' };

/** A message from a client to a replica or to the storage server. */
export type ClientMessage =
  | { readonly type: 'LockRequest'; readonly command: LockRequest }
  | StorageRead
  | StorageWrite;
