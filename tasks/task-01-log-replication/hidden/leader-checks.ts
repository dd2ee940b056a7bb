import { findMissingWrite, findWrongField, type RowStep, type StepOutcome } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, NodeId, RaftState, Term } from '#tasks/task-01-log-replication';
import { findMessageProblem, messagesOf } from './messages.ts';

type Check = NonNullable<RowStep['check']>;

const matchOf = (state: Partial<RaftState>, peer: NodeId): Index => state.matchIndex?.[peer] ?? 0;
const nextIndicesOf = (state: Partial<RaftState>): RaftState['nextIndex'] => state.nextIndex ?? {};
const endOf = ({ prevLogIndex, entries }: AppendEntries): Index => prevLogIndex + entries.length;

/** The rules that hold after every call while `self` leads. */
export function keepsLeading(self: NodeId, currentTerm: Term, log: readonly LogEntry[]): Check {
  return (outcome) => {
    const { state } = outcome;
    const tooLow = Object.entries(nextIndicesOf(state)).find(([peer, next]) => !(next > matchOf(state, peer)));
    return (
      findWrongField(state, { role: 'leader', currentTerm, votedFor: self }, 'no reply had a higher term') ??
      findWrongField(state, { log }, 'a leader appends each command, unchanged, as one entry of its own term') ??
      findMissingWrite(outcome, ['log']) ??
      findWrongField(state.matchIndex, { [self]: undefined }, 'matchIndex is only for the peers', 'matchIndex of ') ??
      (tooLow &&
        `nextIndex of ${tooLow[0]} is ${tooLow[1]}; nextIndex must stay above matchIndex, which is ${matchOf(state, tooLow[0])}`) ??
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
        { matchIndex: matchOf(state, peer), nextIndex: nextIndicesOf(state)[peer] ?? next },
        { matchIndex: 0, nextIndex: next },
        'a new leader knows nothing about its peers’ logs yet',
        `for ${peer}, `,
      ),
    );
    return problems.find(Boolean);
  };
}

export function keepsMatch(peers: readonly NodeId[]): Check {
  return ({ before, state }) => {
    const peer = peers.find((id) => matchOf(before, id) !== matchOf(state, id));
    return (
      peer &&
      `matchIndex of ${peer} went from ${matchOf(before, peer)} to ${matchOf(state, peer)}; only a successful reply from ${peer} in this term may change it`
    );
  };
}

/** A leader may ignore a success if anything has happened since call `sentAt` made the request. */
export function countsSuccess(peer: NodeId, sentAt: number): Check {
  return ({ before, state, history }) => {
    const confirmed = endOf(history[sentAt]?.result as AppendEntries);
    const [known, match] = [matchOf(before, peer), matchOf(state, peer)];
    const expected = Math.max(known, confirmed);
    if (match === expected || (match === known && sentAt < history.length - 2)) return undefined;
    return `matchIndex of ${peer} is ${match}; expected ${expected}, because matchIndex was ${known} before the reply and the request ended at entry ${confirmed}`;
  };
}

/** Returns what the last call, a heartbeat for `peer`, and the call before it sent to that peer. */
function recentMessages(peer: NodeId, { history, result }: StepOutcome): readonly AppendEntries[] {
  const effects = history.slice(-2).flatMap((outcome) => outcome.effects);
  const sent = effects.flatMap((effect) => (effect.kind === 'send' && effect.to === peer ? [effect.message] : []));
  return [...sent, result] as AppendEntries[];
}

export function probesBefore(peer: NodeId, refused: Index): Check {
  return (outcome) =>
    recentMessages(peer, outcome).some(({ prevLogIndex }) => prevLogIndex < refused)
      ? undefined
      : `${peer} rejected prevLogIndex ${refused}, but the leader has not tried a lower prevLogIndex since then`;
}

export function sendsNewEntry(peer: NodeId, index: Index): Check {
  return (outcome) =>
    matchOf(outcome.state, peer) < index - 1 ||
    recentMessages(peer, outcome).some((message) => message.prevLogIndex < index && endOf(message) >= index)
      ? undefined
      : `${peer} has confirmed all entries before entry ${index}, but the leader had not sent entry ${index} by the next heartbeat`;
}

export function followsIn(currentTerm: Term, votedFor: NodeId | null, reason: string): Check {
  return (outcome) =>
    findWrongField(outcome.state, { currentTerm, role: 'follower', votedFor }, reason) ??
    findWrongField(outcome.state, { log: outcome.before.log }, 'only another leader may replace entries') ??
    findMissingWrite(outcome, ['currentTerm']) ??
    (messagesOf(outcome).length > 0 ? 'it sent AppendEntries, although it no longer leads' : undefined);
}
