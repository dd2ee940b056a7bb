/**
 * How a server of unknown design appears in a trace. The node marks its state, messages and reports, so that no other
 * protocol's formatter mistakes them for its own.
 */
import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import type { Term } from '../raft/state.ts';
import type { Status } from './parts.ts';

/** The fields that the node adds to the learner's state. */
export interface NodeFields {
  /** The result of `status` after the last step; null until the first step has ended. */
  $status: Status | null;
  /** The result of `durableFields`. It is on the disk too. */
  $durable: readonly string[];
}

export const nodeFieldNames: readonly string[] = ['$status', '$durable'] satisfies (keyof NodeFields)[];

export interface WrappedMessage extends Message {
  readonly $message: Message;
}

export interface WrappedEntry {
  readonly $entry: unknown;
}

/** The node decides this when `status` first shows a leader of a term, so the claim waits for pending writes. */
export interface LeaderReport {
  readonly $leads: Term;
}

export interface WholeRaftTypes extends ProtocolTypes {
  /** A client's state has none of the node's fields. */
  readonly state: StateCopy & Readonly<Partial<NodeFields>>;
  readonly disk: StateCopy & Readonly<Partial<NodeFields>>;
  readonly entry: WrappedEntry;
  readonly decision: LeaderReport;
}

/** Whether a server leads a term that it did not lead before. */
export function isNewLeader(before: Status | null | undefined, after: Status | null | undefined): boolean {
  return after?.isLeader === true && !(before?.isLeader && before.term === after.term);
}

export const isWrappedMessage = (message: Message): message is WrappedMessage => '$message' in message;

export const isWrappedEntry = (entry: unknown): entry is WrappedEntry => isRecord(entry) && '$entry' in entry;

export const isLeaderReport = (value: unknown): value is LeaderReport => isRecord(value) && '$leads' in value;

/** The fact that `status` returns a wrong field. Only the submission knows which of its own fields that is. */
export function wrongStatus(field: keyof Status): WrongFact {
  return { ...wrong.result(field), function: 'status' };
}
