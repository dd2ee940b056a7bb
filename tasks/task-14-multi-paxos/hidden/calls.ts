// The calls for a leader use the ballot and the prepares that the solution itself produces; see `startBallot`.

import { canonicalText, multiPaxosRules, results, roundOf, sentBy, write } from '#harness/suite';
import type { Call, CallOutcome, Random, Row } from '#harness/suite';
import type { AcceptSlot, Ballot, Command, Decide, NodeId, PrepareSlots } from '#tasks/task-14-multi-paxos';
import type { PromiseSlots, ReplicaState, Slot, SlotVote, Vote } from '#tasks/task-14-multi-paxos';

export type ReplicaRow = Row<ReplicaState>;

export type Outcome = CallOutcome<ReplicaState>;

export const threeServers: readonly NodeId[] = ['S1', 'S2', 'S3'];
export const fiveServers: readonly NodeId[] = [...threeServers, 'S4', 'S5'];
export const threeServerDefaults = { servers: threeServers, state: {} } as const;

/** Ballots of other servers, in rising order. */
export const [ballot1, ballot2, highBallot] = [roundOf(1, 'S2'), roundOf(2, 'S3'), roundOf(90, 'S3')];

/** The ballot in which S1 led before a run begins. */
export const oldBallot = roundOf(1, 'S1');

export const [a, b, c] = [write('a', 'c1'), write('b', 'c2'), write('c', 'c3')];
export const vote = (n: Ballot, v: Command): Vote => ({ n, v });
export const slotVote = (slot: Slot, n: Ballot, v: Command): SlotVote => ({ slot, n, v });

/** Request number `slot` of client c1, which is the usual command for that slot. */
export const commandIn = (slot: Slot): Command => write(`v${slot}`, 'c1', slot);

export const drawLogLength = (random: Random): Slot =>
  random.pick([0, 0, 0, 0, 0, 7, 7, 7, 30, 98]) + random.between(0, 3);

