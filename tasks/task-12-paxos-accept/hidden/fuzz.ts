// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { ballotText, canonicalText, drawCluster, drawCounter, drawList, drawPromisers } from '#harness/suite';
import { drawRisingBallot, edgeValues, findAcceptorProblem, highestVote, inSteps } from '#harness/suite';
import { isBelowBallot, isEqual, orderOf, paxosRules, paxosSpace, plainProblem } from '#harness/suite';
import { property, results, shuffled, swarm, table, wrong } from '#harness/suite';
import type { CheckResult, FuzzTarget, Random, RowStep } from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, Plain, Promised, ProposerState } from '#tasks/task-12-paxos-accept';
import { accept, toPromises, type Outcome } from './calls.ts';
import { acceptsSentBy, decisionsIn, wrongAccept } from './checks.ts';
import { sizes } from './sizes.ts';

/** Builds a ballot from a round and a proposer's number. */
type BallotFormat = (round: number, proposer: number) => Ballot;

/** The three formats that task 11 allows. */
export const ballotFormats: readonly BallotFormat[] = [
  (round, proposer) => ({ round, id: `C${proposer}` }),
  (round, proposer) => [round, `C${proposer}`],
  (round, proposer) => 100 * round + proposer,
];
/** Integer ballots may start at 0. Graded tests don't use this format. */
const zeroBasedFormat: BallotFormat = (round, proposer) => 3 * (round - 1) + proposer - 1;

interface Proposal {
  readonly n: Ballot;
  readonly v: Plain;
}

/** One ballot of a correct run. */
interface PastBallot extends Proposal {
  readonly proposer: NodeId;
  readonly ownValue: Plain;
  readonly promises: readonly Promised[];
  readonly voters: readonly NodeId[];
}

/** Draws at least two ballots in ascending order. Most ballots get few votes, so that several values compete. */
function drawRun(random: Random, acceptors: readonly NodeId[], format: BallotFormat): readonly PastBallot[] {
  const votes = new Map<NodeId, Proposal>();
  const firstValue = random.between(0, edgeValues.length - 3);
  let position = 3 * drawCounter(random, 1) - 1;
  const drawBallot = (isLast: boolean): PastBallot => {
    position += random.between(1, 3);
    const proposer = (position % 3) + 1;
    const n = format(Math.floor(position / 3), proposer);
    const promisers = random.chance(0.15) ? shuffled(acceptors, random) : drawPromisers(random, acceptors);
    const promises = toPromises(promisers.map((from) => ({ from, ...votes.get(from) })));
    const ownValue = edgeValues[firstValue + random.between(0, 2)];
    const { v } = highestVote(promisers.map((from) => votes.get(from))) ?? { v: ownValue };
    const count = isLast ? acceptors.length : random.between(0, random.chance(0.3) ? acceptors.length : 1);
    const voters = shuffled(acceptors, random).slice(0, count);
    for (const from of voters) votes.set(from, { n, v });
    return { n, v, proposer: `C${proposer}`, ownValue, promises, voters };
  };
  return [drawBallot(false), ...drawList(random, 10, () => drawBallot(false)), drawBallot(true)];
}

/** The proposer adopts the value of the highest reported ballot. */
export const valueChoiceTarget = (formats: readonly BallotFormat[]): FuzzTarget =>
  property<ProposerState>({
    rule: paxosRules.choice,
    weight: 6,
    row: (random) => {
      const { servers } = drawCluster(random);
      const { n, v, proposer, ownValue, promises } = drawRun(random, servers, random.pick(formats)).at(
        -1,
      ) as PastBallot;
      return {
        name: `the promises for ballot ${ballotText(n)}`,
        servers,
        self: proposer,
        state: { proposal: { v: ownValue }, ballot: n, lastBallot: n },
        calls: [{ call: 'chooseValue', with: promises }],
        check: ([outcome]) =>
          isEqual(outcome?.result, v)
            ? undefined
            : plainProblem(
                `chooseValue returned ${canonicalText(outcome?.result)}; expected ${canonicalText(v)}`,
                wrong.result(),
              ),
        because:
          'Use the value of the highest reported ballot, or your own if every acceptedN is null. A ballot may be a number, a list or an object, so use ctx.compare.',
      };
    },
  });

