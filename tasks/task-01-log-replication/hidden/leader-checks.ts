import { checkFields, checkPersisted, findWrongField, plainProblem, sentBy, wrong } from '#harness/suite';
import type { RowStep, StepOutcome } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, NodeId, RaftState, Term } from '#tasks/task-01-log-replication';
import { findMessageProblem, messagesOf, wrongMessage } from './checks.ts';

/** A check that runs between the calls of a row. The random rows of fuzz.ts use the checks in this file. */
export type StepCheck = NonNullable<RowStep['check']>;

const matchIndexOf = (state: Partial<RaftState>, peer: NodeId): Index => state.matchIndex?.[peer] ?? 0;
const nextIndicesOf = (state: Partial<RaftState>): RaftState['nextIndex'] => state.nextIndex ?? {};
const lastIndexOf = ({ prevLogIndex, entries }: AppendEntries): Index => prevLogIndex + entries.length;

/** Checks the invariants that must hold after every call while `self` is the leader. */
export function staysLeader(self: NodeId, currentTerm: Term, log: readonly LogEntry[]): StepCheck {
  return (outcome) => {
    const { state } = outcome;
    const tooLow = Object.entries(nextIndicesOf(state)).find(([peer, next]) => !(next > matchIndexOf(state, peer)));
    return (
      checkFields(
        wrong.state(),
        state,
        { role: 'leader', currentTerm, votedFor: self },
        'no reply had a higher term',
      ) ??
      checkFields(
        wrong.state(),
        state,
        { log },
        'a leader appends each command, unchanged, as one entry of its own term',
      ) ??
      checkPersisted(outcome, ['log']) ??
      checkFields(
        wrong.state('matchIndex'),
        state.matchIndex,
        { [self]: undefined },
        'matchIndex is only for the peers',
        'matchIndex of ',
      ) ??
      (tooLow &&
        plainProblem(
          `nextIndex of ${tooLow[0]} is ${tooLow[1]}; nextIndex must stay above matchIndex, which is ${matchIndexOf(state, tooLow[0])}`,
          wrong.state('nextIndex', tooLow[0]),
        )) ??
      messagesOf(outcome)
        .map((message) => findMessageProblem(message, outcome, self))
        .find(Boolean)
    );
  };
}

export function resetsProgress(peers: readonly NodeId[]): StepCheck {
  return ({ state }) => {
    const next = state.log.length + 1;
    const problems = peers.map((peer) => {
      const matchIndex = matchIndexOf(state, peer);
      const message = findWrongField(
        { matchIndex, nextIndex: nextIndicesOf(state)[peer] ?? next },
        { matchIndex: 0, nextIndex: next },
        "a new leader knows nothing about its peers' logs yet",
        `for ${peer}, `,
      );
      return message && plainProblem(message, wrong.state(matchIndex === 0 ? 'nextIndex' : 'matchIndex', peer));
    });
    return problems.find(Boolean);
  };
}

export function keepsMatchIndex(peers: readonly NodeId[]): StepCheck {
  return ({ before, state }) => {
    const peer = peers.find((id) => matchIndexOf(before, id) !== matchIndexOf(state, id));
    return (
      peer &&
      plainProblem(
        `matchIndex of ${peer} went from ${matchIndexOf(before, peer)} to ${matchIndexOf(state, peer)}; only a successful reply from ${peer} in this term may change it`,
        wrong.state('matchIndex', peer),
      )
    );
  };
}

/**
 * Requires a successful reply to raise matchIndex to the request's last index, unless matchIndex is already higher. The
 * leader may ignore the reply if any other call ran after the request, which call number `sentAt` made.
 */
export function countsSuccess(peer: NodeId, sentAt: number): StepCheck {
  return ({ before, state, history }) => {
    const confirmed = lastIndexOf(history[sentAt]?.result as AppendEntries);
    const [previousMatch, match] = [matchIndexOf(before, peer), matchIndexOf(state, peer)];
    const expected = Math.max(previousMatch, confirmed);
    if (match === expected || (match === previousMatch && sentAt < history.length - 2)) return undefined;
    return plainProblem(
      `matchIndex of ${peer} is ${match}; expected ${expected}, because matchIndex was ${previousMatch} before the reply and the request ended at entry ${confirmed}`,
      wrong.state('matchIndex', peer),
    );
  };
}

/** Returns the messages for `peer` from the last two calls. The last call must be a heartbeat for `peer`. */
function recentMessages(peer: NodeId, { history, result }: StepOutcome): readonly AppendEntries[] {
  const sent = sentBy(history.slice(-2)).flatMap(({ to, message }) => (to === peer ? [message] : []));
  return [...sent, result] as AppendEntries[];
}

export function probesBefore(peer: NodeId, rejectedIndex: Index): StepCheck {
  return (outcome) =>
    recentMessages(peer, outcome).some(({ prevLogIndex }) => prevLogIndex < rejectedIndex)
      ? undefined
      : plainProblem(
          `${peer} rejected prevLogIndex ${rejectedIndex}, but the leader has not tried a lower prevLogIndex since then`,
          wrong.result('prevLogIndex'),
        );
}

export function sendsNewEntry(peer: NodeId, index: Index): StepCheck {
  return (outcome) =>
    matchIndexOf(outcome.state, peer) < index - 1 ||
    recentMessages(peer, outcome).some((message) => message.prevLogIndex < index && lastIndexOf(message) >= index)
      ? undefined
      : plainProblem(
          `${peer} has confirmed all entries before entry ${index}, but the leader had not sent entry ${index} by the next heartbeat`,
          wrong.result('entries'),
        );
}

export function isFollowerIn(currentTerm: Term, votedFor: NodeId | null, reason: string): StepCheck {
  return (outcome) =>
    checkFields(wrong.state(), outcome.state, { currentTerm, role: 'follower', votedFor }, reason) ??
    checkFields(wrong.state(), outcome.state, { log: outcome.before.log }, 'only another leader may replace entries') ??
    checkPersisted(outcome, ['currentTerm']) ??
    messagesOf(outcome)
      .map((message) =>
        plainProblem('it sent AppendEntries, although it no longer leads', wrongMessage(message, outcome)),
      )
      .at(0);
}
