import { figure7, logOf, type Call } from '#harness/suite';
import type { AppendEntries, AppendEntriesReply, Index, LogEntry, Term } from '#tasks/task-01-log-replication';

export type Log = readonly LogEntry[];

export const putCommand = (key: string): object => ({ op: 'put', key, value: key });
export const becomeLeader: Call = { call: 'becomeLeader' };

/** The call that the server makes on every heartbeat. */
export const heartbeat: Call = { call: 'makeAppendEntries', with: 'S2' };

export const clientPut = (key: string, extra: object = {}): Call => ({
  call: 'onClientCommand',
  with: { command: putCommand(key), ...extra },
});

/** Builds an AppendEntries from S1. `log` supplies prevLogTerm. */
export function appendEntries(term: Term, log: Log, prevLogIndex: Index, entries: Log = []): AppendEntries {
  return {
    type: 'AppendEntries',
    term,
    leaderId: 'S1',
    prevLogIndex,
    prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
    entries,
    leaderCommit: 0,
  };
}

/** Delivers S2's reply to `request`. The reply has the request's term, unless `extra` sets another. */
export function replyTo(request: AppendEntries, success: boolean, extra: Partial<AppendEntriesReply> = {}): Call {
  return {
    call: 'onAppendEntriesReply',
    with: { from: 'S2', request, reply: { term: request.term, success, ...extra } },
  };
}

export const putXInTerm2: LogEntry = { term: 2, command: putCommand('x') as LogEntry['command'] };

/** S2 confirms entry 1. S1 must be the leader of term 2, with one entry of term 1. */
export const confirmEntry1: readonly Call[] = [heartbeat, replyTo(appendEntries(2, logOf(1), 1), true)];

/** S2 starts with an empty log, rejects the probe at index 1, and then accepts entry 1. */
export const emptyFollowerCatchesUp: readonly Call[] = [
  heartbeat,
  heartbeat,
  replyTo(appendEntries(2, logOf(1), 1), false),
  heartbeat,
  replyTo(appendEntries(2, logOf(1), 0, logOf(1)), true),
];

/**
 * Builds calls in which the follower rejects each probe, without a conflict hint, until the leader reaches
 * `lastMatchingIndex`.
 */
export function rejections(lastMatchingIndex: Index): Call[] {
  const calls: Call[] = [heartbeat];
  for (let index = figure7.leader.length; index > lastMatchingIndex; index--) {
    calls.push(replyTo(appendEntries(8, figure7.leader, index, figure7.leader.slice(index)), false), heartbeat);
  }
  return calls;
}

/** S1's log when it leads for the first time, in the rows in which it is elected twice. */
export const logInTerm2 = logOf(1, 2, 2, 2, 2);

/** S1's log after the leader of term 3 has replaced its entries of term 2. */
export const logInTerm4 = logOf(1, 3);

/** Has more entries than a batching leader is likely to put into one message. */
export const longLog = logOf(...Array<Term>(1100).fill(1));

export const backlog = longLog.slice(0, 130);

export const confirmLongLog = replyTo(appendEntries(2, longLog, longLog.length), true);

/** The heartbeats continue for two seconds, because a correct leader may delay retransmission. */
export const heartbeatsFor2s = Array.from({ length: 40 }, (_, i) =>
  [heartbeat, confirmLongLog].map((call) => ({ ...call, atMs: 50 * (i + 1) })),
).flat();
