import {
  drawFaulty,
  drawList,
  drawSubset,
  inSteps,
  property,
  replicasOf,
  shuffled,
  swarm,
  tendermintRules,
  tendermintSpace,
  votesOn,
  type Call,
  type FuzzTarget,
  type Random,
  type Row,
} from '#harness/suite';
import type { NodeId, Plain, Step, ValidatorState } from '#tasks/task-20-tendermint';
import { createValidatorCheck, exceedsThirds, proposerOf, type Input, type Validator } from './validator-judge.ts';

/** The `peers` form a quorum by themselves, so the course of a height does not depend on the solution's votes. */
interface Cluster extends Validator {
  readonly peers: readonly NodeId[];
  readonly liars: readonly NodeId[];
}

interface Round extends Cluster {
  readonly height: number;
  readonly round: number;
}

/** A round in which a quorum prevoted `value`. */
interface Polka {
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
  return { servers, self, peers, powers, liars: drawFaulty(random, peers, powers) };
}

const timeout = ({ height, round }: Round, step: Step): Input => ({ type: 'timeout', step, height, round });

/** Draws the liars' extra votes for this and other rounds, and proposals out of turn. */
function drawLies(random: Random, place: Round): readonly Input[] {
  const { height, liars } = place;
  return drawList(random, 2 * liars.length, () => {
    const liar = random.pick(liars);
    const round = Math.max(0, place.round + random.pick([0, 0, -1, 1, 10]));
    const kind = random.pick(['prevote', 'precommit', 'proposal'] as const);
    const value = random.pick(kind === 'precommit' ? [null, 'C'] : [null, ...validValues]);
    return votesOn(value, round, { height })[
      liar === proposerOf(place, height, round) && kind === 'proposal' ? 'prevote' : kind
    ](liar);
  });
}

/** Draws a proposal of `value`, and perhaps rivals. Each cites no earlier round, a true polka, or any round. */
function drawProposals(random: Random, place: Round, value: string, polkas: readonly Polka[]): readonly Input[] {
  const { height, round } = place;
  const rivals = random.chance(0.3) ? drawSubset(random, [...validValues, random.pick(invalidValues)]) : [];
  return [...new Set([value, ...rivals])].map((proposed) => {
    const proven = polkas.filter((polka) => polka.value === proposed).map((polka) => polka.round);
    const validRound = random.chance(0.15) ? random.between(0, round + 1) : random.pick([-1, ...proven, ...proven]);
    return votesOn(proposed, round, { height, validRound }).proposal(proposerOf(place, height, round));
  });
}

/** Draws a round in which all peers precommit nil. Returns the inputs that arrive during it, and those that are late. */
function drawFailedRound(
  random: Random,
  place: Round,
  polkas: Polka[],
): { now: readonly Input[]; late: readonly Input[] } {
  const { self, peers, height, round } = place;
  const isProposer = proposerOf(place, height, round) === self;
  const value = random.pick(validValues);
  const supporters = isProposer ? [] : random.chance(0.4) ? drawSubset(random, peers) : peers;
  const proposals = isProposer ? [] : drawProposals(random, place, value, polkas);
  if (exceedsThirds(place, supporters, 2)) polkas.push({ round, value });
  const prevotes = peers.map((id) => votesOn(supporters.includes(id) ? value : null, round, { height }).prevote(id));
  const precommits = peers.map(votesOn(null, round, { height }).precommit);
  const late = random.chance(0.3) ? drawSubset(random, [...proposals, ...prevotes]) : [];
  const timely = [...proposals, ...prevotes, ...precommits].filter((input) => !late.includes(input));
  const now = shuffled([...timely, ...drawLies(random, place), random.pick(timely)], random);
  // A timeout may fire only once every design has started it.
  let earliest = 0;
  const fire = (step: Step, isStarted: (arrived: readonly Input[]) => boolean): boolean => {
    const started = now.findIndex((_, i) => isStarted(now.slice(0, i + 1)));
    if (started < 0 || !random.chance(0.7)) return false;
    earliest = random.between(Math.max(earliest, started) + 1, now.length);
    now.splice(earliest, 0, timeout(place, step));
    return true;
  };
  const hasQuorumOf = (votes: readonly (Input & { readonly signer: NodeId })[], arrived: readonly Input[]): boolean =>
    exceedsThirds(
      place,
      votes.filter((vote) => arrived.includes(vote)).map(({ signer }) => signer),
      2,
    );
  if (isProposer || fire('propose', (arrived) => hasQuorumOf(prevotes, arrived) || hasQuorumOf(precommits, arrived)))
    fire('prevote', (arrived) => hasQuorumOf(prevotes, arrived));
  return { now, late };
}