export const slotsBetween = (first: Slot, last: Slot): readonly Slot[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

export const votesUpTo = (last: Slot, n: Ballot): ReplicaState['accepted'] =>
  Object.fromEntries(slotsBetween(1, last).map((slot) => [slot, { n, v: commandIn(slot) }]));

export const slotVotesOf = (votes: ReplicaState['accepted']): readonly SlotVote[] =>
  Object.entries(votes).map(([slot, { n, v }]) => ({ slot: Number(slot), n, v }));

/** The state of an acceptor that has promised `n`, and voted under it in these slots. */
export const acceptedState = (slots: readonly Slot[], n: Ballot = ballot1): Partial<ReplicaState> => ({
  promised: n,
  accepted: Object.fromEntries(slots.map((slot) => [slot, vote(n, commandIn(slot))])),
});

/** Puts the next ballot above those that the rows report, because a promise can only report lower ballots. */
export const highPromise: Partial<ReplicaState> = { promised: roundOf(11, 'S3') };

export interface Sent<M> {
  readonly to: NodeId;
  readonly message: M;
}

export const preparesOf = (outcomes: readonly Outcome[]): readonly Sent<PrepareSlots>[] => sentBy(outcomes, 'prepare');

export const acceptsOf = (outcomes: readonly Outcome[]): readonly Sent<AcceptSlot>[] => sentBy(outcomes, 'accept');

export const decidesOf = (outcomes: readonly Outcome[]): readonly Sent<Decide>[] => sentBy(outcomes, 'decide');

export const startPrepare: Call = { call: 'startPrepare', mayWait: true };

export const learn = (slot: Slot, v: Command): Call => ({ call: 'learn', with: { slot, v }, mayWait: true });

export const learnSlots = (...slots: readonly Slot[]): readonly Call[] =>
  slots.map((slot) => learn(slot, commandIn(slot)));

export const learnUpTo = (last: Slot): readonly Call[] =>
  slotsBetween(1, last).map((slot) => learn(slot, commandIn(slot)));

export const heartbeat: Call = { call: 'onHeartbeat', mayWait: true };

/** Heartbeats that are 200 ms apart. */
export const heartbeats = (count: number): readonly Call[] =>
  Array.from({ length: count }, (_, i) => ({ ...heartbeat, atMs: 200 * (i + 1) }));

export const proposeCommand = (command: Command): Call => ({ call: 'propose', with: command, mayWait: true });

export const seeBallot = (n: Ballot): Call => ({ call: 'onBallot', with: n, mayWait: true });

export const prepare = (n: Ballot, fromSlot: Slot = 1, toSlot?: Slot): Call => ({
  call: 'onPrepare',
  with: { type: 'prepare', n, fromSlot, ...(toSlot !== undefined && { toSlot }) },
  mayWait: true,
});

export const accept = (n: Ballot, slot: Slot, v: Command): Call => ({
  call: 'onAccept',
  with: { type: 'accept', n, slot, v },
  mayWait: true,
});

export const accepted = (from: NodeId, n: Ballot, slot: Slot, v: Command): Call => ({
  call: 'onAccepted',
  with: { from, request: { type: 'accept', n, slot, v }, reply: { type: 'accepted', n, slot } },
  mayWait: true,
});

export const deliverDecide = (decide: Decide): Call => ({ call: 'onDecide', with: decide, mayWait: true });

/** A starting state, with the ballot and prepares that `startPrepare` produced from it. */
export interface BallotAttempt {
  readonly state: Partial<ReplicaState>;
  readonly servers: readonly NodeId[];
  /** Calls made before `startPrepare`, usually to learn chosen slots. */
  readonly priorCalls: readonly Call[];
  readonly n: Ballot;
  /** The first slot whose value isn't known to be chosen. */
  readonly firstOpenSlot: Slot;
  /** The prepares sent to each peer, in order. */
  readonly prepares: readonly PrepareSlots[];
}

/** Returns calls that deliver a promise from `from` for every prepare. Each reports the `votes` in its slot range. */
export function promises(
  { prepares, n }: Pick<BallotAttempt, 'prepares' | 'n'>,
  from: NodeId,
  votes: readonly SlotVote[] = [],
): readonly Call[] {
  return prepares.map(({ fromSlot, toSlot }) => {
    const accepted = votes.filter(({ slot }) => fromSlot <= slot && slot <= (toSlot ?? Infinity));
    const request: PrepareSlots = { type: 'prepare', n, fromSlot, ...(toSlot !== undefined && { toSlot }) };
    return {
      call: 'onPromise',
      with: { from, request, reply: { type: 'promise', n, accepted } satisfies PromiseSlots },
      mayWait: true,
    };
  });
}

/** Runs the solution's `startPrepare` after `priorCalls`, and returns the ballot and the prepares that it sent. */
export async function startBallot(
  state: Partial<ReplicaState> = {},
  servers: readonly NodeId[] = threeServers,
  priorCalls: readonly Call[] = [],
): Promise<BallotAttempt> {
  const outcomes = await results<ReplicaState>({
    state,
    servers,
    calls: [...priorCalls, startPrepare],
    rule: multiPaxosRules.prepareAll,
  });
  const sent = preparesOf(outcomes.slice(-1));
  const prepares = sent.filter(({ to }) => to === sent[0]?.to).map(({ message }) => message);
  return {
    state,
    servers,
    priorCalls,
    n: prepares[0]?.n ?? roundOf(1),
    firstOpenSlot: priorCalls.length + 1,
    prepares,
  };
}

/** Starts a ballot at a server that has accepted and executed slots 1 to `last`. */
export function startBallotAfterSlot(last: Slot): Promise<BallotAttempt> {
  return startBallot({ ...acceptedState(slotsBetween(1, last)), ...highPromise }, threeServers, learnUpTo(last));
}

/**
 * Starts a ballot in clusters of 9 and 21 servers. Their quorum arithmetic reaches two digits, which catches numbers
 * compared as strings.
 */
export const startInLargeClusters = (): Promise<readonly BallotAttempt[]> =>
  Promise.all(
    [9, 21].map((count) =>
      startBallot(
        {},
        Array.from({ length: count }, (_, i) => `S${i + 1}`),
      ),
    ),
  );

/** Returns calls that start the ballot and deliver just enough promises to make S1 the leader. */
export function electionCalls(
  attempt: BallotAttempt,
  votes: Readonly<Record<NodeId, readonly SlotVote[]>> = {},
): readonly Call[] {
  const others = attempt.servers.slice(1, Math.floor(attempt.servers.length / 2) + 1);
  return [...attempt.priorCalls, startPrepare, ...others.flatMap((from) => promises(attempt, from, votes[from]))];
}

/** The state and servers for a row that replays `attempt`. */
export const setupOf = ({ state, servers }: BallotAttempt): Pick<ReplicaRow, 'state' | 'servers'> => ({
  state,
  servers,
});

/**
 * A solution that runs phase 1 in batches may prepare the next batch at once. Returns S2's empty promises for those
 * prepares.
 */
export async function promisesForNextBatch(attempt: BallotAttempt, calls: readonly Call[]): Promise<readonly Call[]> {
  const outcomes = await results<ReplicaState>({ ...setupOf(attempt), calls, rule: multiPaxosRules.phase1Once });
  const prepares = preparesOf(outcomes).flatMap(({ to, message }) =>
    to === 'S2' && !attempt.prepares.some(({ fromSlot }) => fromSlot === message.fromSlot) ? [message] : [],
  );
  return promises({ prepares, n: attempt.n }, 'S2');
}

/**
 * Returns the distinct decide messages that the solution sends as leader once `chosen` is chosen in the first slots.
 */
export async function decisionsOf(
  attempt: BallotAttempt,
  lastCalls: readonly Call[],
  chosen: readonly Command[],
  open: readonly Command[] = [],
): Promise<readonly Decide[]> {
  const calls = [
    ...electionCalls(attempt),
    ...[...chosen, ...open].map(proposeCommand),
    ...chosen.map((v, i) => accepted('S2', attempt.n, i + 1, v)),
    ...lastCalls,
  ];
  const outcomes = await results<ReplicaState>({ ...setupOf(attempt), calls, rule: multiPaxosRules.phase1Once });
  const texts = new Set(decidesOf(outcomes).map(({ message }) => canonicalText(message)));
  return [...texts].map((text) => JSON.parse(text) as Decide);
}
