// Random rows in which a leader sends its snapshot to a follower, and gets a reply.

import { allOf, drawCluster, persistsBeforeReply, raftRules, results, table } from '#harness/suite';
import type { Check, Random, Row } from '#harness/suite';
import type { Index, InstallSnapshot, LogEntry, NodeId, RaftState } from '#tasks/task-09-snapshots';
import { compactTwice, RETAINED_MAX, type History } from './calls.ts';
import { appliedUpTo, commitIndexIs, hasValidSnapshot, last, logEndsAt } from './checks.ts';
import { appliedState, drawHistory, drawNear, storedState, type DrawnHistory } from './random-calls.ts';
import { installReasons, roleIs, snapshotIs } from './transfer-checks.ts';

const rule = raftRules.installSnapshot;

/** A leader that has compacted its log and built a message for `peer`. Only the solution knows its format. */
interface Transfer {
  readonly history: DrawnHistory;
  readonly sender: Required<Pick<Row, 'servers' | 'self' | 'state' | 'calls'>>;
  readonly peer: NodeId;
  readonly message: InstallSnapshot;
}

const UNAPPLIED_COUNT = 30;

async function drawTransfer(random: Random): Promise<Transfer> {
  const history = drawHistory(random);
  const { servers, self, peers } = drawCluster(random, 3);
  const peer = random.pick(peers);
  const index = history.base + RETAINED_MAX + random.between(2, 25);
  const lastIndex = index + UNAPPLIED_COUNT;
  const perPeer = (forPeer: Index, forOthers: Index): Record<NodeId, Index> =>
    Object.fromEntries(peers.map((id) => [id, id === peer ? forPeer : forOthers]));
  const state: Partial<RaftState> = {
    ...storedState(history, lastIndex),
    ...appliedState(history, index),
    role: 'leader',
    leaderId: self,
    votedFor: self,
    nextIndex: perPeer(history.base + 1, lastIndex + 1),
    matchIndex: perPeer(0, lastIndex),
  };
  // The leader applies more after compacting, so its current state differs from its snapshot.
  const calls = [
    ...compactTwice,
    { call: 'makeInstallSnapshot', with: peer, sets: appliedState(history, index + random.between(0, 2)) },
  ];
  const sender = { servers, self, state, calls };
  const sendRow: Row = {
    ...sender,
    name: `${peer} needs entry ${history.base + 1}, which ${self} has discarded`,
    returns: { type: 'InstallSnapshot', term: history.currentTerm, leaderId: self, offset: 0 },
    because: "If a peer's next entry was discarded, the leader sends the snapshot with its own id and current term.",
  };
  await table({ rule: raftRules.sendSnapshot, rows: [sendRow], once: true });
  return { history, sender, peer, message: last(await results({ rule, ...sender })).result as InstallSnapshot };
}

/**
 * Draws a receiver's log and indices. At the end of any term, the log may diverge from the history and continue with
 * entries from a deposed leader.
 */
function drawReceiver(random: Random, { history, message }: Transfer) {
  const { base, termOf } = history;
  const lastIndex = drawNear(random, message.lastIncludedIndex, base);
  const termEnds = history
    .entries(base + 1, Math.min(lastIndex, message.lastIncludedIndex))
    .flatMap(({ term }, i) => (term > Math.max(1, termOf(base + i)) ? [base + i] : []));
  const lastMatchingIndex =
    termEnds.length > 0 && random.chance(0.6) ? random.pick([...termEnds, ...termEnds.slice(-1)]) : lastIndex;
  // As in Raft Fig. 8, the overwritten entries may have a higher term than the entries that replace them.
  const hasHigherTerm = termOf(lastMatchingIndex + 1) < history.currentTerm && random.chance(0.5);
  const conflicting: LogEntry = {
    term: termOf(lastMatchingIndex + 1) + (hasHigherTerm ? 1 : -1),
    command: { op: 'noop' },
  };
  const entries = (from: Index, to: Index): LogEntry[] =>
    history.entries(from, to).map((entry, i) => (from + i > lastMatchingIndex ? conflicting : entry));
  const commitIndex = random.chance(0.7) ? random.between(base, lastMatchingIndex) : lastMatchingIndex;
  const lastApplied = random.chance(0.5) ? random.between(base, commitIndex) : commitIndex;
  return { own: { ...history, entries }, lastIndex, agreed: lastMatchingIndex, commitIndex, lastApplied };
}

