import type { Plain } from '../../harness/node/plain.ts';
import type { Sent } from './lab.ts';

/** The purpose of a message between servers. */
export type MessageKind = 'election' | 'replication' | 'heartbeat';

/** A log entry contained in a message. */
export interface Carried {
  /** The log position: Raft's index or Multi-Paxos's slot. */
  readonly at: number;
  /** Raft's term or Multi-Paxos's ballot; null if the entry has none, as in a Multi-Paxos catch-up reply. */
  readonly stamp: Plain;
  readonly command: Plain;
}

/** A common interface for inspecting Raft and Multi-Paxos messages. Each reply comes with its request. */
export interface ReplicatedLog {
  kindOf(sent: Sent): MessageKind;
  /** The entries in this message itself; a reply doesn't carry those of its request. */
  entriesIn(sent: Sent): readonly Carried[];
  /** Returns the term or ballot of a request for votes or promises, and undefined for any other message. */
  attemptIn(sent: Sent): Plain | undefined;
}