/**
 * Draws the inputs that decide a new value, perhaps after the validator has left that round. The proposal or the last
 * necessary precommit comes last, because a validator gets no messages of a height that it has decided.
 */
function drawDecision(random: Random, place: Round): readonly Input[] {
  const { self, peers, height, round } = place;
  const { proposal, prevote, precommit } = votesOn(random.pick(['D', `block ${height}`]), round, { height });
  const proposed = proposal(proposerOf(place, height, round));
  const leave = random.chance(0.3) ? peers.map(votesOn(null, round + random.pick([1, 2, 5]), { height }).prevote) : [];
  const rival = random.chance(0.2) ? [votesOn('A', round, { height }).proposal(proposed.signer)] : [];
  if (random.chance(0.4)) return [...shuffled([...rival, ...peers.map(precommit), ...leave], random), proposed];
  const order = shuffled(peers, random);
  const needed = order.filter((_, i) => !exceedsThirds(place, [self, ...order.slice(0, i)], 2));
  return [...shuffled([proposed, ...rival, ...peers.map(prevote)], random), ...leave, ...needed.map(precommit)];
}

function drawHeight(
  random: Random,
  cluster: Cluster,
  height: number,
  roundsMax: number,
  isDecided: boolean,
): readonly Input[] {
  const polkas: Polka[] = [];
  let place: Round = { ...cluster, height, round: random.pick([0, 0, 0, 8]) };
  let delayed: readonly Input[] =
    height > 1 && random.chance(0.3) ? [timeout({ ...place, height: height - 1 }, 'propose')] : [];
  const rounds = drawList(random, roundsMax, () => {
    const { now, late } = drawFailedRound(random, place, polkas);
    const at = random.between(0, now.length);
    const inputs = now.toSpliced(at, 0, ...delayed);
    const end = timeout(place, 'precommit');
    const isSkipped = random.chance(0.3);
    delayed = isSkipped ? [...late, end] : late;
    place = { ...place, round: place.round + random.pick([1, 1, 1, 2]) };
    return isSkipped ? inputs : [...inputs, end];
  });
  if (proposerOf(cluster, height, place.round) === cluster.self) place = { ...place, round: place.round + 1 };
  return [...rounds.flat(), ...delayed, ...(isDecided ? drawDecision(random, place) : [])];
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
  const decided = drawList(random, heightsMax, (i) => drawHeight(random, cluster, i + 1, roundsMax, true));
  const lastHeight = decided.length + 1;
  const inputs: readonly Input[] = [
    { type: 'start' },
    ...decided.flat(),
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
    because: endsWithRestart
      ? 'A validator follows the rules. After a restart, it resends every message that it signed at its current height.'
      : 'A validator applies each rule as soon as its conditions hold, and signs nothing that no rule allows.',
  };
}

export const validatorInputs = property({ rule: tendermintRules.everyOrder, row: drawValidatorRow, weight: 4 });
export const restarts = property({
  rule: tendermintRules.keeping,
  row: (random) => drawValidatorRow(random, true),
  weight: 1,
});

export const targets: readonly FuzzTarget[] = [swarm(tendermintSpace), validatorInputs, restarts];
