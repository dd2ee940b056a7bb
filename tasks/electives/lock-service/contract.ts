/**
 * The contract of the lock-service elective. Read-only: what lock-service.ts must export, and the types it works with.
 * The types themselves are documented in #harness.
 */
import type { LockServicePart } from '#harness';

export type {
  Context,
  Expire,
  LockCommand,
  LockEntry,
  LockRequest,
  LockResult,
  LockServicePart,
  LockState,
  NodeId,
  Plain,
  StorageRead,
  StorageReply,
  StorageState,
  StorageWrite,
} from '#harness';

/** `lock-service.ts` exports these four functions. None may be async. */
export type Exports = LockServicePart;