/** An acceptor receives accept requests in any order, and makes promises between them. */
export const acceptorTarget = (formats: readonly BallotFormat[]): FuzzTarget =>
  property<AcceptorState>({
    rule: paxosRules.acceptance,
    weight: 4,
    row: (random) => {
      const { servers, self } = drawCluster(random);
      const run = drawRun(random, servers, random.pick(formats));
      const ballots = run.map(({ n }) => n);
      let promised: Ballot | null = null;
      let expectedState: Partial<AcceptorState> = { acceptedN: null, acceptedV: null };
      const drawStep = (i: number): RowStep<AcceptorState> => {
        const prepared = drawRisingBallot(random, ballots, 2 * i);
        const doesPromise = random.chance(0.3) && isBelowBallot(promised, prepared);
        if (doesPromise) promised = prepared;
        const { n, v } = run[ballots.indexOf(drawRisingBallot(random, ballots, 2 * i))] as PastBallot;
        const call = { ...accept(n, v), ...(doesPromise && { sets: { promised } }) };
        const before = { promised, isRepeat: expectedState.acceptedN === n };
        if (orderOf(n, promised ?? n) >= 0) [promised, expectedState] = [n, { acceptedN: n, acceptedV: v }];
        const expected = { reply: { type: 'accepted', n, v }, leaves: expectedState, ...before } as const;
        return { calls: [call], check: (outcome) => findAcceptorProblem(outcome, expected) };
      };
      return {
        name: 'a series of accept requests',
        servers,
        self,
        state: {},
        ...inSteps([drawStep(0), ...drawList(random, 10, drawStep)]),
        explains: [],
        because:
          'An acceptor rejects ballots below its promise, as ordered by ctx.compare. It accepts and promises ' +
          'any other ballot, and persists its state before replying.',
      };
    },
  });

type Acceptance = Proposal & { readonly from: NodeId };

/** Returns an acceptance whose ballot a majority has accepted, or undefined if no ballot has a majority. */
function findChosen(votes: readonly Acceptance[], acceptors: readonly NodeId[]): Acceptance | undefined {
  return votes.find(
    ({ n }) => 2 * new Set(votes.filter((vote) => vote.n === n).map(({ from }) => from)).size > acceptors.length,
  );
}

/**
 * Checks what a learner reports. It may report `provable`, the value that it knows a majority has accepted under some
 * ballot. It must report that value if that majority is for its current ballot (`mustDecide`).
 */
function checkLearner(outcomes: readonly Outcome[], provable: Proposal | undefined, mustDecide: boolean): CheckResult {
  const decided = decisionsIn(outcomes);
  const chosen = outcomes.at(-1)?.state.chosen ?? null;
  if (decided.length === 0 && chosen === null && !mustDecide) return undefined;
  if (!provable)
    return plainProblem(
      'it treated a value as chosen without knowing that a majority accepted it under one ballot',
      decided.length > 0 ? wrong.action('decide', decided[0]) : wrong.state('chosen'),
    );
  const { v } = provable;
  if (chosen === null || !isEqual(chosen.v, v))
    return plainProblem(
      `state.chosen is ${canonicalText(chosen)}; expected ${canonicalText({ v })}`,
      wrong.state('chosen'),
    );
  return isEqual(decided, [v])
    ? undefined
    : plainProblem(
        `it called ctx.decide with the values ${canonicalText(decided)}; expected one call, with ${canonicalText(v)}`,
        decided.length === 0
          ? wrong.missing('decide')
          : wrong.action('decide', decided.at(-1), decided.length === 1 ? 'value' : undefined),
      );
}

