import { isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Command } from '../raft/state.ts';
import type { CrashVector } from './state.ts';

// Section numbers refer to Liskov & Cowling, Viewstamped Replication Revisited.

/** The sender has left all views below `view`. §4.2. */
export interface StartViewChange {
  readonly type: 'StartViewChange';
  readonly view: number;
}

/** The sender's log, for the primary of `view`. §4.2. */
export interface DoViewChange {
  readonly type: 'DoViewChange';
  readonly view: number;
  readonly log: readonly Command[];
  readonly lastNormalView: number;
  readonly commitNumber: number;
}

/** The primary's log in `view`, at its start or in answer to GetState. §4.2. */
export interface StartView {
  readonly type: 'StartView';
  readonly view: number;
  readonly log: readonly Command[];
  readonly commitNumber: number;
}

/** Asks the primary of `view` for a StartView. §5.2. */
export interface GetState {
  readonly type: 'GetState';
  readonly view: number;
}

export interface Recovery {
  readonly type: 'Recovery';
  readonly nonce: number;
}

/** Only the primary of `view` includes its log and commit number. §4.3. */
export interface RecoveryResponse {
  readonly type: 'RecoveryResponse';
  readonly view: number;
  readonly nonce: number;
  readonly log?: readonly Command[];
  readonly commitNumber?: number;
}

/** Carries the operations that follow op-number `after`. An empty one serves as the paper's Commit message. §4.1. */
export interface VrPrepare {
  readonly type: 'Prepare';
  readonly view: number;
  readonly after: number;
  readonly operations: readonly Command[];
  readonly commitNumber: number;
}

export interface PrepareOk {
  readonly type: 'PrepareOk';
  readonly view: number;
  readonly opNumber: number;
}

export type VrMessage =
  | StartViewChange
  | DoViewChange
  | StartView
  | GetState
  | Recovery
  | RecoveryResponse
  | VrPrepare
  | PrepareOk;

/** A message as its handler gets it. The node adds the sender. */
export type Received<Message extends VrMessage> = Message & { readonly replica: NodeId };

export type WireMessage = VrMessage & { readonly crashVector: CrashVector };

export function isWireMessage(message: unknown): message is WireMessage {
  return isRecord(message) && 'crashVector' in message;
}