function installsSnapshot(
  history: History,
  index: Index,
  { lastIndex, agreed: lastMatchingIndex, commitIndex, lastApplied }: ReturnType<typeof drawReceiver>,
): Check {
  if (lastMatchingIndex < index)
    return allOf(
      snapshotIs(index),
      appliedUpTo(history, index),
      commitIndexIs(index),
      logEndsAt(history, index),
      persistsBeforeReply,
    );
  return allOf(
    appliedUpTo(history, ...new Set([lastApplied, Math.max(index, lastApplied)])),
    commitIndexIs(Math.max(index, commitIndex)),
    logEndsAt(history, lastIndex),
  );
}

/** Builds a row in which a snapshot reaches a server in any role, whose log may be shorter, longer or conflicting. */
export async function drawReceiverRow(random: Random): Promise<Row> {
  const transfer = await drawTransfer(random);
  const { history, sender, peer: self } = transfer;
  const receiver = drawReceiver(random, transfer);
  const { own: receiverHistory, lastIndex, commitIndex, lastApplied } = receiver;
  const message = { ...transfer.message, term: history.currentTerm + 1 };
  const currentTerm = message.term + random.pick([0, 0, -1, -1, 1]);
  const role = random.pick(['follower', 'candidate', currentTerm === message.term ? 'follower' : 'leader'] as const);
  const votedFor = role === 'follower' ? random.pick([null, sender.self]) : self;
  const hasHigherTerm = message.term > currentTerm;
  const rejectsRequest = allOf(
    roleIs(role, currentTerm, votedFor),
    appliedUpTo(history, lastApplied),
    commitIndexIs(commitIndex),
    logEndsAt(receiverHistory, lastIndex),
  );
  const acceptsRequest = allOf(
    roleIs('follower', message.term, hasHigherTerm ? null : votedFor),
    ...(hasHigherTerm ? [persistsBeforeReply] : []),
    // A snapshot sent in chunks is not installed after the first one.
    ...(message.done
      ? [installsSnapshot(history, message.lastIncludedIndex, receiver), hasValidSnapshot(history)]
      : []),
  );
  return {
    name: `a snapshot up to entry ${message.lastIncludedIndex} reaches a ${role} whose log ends at ${lastIndex}`,
    servers: sender.servers,
    self,
    state: {
      ...storedState(receiverHistory, lastIndex),
      ...appliedState(history, lastApplied, commitIndex),
      currentTerm,
      votedFor,
    },
    calls: [...compactTwice, { call: 'onInstallSnapshot', with: message, sets: { role } }],
    returns: { term: Math.max(currentTerm, message.term) },
    check: message.term < currentTerm ? rejectsRequest : acceptsRequest,
    because:
      'Reject a stale term and adopt a higher one. Install the snapshot if it is newer than your state. Keep ' +
      "the later entries only if your log matches the snapshot's last index and term.",
    reasons: installReasons,
  };
}

/**
 * Builds a row in which the reply arrives late. By then the peer may have acknowledged more entries, and either server
 * may be in a higher term.
 */
export async function drawLateReplyRow(random: Random): Promise<Row> {
  const { history, sender, peer, message: request } = await drawTransfer(random);
  const { servers, self, state } = sender;
  const { lastIncludedIndex: index, term } = request;
  const calls = [{ call: 'onInstallSnapshot', with: request }];
  const successReply = last(
    await results<RaftState>({ rule, servers, self: peer, state: { currentTerm: term }, calls }),
  ).result;
  const [currentTerm, replyTerm] = [term + random.pick([0, 0, 0, 2]), term + random.pick([0, 0, 0, 1, 2, 9])];
  const matched = random.chance(0.5) ? Math.min(index + UNAPPLIED_COUNT - 2, drawNear(random, index, 0)) : 0;
  const progress = (match: Index): Partial<RaftState> => ({
    matchIndex: { ...state.matchIndex, [peer]: match },
    nextIndex: { ...state.nextIndex, [peer]: match + 1 },
  });
  const isConfirmed = request.done && currentTerm === term;
  const isDeposed = replyTerm > currentTerm;
  return {
    ...sender,
    name: `${peer} replies in term ${replyTerm} to a snapshot up to entry ${index}, sent in term ${term}`,
    calls: [
      ...sender.calls,
      { call: 'compact', sets: appliedState(history, index + random.pick([2, 25])) },
      {
        call: 'onInstallSnapshotReply',
        with: { from: peer, request, reply: replyTerm === term ? successReply : { term: replyTerm } },
        sets: { currentTerm, ...progress(matched) },
      },
    ],
    ...(!isDeposed &&
      (request.done || currentTerm > term) && { leaves: progress(isConfirmed ? Math.max(matched, index) : matched) }),
    check: isDeposed ? roleIs('follower', replyTerm, null) : roleIs('leader', currentTerm, self),
    because:
      'The leader steps down on a higher term. Otherwise it counts only replies to requests from its current ' +
      "term. Such a reply confirms the request's lastIncludedIndex, and never lowers matchIndex or nextIndex.",
  };
}
