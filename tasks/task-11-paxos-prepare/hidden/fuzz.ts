// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { ballotText, canonicalText, drawCluster, drawCounter, drawList, drawRisingBallot } from '#harness/suite';
import { edgeValues, findAcceptorProblem, inSteps, isBelowBallot, orderOf } from '#harness/suite';
import { paxosRules, paxosSpace, plainProblem, swarm, table, tagged, wrong } from '#harness/suite';
import type { Call, CheckResult, FuzzTarget, Random, RowStep } from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, ProposerState } from '#tasks/task-11-paxos-prepare';
import { drawAttemptsRow } from './attempt-rows.ts';
import { acceptedState, makeBallot, prepare } from './calls.ts';
import { uniqueBallotsRow } from './rows.ts';
import { sizes } from './sizes.ts';

/** Returns a ballot for proposer `id` whose round is approximately `round`, in the solution's format. */
async function ballotNear(round: number, id: NodeId): Promise<Ballot> {
  const first = await makeBallot(null, id);
  if (round === 1) return first;
  if (typeof first !== 'number')
    return makeBallot(Array.isArray(first) ? [round - 1, id] : { round: round - 1, id }, id);
  const stride = Number(await makeBallot(first, id)) - first;
  // The limit keeps an integer ballot below Number.MAX_SAFE_INTEGER, regardless of its encoding.
  return makeBallot(first + stride * Math.min(round - 2, Math.floor(2 ** 40 / stride)), id);
}

/** Returns the sign of `compareBallots(a, b)`, or undefined if it depends on whether C11 comes before C2. */
function requiredOrder(a: Ballot, b: Ballot): number | undefined {
  const [left, right] = [ballotText(a), ballotText(b)];
  const order = Math.sign(orderOf(a, b));
  const isSameRound = typeof a !== 'number' && parseInt(left, 10) === parseInt(right, 10);
  return isSameRound && Math.sign(right.length - left.length) === order && order !== 0 ? undefined : order;
}

type RoundGenerator = (random: Random) => number;

const anyRound: RoundGenerator = (random) =>
  random.chance(0.3) ? random.pick([9, 99, 255, 999]) : drawCounter(random, 1);
/** Graded tests stay below the rounds at which 32-bit arithmetic overflows. */
export const moderateRound: RoundGenerator = (random) => Math.min(anyRound(random), 70_000);

/** Checks the result of comparing `a` with `b`. `opposite` is the result for `b` and `a`, if known. */
function checkOrder(a: Ballot, b: Ballot, result: unknown, opposite?: unknown): CheckResult {
  const order = requiredOrder(a, b) ?? (opposite === undefined ? undefined : -Math.sign(opposite as number));
  const sign = Math.sign(result as number);
  if (order === undefined ? Math.abs(sign) === 1 : sign === order) return undefined;
  const expected =
    order === undefined ? 'a number other than 0' : ['a negative number', '0', 'a positive number'][order + 1];
  return plainProblem(
    `comparing ${ballotText(a)} with ${ballotText(b)} returned ${canonicalText(result)}; expected ${expected}`,
    wrong.result(),
  );
}

const callCompare = (a: Ballot, b: Ballot): Call => ({ call: 'compareBallots', stateless: true, args: [a, b] });

/**
 * Two proposers each create a ballot. Checks that the first is above the ballot that its proposer has seen, and that
 * the two are distinct and ordered consistently.
 */
