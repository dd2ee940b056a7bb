import type { BallotNumber, NodeId, PaxosEvent, PromiseGiven } from '#tasks/task-13-paxos-safety';
import type { Value, ValueProposed, VoteCast } from '#tasks/task-13-paxos-safety';

export const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
export const fourAcceptors: readonly NodeId[] = [...threeAcceptors, 'S4'];
export const fiveAcceptors: readonly NodeId[] = [...fourAcceptors, 'S5'];
export const elevenAcceptors: readonly NodeId[] = Array.from({ length: 11 }, (_, i) => `S${i + 1}`);

/** `reported` is the acceptor's last vote, as its ballot and value. */
export const promise = (from: NodeId, n: BallotNumber, reported?: readonly [BallotNumber, Value]): PromiseGiven => ({
  type: 'promise',
  from,
  n,
  acceptedN: reported?.[0] ?? null,
  acceptedV: reported?.[1] ?? null,
});

/** A proposal of `v` under ballot `n`. */
export const accept = (n: BallotNumber, v: Value): ValueProposed => ({ type: 'accept', n, v });

export const vote = (from: NodeId, n: BallotNumber, v: Value): VoteCast => ({ type: 'accepted', from, n, v });

export const votes = (n: BallotNumber, v: Value, ...voters: readonly NodeId[]): readonly VoteCast[] =>
  voters.map((from) => vote(from, n, v));

/** Returns events in which the given acceptors promise ballot `n` and report no vote, and then `v` is proposed. */
export const openBallot = (n: BallotNumber, v: Value, ...promisers: readonly NodeId[]): readonly PaxosEvent[] => [
  ...promisers.map((from) => promise(from, n)),
  accept(n, v),
];

export const ballot1Proposal = openBallot(1, 'a', 'S1', 'S2');

/** Ballot `first` gets one vote for "a". The next ballot gets two for "b", which is chosen. */
const bIsChosen = (first: BallotNumber): readonly PaxosEvent[] => [
  ...openBallot(first, 'a', 'S1', 'S2'),
  vote('S1', first, 'a'),
  ...openBallot(first + 1, 'b', 'S2', 'S3'),
  ...votes(first + 1, 'b', 'S2', 'S3'),
];

/** The promises for the ballot after those two. They report both values, and the proposer must pick "b". */
const thirdBallotPromises = (first: BallotNumber): readonly PaxosEvent[] => [
  promise('S1', first + 2, [first, 'a']),
  promise('S2', first + 2, [first + 1, 'b']),
];

export const [untilBIsChosen, ballot3Promises] = [bIsChosen(1), thirdBallotPromises(1)];
/** The same history with ballots 9 to 11, to catch ballots compared as strings. */
export const upToBallot11Promises = [...bIsChosen(9), ...thirdBallotPromises(9)];

/** A value that no recorded history contains. */
export const otherValue: Value = 'another value';

export const lastProposedBallot = (events: readonly PaxosEvent[]): number =>
  Math.max(0, ...events.filter(({ type }) => type === 'accept').map(({ n }) => n));

/** A change to a recorded history that is meant to make it break a rule. */
export interface HistoryEdit {
  readonly name: string;
  /** Returns the edited history, or the same events if the edit does not apply. */
  readonly edit: (events: readonly PaxosEvent[]) => readonly PaxosEvent[];
  readonly because: string;
}
