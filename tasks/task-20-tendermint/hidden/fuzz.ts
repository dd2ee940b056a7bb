// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { drawFaulty, drawList, drawSubset, inSteps, property, replicasOf } from '#harness/suite';
import { shuffled, swarm, tendermintRules, tendermintSpace, votesOn } from '#harness/suite';
import type { Call, FuzzTarget, Random, Row } from '#harness/suite';
import type { NodeId, Plain, Step, ValidatorState } from '#tasks/task-20-tendermint';
import { sizes } from './sizes.ts';
import { createValidatorCheck, exceedsThirds, proposerOf, type Input, type Validator } from './validator-checks.ts';

/** The `peers` form a quorum by themselves, so the course of a height does not depend on the solution's votes. */
interface Cluster extends Validator {
  readonly peers: readonly NodeId[];
  readonly byzantineValidators: readonly NodeId[];
}

interface RoundContext extends Cluster {
  readonly height: number;
  readonly round: number;
}

/** A round in which a quorum prevoted `value`. */
interface PrevoteQuorum {
  readonly round: number;
  readonly value: string;
}

const validValues = ['A', 'B', ''];
const invalidValues: readonly Plain[] = ['invalid', null, 0, false, ['A'], { value: 'A' }];

function drawValidators(random: Random): Cluster {
  const servers = replicasOf(random.pick([4, 4, 4, 4, 5, 6, 7, 11]));
  const self = random.pick(servers);
  const peers = servers.filter((id) => id !== self);
  const [unit, spread] = [random.pick([1, 1, 5, 2 ** 31]), random.pick([1, 3, 10])];
  const powers = Object.fromEntries(servers.map((id) => [id, unit * (id === self ? 1 : random.between(1, spread))]));
  return { servers, self, peers, powers, byzantineValidators: drawFaulty(random, peers, powers) };
}

const timeoutInput = ({ height, round }: RoundContext, step: Step): Input => ({ type: 'timeout', step, height, round });

/** Draws extra messages from the Byzantine validators: votes for this and other rounds, and proposals out of turn. */
function drawByzantineMessages(random: Random, context: RoundContext): readonly Input[] {
  const { height, byzantineValidators } = context;
  return drawList(random, 2 * byzantineValidators.length, () => {
    const sender = random.pick(byzantineValidators);
    const round = Math.max(0, context.round + random.pick([0, 0, -1, 1, 10]));
    const kind = random.pick(['prevote', 'precommit', 'proposal'] as const);
    const value = random.pick(kind === 'precommit' ? [null, 'C'] : [null, ...validValues]);
    return votesOn(value, round, { height })[
      sender === proposerOf(context, height, round) && kind === 'proposal' ? 'prevote' : kind
    ](sender);
  });
}

/**
 * Draws a proposal of `value`, and sometimes conflicting proposals. Each `validRound` is -1, a round with a prevote
 * quorum for the proposed value, or an arbitrary round.
 */
function drawProposals(
  random: Random,
  context: RoundContext,
  value: string,
  prevoteQuorums: readonly PrevoteQuorum[],
): readonly Input[] {
  const { height, round } = context;
  const conflictingValues = random.chance(0.3) ? drawSubset(random, [...validValues, random.pick(invalidValues)]) : [];
  return [...new Set([value, ...conflictingValues])].map((proposed) => {
    const provenRounds = prevoteQuorums.filter((quorum) => quorum.value === proposed).map((quorum) => quorum.round);
    const validRound = random.chance(0.15)
      ? random.between(0, round + 1)
      : random.pick([-1, ...provenRounds, ...provenRounds]);
    return votesOn(proposed, round, { height, validRound }).proposal(proposerOf(context, height, round));
  });
}

/**
 * Draws a round in which all peers precommit nil. Returns the inputs that arrive during it, and those that are late.
 */
function drawFailedRound(
  random: Random,
  context: RoundContext,
  prevoteQuorums: PrevoteQuorum[],
): { now: readonly Input[]; late: readonly Input[] } {
  const { self, peers, height, round } = context;
  const isProposer = proposerOf(context, height, round) === self;
  const value = random.pick(validValues);
  const supporters = isProposer ? [] : random.chance(0.4) ? drawSubset(random, peers) : peers;
  const proposals = isProposer ? [] : drawProposals(random, context, value, prevoteQuorums);
  if (exceedsThirds(context, supporters, 2)) prevoteQuorums.push({ round, value });
  const prevotes = peers.map((id) => votesOn(supporters.includes(id) ? value : null, round, { height }).prevote(id));
  const precommits = peers.map(votesOn(null, round, { height }).precommit);
  const late = random.chance(0.3) ? drawSubset(random, [...proposals, ...prevotes]) : [];
  const timely = [...proposals, ...prevotes, ...precommits].filter((input) => !late.includes(input));
  const now = shuffled([...timely, ...drawByzantineMessages(random, context), random.pick(timely)], random);
  // A timeout may fire only after the point by which every correct design has started its timer.
  let timeoutIndex = 0;
  const fire = (step: Step, isStarted: (arrived: readonly Input[]) => boolean): boolean => {
    const startIndex = now.findIndex((_, i) => isStarted(now.slice(0, i + 1)));
    if (startIndex < 0 || !random.chance(0.7)) return false;
    timeoutIndex = random.between(Math.max(timeoutIndex, startIndex) + 1, now.length);
    now.splice(timeoutIndex, 0, timeoutInput(context, step));
    return true;
  };
  const hasQuorumOf = (votes: readonly (Input & { readonly signer: NodeId })[], arrived: readonly Input[]): boolean =>
    exceedsThirds(
      context,
      votes.filter((vote) => arrived.includes(vote)).map(({ signer }) => signer),
      2,
    );
  if (isProposer || fire('propose', (arrived) => hasQuorumOf(prevotes, arrived) || hasQuorumOf(precommits, arrived)))
    fire('prevote', (arrived) => hasQuorumOf(prevotes, arrived));
  return { now, late };
}