export const ballotTarget = (drawRound: RoundGenerator): FuzzTarget => ({
  weight: 6,
  check: async (random) => {
    const prefix = random.pick(['C', 'S']);
    const drawId = (): NodeId => `${prefix}${random.between(1, random.pick([3, 12, 99]))}`;
    const [firstId, secondId] = [drawId(), drawId()];
    const seenBallot = await ballotNear(drawRound(random), drawId());
    const a = await makeBallot(seenBallot, firstId);
    const b = await makeBallot(
      random.chance(0.3) ? await ballotNear(drawRound(random), firstId) : seenBallot,
      secondId,
    );
    const steps: RowStep<ProposerState>[] = [
      {
        calls: [callCompare(seenBallot, a)],
        check: ({ result }) =>
          (result as number) < 0
            ? undefined
            : plainProblem(
                `nextBallot returned ${ballotText(a)} for ${firstId}, which is not above ${ballotText(seenBallot)} by compareBallots`,
                wrong.result(),
              ),
      },
      { calls: [callCompare(a, b)], check: ({ result }) => checkOrder(a, b, result) },
      { calls: [callCompare(b, a)], check: ({ result, history }) => checkOrder(b, a, result, history.at(-2)?.result) },
    ];
    const row = {
      name: `${firstId} and ${secondId} each create a ballot after seeing ${ballotText(seenBallot)}`,
      state: {},
      ...inSteps(steps),
      because:
        'A new ballot must be higher than the known ballot. Ballots are ordered by round and then by name, or ' +
        'numerically if they are integers.',
    };
    const ids = random.chance(0.1) ? Array.from({ length: 99 }, (_, i) => `${prefix}${i + 1}`) : [firstId, secondId];
    await table({
      rule: paxosRules.ballots,
      rows: [tagged('generated', row), tagged('generated', uniqueBallotsRow([random.pick([seenBallot, null])], ids))],
      once: true,
    });
  },
});

async function drawAscendingBallots(random: Random): Promise<readonly Ballot[]> {
  const ballots = [await ballotNear(moderateRound(random), 'C1')];
  while (ballots.length < 6) ballots.push(await makeBallot(random.pick(ballots.slice(-2)), `C${random.between(1, 4)}`));
  return ballots.sort(orderOf);
}

/** An acceptor receives prepares in any order, and accepts values between them. */
export const acceptorTarget: FuzzTarget = {
  weight: 4,
  check: async (random) => {
    const { servers, self } = drawCluster(random);
    const ascending = await drawAscendingBallots(random);
    let promised: Ballot | null = null;
    let vote = acceptedState(null);
    const drawStep = (i: number): RowStep<AcceptorState> => {
      const votedBallot = drawRisingBallot(random, ascending, i);
      const isAcceptable =
        orderOf(votedBallot, promised ?? votedBallot) >= 0 && isBelowBallot(vote.acceptedN ?? null, votedBallot);
      const doesAccept = random.chance(0.3) && isAcceptable;
      if (doesAccept) [promised, vote] = [votedBallot, acceptedState(votedBallot, random.pick(edgeValues))];
      const n = drawRisingBallot(random, ascending, i + 2);
      const call = { ...prepare(n), ...(doesAccept && { sets: { promised, ...vote } }) };
      const isRepeat = !isBelowBallot(promised, n);
      const expected = { promised, reply: { type: 'promise', n, ...vote }, isRepeat, leaves: vote } as const;
      if (!isRepeat) promised = n;
      return { calls: [call], check: (outcome) => findAcceptorProblem(outcome, expected) };
    };
    const row = {
      name: 'a series of prepares',
      tags: ['generated'],
      servers,
      self,
      state: {},
      ...inSteps([drawStep(0), ...drawList(random, 10, drawStep)]),
      explains: [],
      because:
        'An acceptor rejects ballots below its promise. For a higher ballot, it persists a promise and reports ' +
        'its accepted ballot and value.',
    };
    await table({ rule: paxosRules.promise, rows: [row], once: true });
  },
};

/** A proposer makes several attempts, and receives late and duplicated replies to all of them. */
export const proposerTarget: FuzzTarget = {
  weight: 4,
  check: async (random) => {
    const lastBallot = random.chance(0.7) ? await ballotNear(moderateRound(random), 'C5') : null;
    await table({
      rule: paxosRules.majorityPromised,
      rows: [await drawAttemptsRow(random, lastBallot)],
      once: true,
    });
  },
};

export const targets: readonly FuzzTarget[] = [
  { ...swarm(paxosSpace, { outlasts: true, sizes: [sizes] }), weight: 5 },
  ballotTarget(anyRound),
  acceptorTarget,
  proposerTarget,
];
