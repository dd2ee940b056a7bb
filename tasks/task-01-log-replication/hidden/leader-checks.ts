import { findMissingWrite, findWrongField, type RowStep, type StepOutcome } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, NodeId, RaftState, Term } from '#tasks/task-01-log-replication';
import { findMessageProblem, messagesOf } from './messages.ts';

type Check = NonNullable<RowStep['check']>;

const matchIndexOf = (state: Partial<RaftState>, peer: NodeId): Index => state.matchIndex?.[peer] ?? 0;
const nextIndicesOf = (state: Partial<RaftState>): RaftState['nextIndex'] => state.nextIndex ?? {};
const lastIndexOf = ({ prevLogIndex, entries }: AppendEntries): Index => prevLogIndex + entries.length;

/** Checks the invariants that must hold after every call while `self` is the leader. */
export function staysLeader(self: NodeId, currentTerm: Term, log: readonly LogEntry[]): Check {
  return (outcome) => {
    const { state } = outcome;
    const tooLow = Object.entries(nextIndicesOf(state)).find(([peer, next]) => !(next > matchIndexOf(state, peer)));
    return (
      findWrongField(state, { role: 'leader', currentTerm, votedFor: self }, 'no reply had a higher term') ??
      findWrongField(state, { log }, 'a leader appends each command, unchanged, as one entry of its own term') ??
      findMissingWrite(outcome, ['log']) ??
      findWrongField(state.matchIndex, { [self]: undefined }, 'matchIndex is only for the peers', 'matchIndex of ') ??
      (tooLow &&
        `nextIndex of ${tooLow[0]} is ${tooLow[1]}; nextIndex must stay above matchIndex, which is ${matchIndexOf(state, tooLow[0])}`) ??
      messagesOf(outcome)
        .map((message) => findMessageProblem(message, state, self))
        .find(Boolean)
    );
  };
}

export function resetsProgress(peers: readonly NodeId[]): Check {
  return ({ state }) => {
    const next = state.log.length + 1;
    const problems = peers.map((peer) =>
      findWrongField(
        { matchIndex: matchIndexOf(state, peer), nextIndex: nextIndicesOf(state)[peer] ?? next },
        { matchIndex: 0, nextIndex: next },
        'a new leader knows nothing about its peers’ logs yet',
        `for ${peer}, `,
      ),
    );
    return problems.find(Boolean);
  };
}

export function keepsMatchIndex(peers: readonly NodeId[]): Check {
  return ({ before, state }) => {
    const peer = peers.find((id) => matchIndexOf(before, id) !== matchIndexOf(state, id));
    return (
      peer &&
      `matchIndex of ${peer} went from ${matchIndexOf(before, peer)} to ${matchIndexOf(state, peer)}; only a successful reply from ${peer} in this term may change it`
    );
  };
}

/**
 * Requires a successful reply to raise matchIndex to the request's last index, unless matchIndex is already higher. The
 * leader may ignore the reply if any other call ran after the request, which call number `sentAt` made.
 */
export function countsSuccess(peer: NodeId, sentAt: number): Check {
  return ({ before, state, history }) => {
    const confirmed = lastIndexOf(history[sentAt]?.result as AppendEntries);
    const [previousMatch, match] = [matchIndexOf(before, peer), matchIndexOf(state, peer)];
    const expected = Math.max(previousMatch, confirmed);
    if (match === expected || (match === previousMatch && sentAt < history.length - 2)) return undefined;
    return `matchIndex of ${peer} is ${match}; expected ${expected}, because matchIndex was ${previousMatch} before the reply and the request ended at entry ${confirmed}`;
  };
}

/** Returns the messages for `peer` from the last two calls. The last call must be a heartbeat for `peer`. */
function recentMessages(peer: NodeId, { history, result }: StepOutcome): readonly AppendEntries[] {
  const effects = history.slice(-2).flatMap((outcome) => outcome.effects);
  const sent = effects.flatMap((effect) => (effect.kind === 'send' && effect.to === peer ? [effect.message] : []));
  return [...sent, result] as AppendEntries[];
}

export function probesBefore(peer: NodeId, rejectedIndex: Index): Check {
  return (outcome) =>
    recentMessages(peer, outcome).some(({ prevLogIndex }) => prevLogIndex < rejectedIndex)
      ? undefined
      : `${peer} rejected prevLogIndex ${rejectedIndex}, but the leader has not tried a lower prevLogIndex since then`;
}

export function sendsNewEntry(peer: NodeId, index: Index): Check {
  return (outcome) =>
    matchIndexOf(outcome.state, peer) < index - 1 ||
    recentMessages(peer, outcome).some((message) => message.prevLogIndex < index && lastIndexOf(message) >= index)
      ? undefined
      : `${peer} has confirmed all entries before entry ${index}, but the leader had not sent entry ${index} by the next heartbeat`;
}

export function isFollowerIn(currentTerm: Term, votedFor: NodeId | null, reason: string): Check {
  return (outcome) =>
    findWrongField(outcome.state, { currentTerm, role: 'follower', votedFor }, reason) ??
    findWrongField(outcome.state, { log: outcome.before.log }, 'only another leader may replace entries') ??
    findMissingWrite(outcome, ['currentTerm']) ??
    (messagesOf(outcome).length > 0 ? 'it sent AppendEntries, although it no longer leads' : undefined);
}
