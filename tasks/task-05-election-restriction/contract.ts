/**
 * The contract of task 5: what election.ts must export. Don't edit this file.
 * The steps are those of README.md. A function may be async only if its return type includes `Promise`.
 */
export interface Exports {
  /** Step 1. You call it in step 2. Returns whether the candidate's log is at least as up-to-date as the voter's. */
  isUpToDate(candidate: LogEnd, voter: LogEnd): boolean;

  /**
   * Steps 2 and 3. Called when a candidate asks for this server's vote. Grants or rejects the vote, and persists a new
   * term or vote before it replies. Returns the reply, or `undefined` if you send the reply with `ctx.reply`.
   */
  onRequestVote(
    state: RaftState,
    message: RequestVote,
    ctx: RaftContext,
  ): RequestVoteReply | undefined | Promise<RequestVoteReply | undefined>;

  /**
   * Step 4. Called when the election timer fires. Makes this server a candidate in a new term, and asks each peer for
   * its vote.
   */
  startElection(state: RaftState, ctx: RaftContext): void | Promise<void>;

  /**
   * Step 5. Called with each reply to a RequestVote. Sets `state.role` to `'leader'` once a majority has voted for this
   * server in the current term. A reply may arrive late, twice, or with a higher term.
   */
  onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void | Promise<void>;
}

// The types of this task. You can import them from the module #harness. Open the named file to see their fields.

// Declared in grader/protocols/raft/state.ts
export type {
  Index, // a position in the log, from 1
  LogEntry,
  RaftState,
  Term, // an election term; a number
} from '#harness';

// Declared in grader/protocols/raft/messages.ts
export type {
  Answer, // a reply, with its sender and your request
  RequestVote,
  RequestVoteReply,
} from '#harness';

// Declared in grader/protocols/raft/parts.ts
export type {
  ElectionPart, // equivalent to Exports
  LogEnd, // the term and index of a log's last entry
  RaftContext, // the type of `ctx`
} from '#harness';

// Declared in grader/harness/node/node.ts
export type {
  NodeId, // a node's name, such as 'S2'
} from '#harness';

// The signatures above use these types.
import type { Answer, LogEnd, RaftContext, RaftState, RequestVote, RequestVoteReply } from '#harness';
