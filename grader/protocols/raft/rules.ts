import { raftView } from './view.ts';
import type { Rule } from '../../harness/trace/checker.ts';

/**
 * The Raft rules that table and scenario tests cite on failure. `about` lists the state or result fields that a rule
 * concerns. Invariants over whole runs (Fig. 3) are in checkers/.
 */
export const raftRules = {
  commitment: {
    id: 'COMMIT',
    name: 'Commitment',
    statement: 'A leader commits an entry only after a majority of the servers has stored it',
    source: 'Raft §5.3, §5.4.2, Fig. 2 (leaders)',
  },
  commitIndexRises: {
    id: 'COMMIT',
    name: 'Commitment',
    statement: 'A leader raises commitIndex as far as a majority has stored its entries, and never lowers it',
    source: 'Raft §5.3, Fig. 2 (state; leaders)',
  },
  /** Completes `commitment`, and answers task 3's question. */
  commitmentInOwnTerm: {
    id: 'COMMIT',
    name: 'Commitment',
    statement:
      'A leader commits the latest entry of its own term that a majority has stored, and with it all earlier entries',
    source: 'Raft §5.3, §5.4.2, Fig. 2 (leaders)',
  },
  progress: raftView.liveness,

  // Task 1: replication at the leader.
  leaderStart: {
    id: 'LEADER-START',
    name: 'A new leader starts each nextIndex right after its last entry, and each matchIndex at 0',
    source: 'Raft Fig. 2 (volatile state on leaders)',
    about: ['nextIndex', 'matchIndex'],
  },
  ownTerm: {
    id: 'OWN-TERM',
    name: 'New entries carry the term in which the leader received them',
    source: 'Raft §5.3, Fig. 2 (log[])',
    about: ['log'],
  },
  previousEntry: {
    id: 'PREV',
    name: 'prevLogIndex and prevLogTerm identify the entry just before the new entries',
    source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, arguments)',
    about: ['prevLogIndex', 'prevLogTerm'],
  },
  replication: {
    id: 'REPLICATION',
    name: 'Log replication',
    statement:
      'A leader sends each follower the entries that it lacks, and learns from the replies how far their logs match',
    source: 'Raft §5.3, Fig. 2 (rules for leaders)',
    about: ['nextIndex', 'matchIndex'],
  },
  terms: {
    id: 'TERMS',
    name: 'Terms as a logical clock',
    statement: 'A server adopts any higher term that it sees, and does not act on a message from an earlier term',
    source: 'Raft §5.1, Fig. 2 (rules for all servers)',
    about: ['currentTerm', 'term'],
  },

  // Task 2: replication at the follower, in the order of Fig. 2's receiver steps.
  receiver: {
    id: 'AE-RECEIVER',
    name: 'A server checks the term and the previous entry of an AppendEntries, then stores its entries and updates commitIndex',
    source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, receiver 1 to 5)',
  },
  currentLeader: {
    id: 'AE-1',
    name: 'A server follows only the leader of the current term',
    source: 'Raft §5.1, §5.2, Fig. 2 (AppendEntries RPC, receiver 1; rules for all servers, for candidates)',
    about: ['role', 'leaderId'],
  },
  consistencyCheck: {
    id: 'AE-2',
    name: 'Consistency check',
    statement: "A follower accepts an AppendEntries only if its log matches the leader's at prevLogIndex",
    source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, receiver 2)',
    about: ['success'],
  },
  /** The part of `conflicts` that doesn't answer the lesson's question. */
  storing: {
    id: 'AE-3-4',
    name: 'A follower stores the entries of an accepted AppendEntries right after prevLogIndex',
    source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, receiver 3 and 4)',
    about: ['log'],
  },
  conflicts: {
    id: 'AE-3-4',
    name: 'A follower deletes entries only from the first conflict on, and appends those that it lacks',
    source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, receiver 3 and 4)',
    about: ['log'],
  },
  followerCommit: {
    id: 'AE-5',
    name: 'A follower never lowers its commitIndex. It raises it to leaderCommit, but not past the last entry that the request verifies',
    source: 'Raft Fig. 2 (state; AppendEntries RPC, receiver 5)',
    about: ['commitIndex'],
  },
  beforeResponding: {
    id: 'PERSIST-FIRST',
    name: 'Persistent state is on disk before the reply is sent',
    source: 'Raft Fig. 2 (persistent state)',
    about: ['disk'],
  },

  // Task 4: the state machine.
  operations: {
    id: 'OPERATIONS',
    name: 'The state machine gives each command its specified effect and result',
    source: 'Raft §2, Fig. 1',
  },
  determinism: {
    id: 'DETERMINISM',
    name: 'Determinism',
    statement: 'The same commands in the same order give the same state and results on every server',
    source: 'Raft §2; Schneider 1990 §2',
  },
  /** Also holds for the simple version, which applies entries before they are committed. */
  applyingInOrder: {
    id: 'APPLYING',
    name: 'A server applies entries in log order, each once',
    source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  },
  applying: {
    id: 'APPLYING',
    name: 'A server applies exactly the committed entries, in log order',
    source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  },
  apart: {
    id: 'APART',
    name: 'The state machine shares no objects with the log or with its callers',
    source: 'Raft §2, Fig. 1',
  },
  answering: {
    id: 'ANSWERING',
    name: "Applying an entry sends no reply; the code that took the client's request does that",
    source: 'Raft §5.3, §8',
  },

  // Task 5: elections.
  elections: {
    id: 'ELECTIONS',
    name: 'A candidate asks for votes in a new term, and each server votes for at most one candidate in that term',
    source: 'Raft §5.2, §5.4.1, Fig. 2 (RequestVote RPC; rules for candidates)',
  },
  upToDate: {
    id: 'UP-TO-DATE',
    name: 'A server votes only for a candidate whose log is at least as up-to-date as its own',
    source: 'Raft §5.4.1, Fig. 2 (RequestVote RPC, receiver 2)',
    about: ['voteGranted'],
  },
  oneVote: {
    id: 'VOTE',
    name: 'A server votes for at most one candidate in each term',
    source: 'Raft §5.2, Fig. 2 (RequestVote RPC, receiver 2)',
    about: ['votedFor', 'voteGranted'],
  },
  votesCounted: {
    id: 'TALLY',
    name: 'A majority of the servers elects a leader',
    source: 'Raft §5.2, Fig. 2 (rules for candidates)',
    about: ['role'],
  },
  electionTimer: {
    id: 'TIMER',
    name: 'A follower restarts its election timer when it grants a vote, but not when it refuses one',
    source: 'Raft §5.2, Fig. 2 (rules for followers)',
  },

  // Task 6: concurrent replication.
  commitLatency: {
    id: 'MAJORITY-IS-ENOUGH',
    name: 'A command completes once a majority has replied; a slow minority does not delay it',
    source: 'Raft §2, §5.3',
  },
  heartbeats: {
    id: 'HEARTBEATS',
    name: "A leader's heartbeats prevent elections",
    source: 'Raft §5.2',
  },
  answers: {
    id: 'ANSWERS',
    name: 'A client gets the result of its own entry, after that entry is applied',
    source: 'Raft §5.3, §8',
  },
  unknownOutcome: {
    id: 'UNKNOWN',
    name: "A leader that steps down doesn't know whether its pending commands will commit",
    source: 'Raft §8',
  },

  // Task 7: the apply channel and client sessions.
  offPath: {
    id: 'OFF-PATH',
    name: 'A server keeps handling messages while its state machine is busy',
    source: 'Raft §2, §5.2, §5.3',
  },
  sessions: {
    id: 'SESSIONS',
    name: 'A request is executed once, even if it is retried, and never after a later request of its client',
    source: 'Raft §8, thesis §6.3',
  },

  // Task 8: a new leader's first entry.
  firstEntry: {
    id: 'FIRST-ENTRY',
    name: 'A new leader appends exactly one no-op entry of its own term',
    source: 'Raft §5.4.2, §8',
  },
  /** The part of `readAfterCommit` that doesn't answer the lesson's question. */
  leaderReads: {
    id: 'READ-LEADER',
    name: 'Only the leader serves reads',
    source: 'Raft §8, thesis §6.4',
  },
  readAfterCommit: {
    id: 'READ-READY',
    name: 'A leader serves reads once it has committed an entry of its own term',
    source: 'Raft §8, thesis §6.4',
  },

  // Task 9: snapshots.
  logWithOffset: {
    id: 'LOG-OFFSET',
    name: 'Indices stay the same when a prefix of the log is discarded',
    source: 'Raft §7, Fig. 12',
  },
  snapshotContents: {
    id: 'SNAPSHOT-CONTENTS',
    name: 'A snapshot holds the state after applying the entries up to lastIncludedIndex',
    source: 'Raft §7, Fig. 12; thesis §5.1, §6.3',
  },
  compaction: {
    id: 'COMPACTION',
    name: 'A snapshot replaces applied entries',
    source: 'Raft §7; thesis §5.1',
  },
  restart: {
    id: 'RESTART',
    name: 'A restarted server continues from its snapshot',
    source: 'Raft §7, Fig. 13 (receiver 8)',
  },
  sendSnapshot: {
    id: 'SEND-SNAPSHOT',
    name: 'A peer that needs discarded entries gets a snapshot',
    source: 'Raft §7, Fig. 13',
  },
  installSnapshot: {
    id: 'INSTALL',
    name: 'InstallSnapshot',
    statement: "A snapshot from the current leader brings a follower that is behind up to the snapshot's last entry",
    source: 'Raft §7, Fig. 13 (receiver implementation)',
  },
  snapshotReply: {
    id: 'INSTALL',
    name: 'A reply to a snapshot can only raise matchIndex, and only in the term of its request. A higher term makes the leader step down',
    source: 'Raft §5.1, §7, Fig. 13',
  },
  lateSnapshot: {
    id: 'INSTALL',
    name: "A follower that receives a snapshot keeps any newer state. It keeps later entries only if its log matches the snapshot's last entry",
    source: 'Raft §7, Fig. 13 (receiver implementation)',
  },

  // Task 10: the store and its clients.
  requests: {
    id: 'KV-REQUESTS',
    name: "A client's request becomes a command in that client's session",
    source: 'Raft §8; thesis §6.3',
  },
  replies: {
    id: 'KV-REPLIES',
    name: 'A client is told the outcome of its command',
    source: 'Raft §8; Maelstrom, protocol.md (errors)',
  },
  clientRetries: {
    id: 'KV-RETRIES',
    name: "A client tries other servers when the leader doesn't reply",
    source: 'Raft §8',
  },
  certainty: {
    id: 'CERTAINTY',
    name: 'A definite error means that the request never takes effect',
    source: 'Raft §8; Maelstrom, protocol.md (errors)',
  },
  freshReads: {
    id: 'FRESH-READS',
    name: 'A server never serves a read from its local state alone',
    source: 'Raft §8; thesis §6.4',
  },
  specification: {
    id: 'SPECIFICATION',
    name: 'Sequential specification',
    statement: 'Operations on a key run one at a time, and each sees the value that the earlier ones left',
    source: 'Herlihy & Wing 1990, §2',
  },
} as const satisfies Record<string, Rule>;
