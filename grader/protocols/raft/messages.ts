import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Command, Index, LogEntry, Term } from './state.ts';

/** Sent by the leader to replicate entries; empty as a heartbeat. Raft Fig. 2. */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  /** The leader's term. */
  readonly term: Term;
  readonly leaderId: NodeId;
  /** Index of the entry immediately before the new ones. */
  readonly prevLogIndex: Index;
  /** Term of that entry. */
  readonly prevLogTerm: Term;
  readonly entries: readonly LogEntry[];
  /** The leader's commitIndex. */
  readonly leaderCommit: Index;
}

/** The reply to AppendEntries. The conflict hints are optional (Raft §5.3, end), so a leader must work without them. */
export interface AppendEntriesReply {
  /** currentTerm of the replier, for the leader to update itself. */
  readonly term: Term;
  /** True if the replier holds the entry at prevLogIndex with prevLogTerm, and now all of `entries`. */
  readonly success: boolean;
  /** On rejection: the term of the replier's entry at prevLogIndex, if it has one. */
  readonly conflictTerm?: Term;
  /** On rejection: the first index of `conflictTerm`, or the replier's last index + 1 if its log is too short. */
  readonly conflictIndex?: Index;
}

/** Sent by a candidate to gather votes. Raft Fig. 2. */
export interface RequestVote {
  readonly type: 'RequestVote';
  /** The candidate's term. */
  readonly term: Term;
  readonly candidateId: NodeId;
  /** Index of the candidate's last entry. */
  readonly lastLogIndex: Index;
  /** Term of that entry. */
  readonly lastLogTerm: Term;
  /**
   * True for a PreVote, which only asks whether a vote would be granted. The receiver changes neither its term nor its
   * vote. Raft thesis §9.6.
   */
  readonly preVote?: boolean;
}

export interface RequestVoteReply {
  /** currentTerm of the voter, for the candidate to update itself. */
  readonly term: Term;
  readonly voteGranted: boolean;
}

/** Sent by the leader to a follower whose next entry it has already discarded. Raft Fig. 13. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  /** The leader's term. */
  readonly term: Term;
  readonly leaderId: NodeId;
  /** The snapshot replaces all entries up through this one. */
  readonly lastIncludedIndex: Index;
  /** Term of that entry. */
  readonly lastIncludedTerm: Term;
  /** The position of this chunk in the snapshot's data; 0 if the snapshot is sent whole. */
  readonly offset: number;
  /** The snapshot's data, or a chunk of it. */
  readonly data: Plain;
  /** True for the last chunk. */
  readonly done: boolean;
}

export interface InstallSnapshotReply {
  /** currentTerm of the replier, for the leader to update itself. */
  readonly term: Term;
  /** For chunked snapshots: the offset of the next chunk that the replier needs. */
  readonly nextOffset?: number;
}

export type RaftMessage = AppendEntries | RequestVote | InstallSnapshot;
export type RaftReply = AppendEntriesReply | RequestVoteReply | InstallSnapshotReply;

/** A reply together with the request that it answers. */
export interface Answer<Request, Reply> {
  readonly from: NodeId;
  /** The original request, which may be from an earlier term. */
  readonly request: Request;
  readonly reply: Reply;
}

/** A client's request to the leader. */
export interface ClientCommand {
  readonly command: Command;
  /** The last leader term known to the client. Only a hint: it may be wrong. */
  readonly term?: Term;
}

/**
 * A client's request for a read index: the log index that a read must observe. Appends nothing to the log. Raft thesis
 * §6.4.
 */
export interface ReadRequest {
  readonly read: true;
}

/** The error replies to a client's request. */
export type Refusal =
  /** This server is not the leader; the request had no effect. */
  | { readonly ok: false; readonly error: 'not-leader'; readonly leaderId: NodeId | null }
  /** The leader was deposed after appending the entry; the command may or may not take effect. */
  | { readonly ok: false; readonly error: 'unknown' }
  /** The leader cannot serve reads until it has committed an entry of its own term. */
  | { readonly ok: false; readonly error: 'not-ready' };