/**
 * Draws the inputs that decide a new value, sometimes after the validator has left that round. The input that completes
 * the decision comes last, because a validator receives no messages for a height that it has already decided.
 */
function drawDecision(random: Random, context: RoundContext): readonly Input[] {
  const { self, peers, height, round } = context;
  const { proposal, prevote, precommit } = votesOn(random.pick(['D', `block ${height}`]), round, { height });
  const proposed = proposal(proposerOf(context, height, round));
  const laterRoundPrevotes = random.chance(0.3)
    ? peers.map(votesOn(null, round + random.pick([1, 2, 5]), { height }).prevote)
    : [];
  const conflictingProposals = random.chance(0.2) ? [votesOn('A', round, { height }).proposal(proposed.signer)] : [];
  if (random.chance(0.4))
    return [...shuffled([...conflictingProposals, ...peers.map(precommit), ...laterRoundPrevotes], random), proposed];
  const order = shuffled(peers, random);
  const neededVoters = order.filter((_, i) => !exceedsThirds(context, [self, ...order.slice(0, i)], 2));
  return [
    ...shuffled([proposed, ...conflictingProposals, ...peers.map(prevote)], random),
    ...laterRoundPrevotes,
    ...neededVoters.map(precommit),
  ];
}

function drawHeight(
  random: Random,
  cluster: Cluster,
  height: number,
  roundsMax: number,
  isDecided: boolean,
): readonly Input[] {
  const prevoteQuorums: PrevoteQuorum[] = [];
  let context: RoundContext = { ...cluster, height, round: random.pick([0, 0, 0, 8]) };
  let delayed: readonly Input[] =
    height > 1 && random.chance(0.3) ? [timeoutInput({ ...context, height: height - 1 }, 'propose')] : [];
  const rounds = drawList(random, roundsMax, () => {
    const { now, late } = drawFailedRound(random, context, prevoteQuorums);
    const insertIndex = random.between(0, now.length);
    const inputs = now.toSpliced(insertIndex, 0, ...delayed);
    const precommitTimeout = timeoutInput(context, 'precommit');
    const isSkipped = random.chance(0.3);
    delayed = isSkipped ? [...late, precommitTimeout] : late;
    context = { ...context, round: context.round + random.pick([1, 1, 1, 2]) };
    return isSkipped ? inputs : [...inputs, precommitTimeout];
  });
  if (proposerOf(cluster, height, context.round) === cluster.self) context = { ...context, round: context.round + 1 };
  return [...rounds.flat(), ...delayed, ...(isDecided ? drawDecision(random, context) : [])];
}

const handlers = { proposal: 'onProposal', prevote: 'onPrevote', precommit: 'onPrecommit' };

function callOf(input: Input): Call {
  if ('signer' in input) return { call: handlers[input.type], with: input };
  if (input.type === 'timeout')
    return { call: 'onTimeout', with: { step: input.step, height: input.height, round: input.round } };
  return { call: 'onStart', ...(input.type === 'restart' && { sets: { log: {}, own: {} } }) };
}

function drawValidatorRow(random: Random, endsWithRestart = false): Row<ValidatorState> {
  const cluster = drawValidators(random);
  const { self, servers, powers } = cluster;
  const [heightsMax, roundsMax] = random.pick<readonly [number, number]>(
    servers.length > 5
      ? [
          [0, 3],
          [1, 2],
        ]
      : [
          [0, 6],
          [1, 4],
          [2, 2],
          [11, 1],
        ],
  );
  const decidedHeights = drawList(random, heightsMax, (i) => drawHeight(random, cluster, i + 1, roundsMax, true));
  const lastHeight = decidedHeights.length + 1;
  const inputs: readonly Input[] = [
    { type: 'start' },
    ...decidedHeights.flat(),
    ...drawHeight(random, cluster, lastHeight, roundsMax, false),
    ...(endsWithRestart ? [{ type: 'restart' } as const] : []),
  ];
  return {
    name: `generated rounds at ${self} of ${servers.length} validators`,
    self,
    servers,
    state: { config: { powers, lastHeight, gossip: false } },
    ...inSteps<ValidatorState>(() => {
      const check = createValidatorCheck(cluster);
      return inputs.map((input) => ({ calls: [callOf(input)], check: (outcome) => check(input, outcome) }));
    }),
    explains: [],
    because: endsWithRestart
      ? 'A validator follows the rules. After a restart, it resends every message that it signed at its current height.'
      : 'A validator applies each rule as soon as its conditions hold, and signs nothing that no rule allows.',
  };
}

export const validatorInputs = property({ rule: tendermintRules.everyOrder, row: drawValidatorRow, weight: 4 });
export const inputsWithRestart = property({
  rule: tendermintRules.keeping,
  row: (random) => drawValidatorRow(random, true),
  weight: 1,
});

export const targets: readonly FuzzTarget[] = [
  swarm(tendermintSpace, { outlasts: true, sizes: [sizes] }),
  validatorInputs,
  inputsWithRestart,
];