function proposalStep(
  { n, v, ownValue, promises }: PastBallot,
  lastBallot: Ballot,
  acceptors: readonly NodeId[],
): RowStep<ProposerState> {
  return {
    calls: [
      {
        call: 'startAccept',
        sets: { ballot: n, lastBallot, proposal: { v: ownValue } },
        with: promises,
        mayWait: true,
      },
    ],
    check: (outcome) => {
      const sent = acceptsSentBy(outcome).filter((request) => isEqual(request.n, n));
      const incorrect = sent.find((request) => !isEqual(request.v, v));
      if (incorrect)
        return plainProblem(
          `it proposed ${canonicalText(incorrect.v)}; expected ${canonicalText(v)}`,
          wrongAccept(incorrect, 'v'),
        );
      const isEnough = outcome.state.chosen !== null || 2 * new Set(sent.map(({ to }) => to)).size > acceptors.length;
      return isEnough
        ? undefined
        : plainProblem(
            `it did not send accept requests for its ballot ${ballotText(n)} to a majority`,
            wrong.missing('send', { type: 'accept' }),
          );
    },
  };
}

/** A proposer runs phase 2 of several ballots, and receives late and duplicated acceptances of all of them. */
export const learnerTarget = (formats: readonly BallotFormat[]): FuzzTarget => ({
  weight: 4,
  check: async (random) => {
    const { servers } = drawCluster(random);
    const run = drawRun(random, servers, random.pick(formats));
    const setup = { servers, self: (run.at(-1) as PastBallot).proposer, state: {} };
    const steps: RowStep<ProposerState>[] = [];
    const sentVotes: Acceptance[] = [];
    const knownVotes: Acceptance[] = [];
    for (const [i, ballot] of run.entries()) {
      if (ballot.proposer !== setup.self || findChosen(knownVotes, servers)) continue;
      const { n, v, voters, promises } = ballot;
      // A nack may have raised lastBallot while this ballot still got its majority.
      const competitor = run.slice(i, i + 2).find(({ proposer }) => proposer !== setup.self);
      steps.push(proposalStep(ballot, competitor && random.chance(0.3) ? competitor.n : n, servers));
      const outcomes = await results<ProposerState>({
        rule: paxosRules.learning,
        calls: steps.flatMap(({ calls }) => calls),
        ...setup,
      });
      const recipients = acceptsSentBy(outcomes.at(-1) as Outcome)
        .filter((request) => isEqual(request.n, n))
        .map(({ to }) => to);
      const newVotes = voters.filter((from) => recipients.includes(from)).map((from) => ({ from, n, v }));
      sentVotes.push(...newVotes);
      knownVotes.push(
        ...promises.flatMap(({ from, acceptedN, acceptedV }) =>
          acceptedN === null ? [] : [{ from, n: acceptedN, v: acceptedV }],
        ),
      );
      const duplicates = drawList(random, Math.min(6, 2 * sentVotes.length), () => random.pick(sentVotes));
      // Task 11's code may abandon the ballot after a nack.
      const isAbandoned = random.chance(0.15);
      for (const vote of shuffled([...newVotes.slice(random.between(0, 1)), ...duplicates], random)) {
        knownVotes.push(vote);
        const provable = findChosen(knownVotes, servers);
        const mustDecide =
          !isAbandoned &&
          findChosen(
            knownVotes.filter((knownVote) => knownVote.n === n),
            servers,
          ) !== undefined;
        steps.push({
          calls: [{ call: 'onAccepted', with: vote, mayWait: true, ...(isAbandoned && { sets: { ballot: null } }) }],
          check: ({ history }) => checkLearner(history, provable, mustDecide),
        });
      }
    }
    const row = {
      name: `${setup.self} runs phase 2 with acceptors ${servers.join(', ')}`,
      tags: ['generated'],
      ...setup,
      ...inSteps(steps),
      explains: [],
      because:
        'In each ballot, propose the value that the promises require. A value is chosen when a majority ' +
        'accepts it under one ballot. Report the chosen value only once.',
    };
    await table({ rule: paxosRules.learning, rows: [row], once: true });
  },
});

export const targets: readonly FuzzTarget[] = [
  { ...swarm(paxosSpace, { outlasts: true, sizes: [sizes] }), weight: 4 },
  ...[valueChoiceTarget, acceptorTarget, learnerTarget].map((target) => target([...ballotFormats, zeroBasedFormat])),
];
