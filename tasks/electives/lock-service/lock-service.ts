// Elective: A lock service. The statement is in README.md beside this file; `npx grade lock-service` grades it.

import {
  notWritten,
  type Context,
  type Expire,
  type LockEntry,
  type LockResult,
  type LockState,
  type StorageRead,
  type StorageReply,
  type StorageState,
  type StorageWrite,
} from '#harness';

/** Applies a committed command on this replica, and returns its result. */
export function applyEntry(state: LockState, entry: LockEntry, _ctx: Context): LockResult {
  return notWritten('applyEntry');
}

/** Called at the leader every 50 ms. Returns a command for each lease whose time has passed. */
export function findExpired(state: LockState, ctx: Context): readonly Expire[] {
  return notWritten('findExpired');
}

/** Handles a read at the storage server. */
export function onRead(state: StorageState, request: StorageRead, ctx: Context): StorageReply {
  return notWritten('onRead');
}

/** Handles a write at the storage server. */
export function onWrite(state: StorageState, request: StorageWrite, ctx: Context): StorageReply {
  return notWritten('onWrite');
}
