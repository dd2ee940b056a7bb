import {
  ask,
  attributeToCall,
  ballotText,
  canonicalText,
  crash,
  differingFieldPath,
  onlyHears,
  orderOf,
  paxosRules,
  persistsBeforeReply,
  plainProblem,
  propose,
  restart,
  results,
  sample,
  simulate,
  table,
  tagged,
  test,
  wait,
  wrong,
  type Call,
  type CheckResult,
  type Row,
  type Scenario,
} from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, Plain, PromiseReply, ProposerState } from '#tasks/task-11-paxos-prepare';
import {
  acceptedState,
  callNextBallot,
  makeBallot,
  missingPrepare,
  prepare,
  preparesSentBy,
  returnedQuorum,
  startPrepare,
  uniqueBallotsRow,
  wrongBallotSent,
  type Outcome,
  type ProposerRow,
  type SentPrepares,
} from './calls.ts';
import { acceptorTarget, ballotTarget, moderateRound, proposerTarget } from './fuzz.ts';

type AcceptorRow = Row<AcceptorState>;

// The solution chooses the ballot representation, so every ballot in these tests comes from its own code.

/** Returns one ballot per proposer, each created from the previous one. */
async function makeIncreasingBallots(...ids: readonly NodeId[]): Promise<[Ballot, ...Ballot[]]> {
  const ballots: Ballot[] = [];
  for (const id of ids) ballots.push(await makeBallot(ballots.at(-1) ?? null, id));
  return ballots as [Ballot, ...Ballot[]];
}

const twelveTimesC1 = Array.from({ length: 12 }, () => 'C1');

/** Lets the next call start while this one awaits. */
const overlapping = (call: Call): Call => ({ ...call, mayWait: true, defersWrites: true, timers: 0 });

// Ballots.

function compareRow(a: Ballot, others: readonly Ballot[]): ProposerRow {
  return {
    name: `ballot ${ballotText(a)} is compared with ${others.length} ballots`,
    state: { lastBallot: a },
    calls: others.map((b) => ({ call: 'compareBallots', on: 'lastBallot', args: [b] })),
    check: (outcomes) => {
      const incorrect = outcomes.findIndex(
        ({ result }, i) => Math.sign(result as number) !== Math.sign(orderOf(a, others[i] as Ballot)),
      );
      if (incorrect < 0) return undefined;
      const b = others[incorrect] as Ballot;
      const order = orderOf(a, b);
      return {
        kind: 'wrong-order',
        message: `compareBallots(${ballotText(a)}, ${ballotText(b)}) returned ${canonicalText(outcomes[incorrect]?.result)}; expected ${order === 0 ? '0' : order < 0 ? 'a negative number' : 'a positive number'}`,
        details: { areEqual: order === 0 },
        callNumber: incorrect + 1,
        wrong: attributeToCall(incorrect, wrong.result()),
      };
    },
    because:
      'compareBallots(a, b) is negative if a is lower, positive if a is higher, and 0 if they are equal. Compare rounds, then names; compare integer ballots numerically.',
  };
}

test('compares ballots in the correct order', async () => {
  const chain = await makeIncreasingBallots(...twelveTimesC1);
  const otherBallots: Ballot[] = [];
  for (const highest of [null, chain[8] ?? null])
    for (const id of ['C1', 'C2', 'C3']) otherBallots.push(await makeBallot(highest, id));
  const all = [...chain, ...otherBallots];
  await table({ rule: paxosRules.ballotOrder, rows: all.map((ballot) => compareRow(ballot, all)) });
  // Equal ballots alone would not test the order.
  await table({ rule: paxosRules.ballots, rows: [await higherBallotRow(chain[0])] });
});

const proposers = ['C1', 'C2', 'C3', 'C11', 'C12', 'C99'];

/**
 * Builds a row that requires each proposer's next ballot to be above `highest`. It uses the solution's own
 * `compareBallots`, because C11 may sort either before or after C2.
 */
async function higherBallotRow(highest: Ballot): Promise<ProposerRow> {
  const ballots = (
    await results<ProposerState>({
      rule: paxosRules.ballots,
      state: {},
      calls: proposers.map((id) => callNextBallot(highest, id)),
    })
  ).map(({ result }) => result as Ballot);
  // The row repeats the call that created a ballot that is too low, so that the report can show its path.
  const tooLow = ballots.findIndex((ballot) => orderOf(ballot, highest) <= 0);
  const repeated = proposers.filter((_, i) => i === tooLow).map((id) => callNextBallot(highest, id));
  return {
    name: `several proposers create a ballot after seeing ${ballotText(highest)}`,
    state: { lastBallot: highest },
    calls: [...ballots.map((ballot) => ({ call: 'compareBallots', on: 'lastBallot', args: [ballot] })), ...repeated],
    check: (outcomes) => {
      const incorrect = ballots.findIndex((_, i) => !((outcomes[i]?.result as number) < 0));
      return incorrect < 0
        ? undefined
        : {
            kind: 'next-ballot-not-above',
            message: `nextBallot(${ballotText(highest)}, ${proposers[incorrect] ?? ''}) returned ${ballotText(ballots[incorrect])}, which is not above ${ballotText(highest)} by compareBallots`,
            callNumber: (incorrect === tooLow ? ballots.length : incorrect) + 1,
            wrong: attributeToCall(incorrect === tooLow ? ballots.length : incorrect, wrong.result()),
          };
    },
    shown: [],
    because:
      'A new ballot must be higher than every ballot that the proposer has seen, and use one of the three ballot formats in #harness.',
  };
}

test('creates higher ballots that are unique to each proposer', async () => {
  const chain = await makeIncreasingBallots(...twelveTimesC1);
  const seenBallots = [
    ...chain,
    await makeBallot(null, 'C2'),
    await makeBallot(null, 'C12'),
    await makeBallot(chain[8] ?? null, 'C99'),
    await makeBallot(chain[9] ?? null, 'C12'),
  ];
  await table({
    rule: paxosRules.ballots,
    rows: [
      ...(await Promise.all(seenBallots.map(higherBallotRow))),
      uniqueBallotsRow([null, ...seenBallots], proposers),
    ],
  });
  await sample(ballotTarget(moderateRound), 24);
});

// Starting phase 1.

/** Returns a problem unless the last call sent a prepare with a ballot above `highest`. */
const checkBallotAbove = (outcomes: readonly Outcome[], highest: Ballot): CheckResult => {
  const { n } = preparesSentBy(outcomes.at(-1) as Outcome);
  if (n === undefined) return plainProblem('it sent no prepare with a ballot', missingPrepare);
  return orderOf(n, highest) > 0
    ? undefined
    : {
        kind: 'ballot-not-higher',
        message: `it sent a prepare with ballot ${ballotText(n)}; expected a ballot above ${ballotText(highest)}`,
        details: {
          isReused: orderOf(n, highest) === 0,
        },
        wrong: wrongBallotSent(n),
      };
};

function checkCurrentBallot(outcome: Outcome): CheckResult {
  const { n } = preparesSentBy(outcome);
  return canonicalText(n) === canonicalText(outcome.state.ballot)
    ? undefined
    : plainProblem(
        `it sent a prepare with ballot ${ballotText(n)}, but state.ballot is ${ballotText(outcome.state.ballot)}`,
        n === undefined ? missingPrepare : wrong.state('ballot'),
      );
}

const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
const proposal = { v: 'x' };
const atC1 = { self: 'C1', servers: threeAcceptors };

async function preparesAfter(...calls: readonly Call[]): Promise<SentPrepares> {
  const outcomes = await results<ProposerState>({
    rule: paxosRules.ballots,
    ...atC1,
    state: { proposal },
    calls: [...calls, startPrepare],
  });
  return preparesSentBy(outcomes.at(-1) as Outcome);
}

const ballotAfter = async (...calls: readonly Call[]): Promise<Ballot> =>
  (await preparesAfter(...calls)).n ?? makeBallot(null, 'C1');

/**
 * Returns a call that starts C1's next ballot, and that ballot. Normally the call is `startPrepare`, which may
 * initialise `state.own`. But a solution may wait for the previous attempt's RPCs, which never complete in a table. In
 * that case the call sets the ballot directly in the state.
 */
async function attemptAfter(...calls: readonly Call[]): Promise<readonly [Call, Ballot]> {
  const n = await ballotAfter(...calls);
  const waits = (await preparesAfter(startPrepare)).n === undefined;
  return [waits ? { ...callNextBallot(n, 'C1'), sets: { lastBallot: n, ballot: n } } : startPrepare, n];
}

/** No prepare arrives, so this run needs only `startPrepare`. */
const crashBetweenAttempts: Scenario = {
  name: 'C1 reaches no acceptor, crashes, and then gets another value to propose',
  servers: 3,
  clients: 1,
  manualTimers: ['retry'],
  script: [
    onlyHears(threeAcceptors, { C1: [] }),
    ask('C1', propose('a')),
    wait(100),
    crash('C1'),
    restart('C1'),
    ask('C1', propose('b')),
    wait(100),
  ],
};

test('persists a new ballot and sends prepares to at least a majority', async () => {
  const [startFirst, b1] = await attemptAfter();
  const b2 = await makeBallot(b1, 'C2');
  const b3 = await makeBallot(b2, 'C2');
  const rows: ProposerRow[] = [
    {
      ...atC1,
      name: 'a proposer that has never proposed anything',
      state: { proposal },
      calls: [startPrepare],
      check: ([outcome]) => {
        const { to } = preparesSentBy(outcome as Outcome);
        if (to.length < 2)
          return plainProblem(
            `it sent a prepare to ${to.join(' and ') || 'no acceptor'}; expected at least a majority`,
            missingPrepare,
          );
        return checkCurrentBallot(outcome as Outcome);
      },
      because: 'The proposer sends a prepare with state.ballot to at least a majority.',
    },
    {
      ...atC1,
      name: 'the new ballot must be on disk before the first prepare is sent',
      state: { proposal },
      calls: [startPrepare],
      check: ([outcome]) => {
        const { n, isPersistedFirst } = preparesSentBy(outcome as Outcome);
        if (n === undefined) return plainProblem('it sent no prepare with a ballot', missingPrepare);
        return isPersistedFirst
          ? undefined
          : {
              kind: 'sent-before-write',
              message: 'it sent a prepare before writing to disk',
              wrong: wrong.disk('lastBallot'),
            };
      },
      because:
        'The proposer must persist before sending a prepare. Otherwise it could reuse the ballot with another value after a crash.',
      explains: ['sent-before-write'],
    },
    {
      ...atC1,
      name: 'the proposer has seen a higher ballot from another proposer',
      state: { proposal, lastBallot: b3 },
      calls: [startPrepare],
      check: (outcomes) => checkBallotAbove(outcomes, b3),
      because: 'Acceptors reject any ballot below the ballot that they have promised.',
      explains: ['ballot-not-higher'],
    },
    {
      ...atC1,
      name: 'the proposer retries after its first ballot got no replies',
      state: { proposal },
      calls: [startFirst, startPrepare],
      check: (outcomes) => checkBallotAbove(outcomes, b1),
      because: 'Each attempt needs a new ballot.',
      explains: ['ballot-not-higher'],
    },
    {
      ...atC1,
      name: 'the proposer retries after seeing a ballot above its current one',
      state: { proposal },
      calls: [startFirst, { ...startPrepare, sets: { lastBallot: b2 } }],
      check: (outcomes) => checkBallotAbove(outcomes, b2),
      because: 'The new ballot must be higher than every ballot that the proposer has seen.',
      explains: ['ballot-not-higher'],
    },
    {
      ...atC1,
      name: 'there are twelve acceptors',
      servers: Array.from({ length: 12 }, (_, i) => `S${i + 1}`),
      state: { proposal },
      calls: [startPrepare],
      check: ([outcome]) => {
        const { to } = preparesSentBy(outcome as Outcome);
        return to.length > 6
          ? undefined
          : plainProblem(`it sent a prepare to ${to.length} acceptors; expected at least a majority`, missingPrepare);
      },
      because: 'The proposer sends its prepare to more than half of ctx.peers.',
    },
    {
      ...atC1,
      name: 'state.ballot after a second attempt',
      state: { proposal },
      calls: [startFirst, startPrepare],
      check: (outcomes) => checkCurrentBallot(outcomes.at(-1) as Outcome),
      because: 'state.ballot is the ballot of the current attempt.',
    },
    {
      ...atC1,
      self: 'C3',
      name: 'C3 makes its first attempt',
      state: { proposal },
      calls: [startPrepare],
      check: ([outcome]) =>
        canonicalText(preparesSentBy(outcome as Outcome).n) === canonicalText(b1)
          ? {
              kind: 'ballot-collision',
              message: `it sent a prepare with ${ballotText(b1)}, which is also the first ballot of C1`,
              wrong: wrongBallotSent(b1),
            }
          : undefined,
      because: 'Two proposers must never use the same ballot.',
    },
  ];
  await table({ rule: paxosRules.ballots, rows });
  await simulate({ scenario: crashBetweenAttempts, checkers: ['BALLOT-UNIQUE'], seeds: 1 });
});

// The acceptor.

/** Requires either no reply or a nack with the correct ballots. */
const rejectsPrepare =
  (n: Ballot | undefined, promised: Ballot | undefined): NonNullable<AcceptorRow['check']> =>
  (outcomes) => {
    const result = outcomes.at(-1)?.result as
      | { readonly type?: unknown; readonly n?: unknown; readonly promised?: unknown }
      | null
      | undefined;
    if (result === undefined) return undefined;
    if (result?.type !== 'nack')
      return plainProblem(
        `it replied to prepare(${ballotText(n)}) with ${canonicalText(result)}; expected a nack or no reply`,
        wrong.result('type'),
      );
    const isCorrect = canonicalText([result.n, result.promised]) === canonicalText([n, promised]);
    return isCorrect
      ? undefined
      : plainProblem(
          `its nack has n ${ballotText(result.n)} and promised ${ballotText(result.promised)}; expected n ${ballotText(n)} and promised ${ballotText(promised)}`,
          wrong.result(...differingFieldPath(result, { n, promised })),
        );
  };

test('promises higher ballots and rejects lower ones', async () => {
  const [b1, b2, b3, b4, b5] = await makeIncreasingBallots('C1', 'C2', 'C1', 'C2', 'C1');
  const chain = await makeIncreasingBallots(...twelveTimesC1);
  const [sameRoundLow, sameRoundHigh] = [await makeBallot(null, 'C1'), await makeBallot(null, 'C2')].sort(orderOf);
  const promiseRow = (
    name: string,
    promised: Ballot | null | undefined,
    n: Ballot | undefined,
    because: string,
  ): AcceptorRow => ({
    name,
    state: { promised: promised ?? null },
    calls: [prepare(n)],
    returns: { type: 'promise', n },
    leaves: { promised: n as Ballot },
    because,
    reasons: {
      n: 'A promise repeats the ballot of the prepare, so that the proposer can tell which attempt it belongs to.',
      promised: 'An acceptor records the ballot that it promises in state.promised.',
    },
  });
  const rejectionRow = (
    name: string,
    promised: Ballot | undefined,
    n: Ballot | undefined,
    because: string,
  ): AcceptorRow => ({
    name,
    state: { promised: promised as Ballot },
    calls: [prepare(n)],
    leaves: { promised: promised as Ballot },
    check: rejectsPrepare(n, promised),
    because,
    reasons: { n: 'A nack repeats the rejected ballot, so that the proposer can tell which attempt it belongs to.' },
  });
  const rows: AcceptorRow[] = [
    tagged(
      'higher-prepare',
      promiseRow(
        'the acceptor has made no promise yet',
        null,
        b1,
        'An acceptor that has made no promise can promise any ballot. It records the ballot in state.promised, and repeats it in the reply.',
      ),
    ),
    tagged(
      'higher-prepare',
      promiseRow(
        'the acceptor has promised a lower ballot',
        b1,
        b2,
        'An acceptor may always promise a higher ballot. The new promise replaces the old one.',
      ),
    ),
    promiseRow(
      'the acceptor has promised a lower ballot in the same round',
      sameRoundLow,
      sameRoundHigh,
      'Ballots with the same round are ordered by proposer name.',
    ),
    promiseRow(
      'the acceptor has promised round 9 and gets a prepare for round 10',
      chain[8],
      chain[9],
      'Compare rounds as numbers: 10 is higher than 9.',
    ),
    tagged(
      'lower-prepare',
      rejectionRow(
        'the acceptor has promised a higher ballot',
        b3,
        b2,
        'An acceptor must not promise a ballot lower than one it has already promised. A nack carries the rejected ballot and the promised one.',
      ),
    ),
    tagged(
      'lower-prepare',
      rejectionRow(
        'the acceptor has promised a higher ballot in the same round',
        sameRoundHigh,
        sameRoundLow,
        'Ballots with the same round are ordered by proposer name.',
      ),
    ),
    tagged(
      'lower-prepare',
      rejectionRow(
        'the acceptor has promised round 10 and gets a prepare for round 9',
        chain[9],
        chain[8],
        'Compare rounds as numbers: 9 is lower than 10.',
      ),
    ),
    {
      name: 'prepares for rounds 1, 5 and 3 arrive in that order',
      state: {},
      calls: [prepare(b1), prepare(b5), prepare(b3)],
      leaves: { promised: b5 as Ballot },
      check: rejectsPrepare(b3, b5),
      because: 'The acceptor must promise round 5, and must then reject round 3.',
    },
    {
      name: 'the acceptor has promised round 4, and gets prepares for rounds 3 and 5',
      state: { promised: b4 as Ballot },
      calls: [prepare(b3), prepare(b5)],
      returns: { type: 'promise', n: b5 },
      leaves: { promised: b5 as Ballot },
      because: 'The acceptor must reject round 3, and must still promise the higher round 5.',
    },
    {
      name: 'the same prepare arrives twice',
      state: {},
      calls: [prepare(b2), prepare(b2)],
      leaves: { promised: b2 as Ballot },
      because:
        'The acceptor must promise the ballot and keep that promise. For the duplicate, it may repeat its promise or not reply.',
    },
    {
      name: 'an acceptor that has voted gets a prepare between its vote and its promise',
      tags: ['lower-prepare'],
      state: { promised: b3 as Ballot, ...acceptedState(b1, 'a') },
      calls: [prepare(b2)],
      leaves: { promised: b3 as Ballot, ...acceptedState(b1, 'a') },
      check: rejectsPrepare(b2, b3),
      because: 'The acceptor must reject a ballot below its promise, and change nothing.',
    },
    {
      name: 'a higher and a lower prepare arrive at once',
      tags: ['lower-prepare'],
      state: {},
      calls: [overlapping(prepare(b5)), { ...prepare(b3), thenMs: 1000 }],
      leaves: { promised: b5 as Ballot },
      because: 'The acceptor must keep the higher promise, even if the lower prepare arrives during an await.',
    },
  ];
  await table({ rule: paxosRules.promise, rows });
});

const values: readonly Plain[] = ['a', 7, { k: ['v'] }, ['v'], 0, '', false, null];

test('reports the accepted ballot and value in its promise', async () => {
  const [b1, b2, b3] = await makeIncreasingBallots('C1', 'C2', 'C1');
  const [first, second, third] = [b1, b2 as Ballot, b3 as Ballot];
  const reportsValueRow = (value: Plain): AcceptorRow => ({
    name: `the acceptor has accepted ${canonicalText(value)}`,
    state: { promised: second, ...acceptedState(first, value) },
    calls: [prepare(third)],
    returns: { type: 'promise', acceptedN: first, acceptedV: value },
    because:
      'A promise must report the accepted value, because that value may already be chosen. It also reports the ' +
      "value's ballot, so the proposer can pick the highest.",
  });
  const rows: AcceptorRow[] = [
    ...values.map(reportsValueRow),
    ...values.map((value): AcceptorRow => ({
      name: `the acceptor's state after it has reported ${canonicalText(value)}`,
      state: { promised: second, ...acceptedState(first, value) },
      calls: [prepare(third)],
      leaves: acceptedState(first, value),
      because: "A prepare must not change the acceptor's vote, because every later promise has to report it too.",
    })),
    {
      name: 'the acceptor has accepted nothing',
      state: { promised: second },
      calls: [prepare(third)],
      returns: { type: 'promise', acceptedN: null },
      because: 'Only a null acceptedN means that nothing was accepted. A null acceptedV may be an accepted value.',
    },
    {
      name: 'the acceptor has accepted the ballot that it last promised',
      state: { promised: second, ...acceptedState(second, 'a') },
      calls: [prepare(third)],
      returns: { type: 'promise', acceptedN: second, acceptedV: 'a' },
      because: 'acceptedN is the ballot under which the value was accepted, not the ballot of the prepare.',
    },
    {
      name: 'two prepares, one after the other',
      state: { ...acceptedState(first, 'a'), promised: first },
      calls: [prepare(second), prepare(third)],
      returns: { type: 'promise', acceptedN: first, acceptedV: 'a' },
      because: 'The acceptor keeps its accepted value and reports it in every promise.',
    },
    {
      name: 'a prepare repeats the promised ballot',
      state: { promised: second, ...acceptedState(first, 'a') },
      calls: [prepare(second)],
      check: ([outcome]) => {
        const reply = outcome?.result as Partial<PromiseReply> | undefined;
        return reply?.type === 'promise' &&
          canonicalText([reply.acceptedN, reply.acceptedV]) !== canonicalText([first, 'a'])
          ? plainProblem(
              `it replied with ${canonicalText(reply)}; expected acceptedN ${ballotText(first)} and acceptedV "a"`,
              wrong.result(...differingFieldPath(reply, { acceptedN: first, acceptedV: 'a' })),
            )
          : undefined;
      },
      because: 'The acceptor may ignore this prepare. If it promises again, it must report its vote again.',
    },
  ];
  await table({ rule: paxosRules.promiseTells, rows });
});

const persistsPromise: NonNullable<AcceptorRow['check']> = (outcomes) => {
  const problem = persistsBeforeReply(outcomes);
  return problem && { ...problem, wrong: wrong.disk('promised') };
};

test('persists a promise before replying', async () => {
  const [b1, b2] = await makeIncreasingBallots('C1', 'C2');
  const because =
    'Persist a promise before replying. Otherwise the acceptor could accept a lower ballot after a crash.';
  await table<AcceptorState>({
    rule: paxosRules.stableStorage,
    rows: [
      {
        name: 'the acceptor makes its first promise',
        state: {},
        calls: [prepare(b1)],
        returns: { type: 'promise' },
        check: persistsPromise,
        because,
      },
      {
        name: 'a new promise replaces a lower one',
        state: { promised: b1 },
        calls: [prepare(b2)],
        returns: { type: 'promise' },
        check: persistsPromise,
        because,
      },
      {
        name: 'the acceptor makes a promise after it has accepted a value',
        state: { promised: b1, ...acceptedState(b1, 'a') },
        calls: [prepare(b2)],
        returns: { type: 'promise' },
        check: persistsPromise,
        because,
      },
    ],
  });
  await sample(acceptorTarget, 12);
});

// Counting promises.

/** Delivers a promise for `n` from `from`. By default it reports no accepted value. */
function promise(from: NodeId, n: Ballot | undefined, reported: Partial<AcceptorState> = acceptedState(null)): Call {
  return {
    call: 'onPromise',
    with: { from, request: { type: 'prepare', n }, reply: { type: 'promise', n, ...reported } },
    mayWait: true,
  };
}

const nack = (requestType: 'prepare' | 'accept', n: Ballot | undefined, promised: Ballot | undefined): Call => ({
  call: 'onNack',
  with: {
    from: 'S1',
    request: { type: requestType, n, ...(requestType === 'accept' && { v: 'x' }) },
    reply: { type: 'nack', n, promised },
  },
  mayWait: true,
});

interface QuorumExample {
  readonly name: string;
  readonly servers?: readonly NodeId[];
  /** The state of a proposer that has just restarted. If omitted, a ballot is in progress. */
  readonly restarted?: Partial<ProposerState>;
  readonly calls: readonly Call[];
  /** The acceptors whose promises must start phase 2 at the last call. If omitted, that call must not start it. */
  readonly quorum?: readonly NodeId[];
  readonly because: string;
}

function countRowAfter(
  before: readonly Call[],
  { quorum, servers = threeAcceptors, restarted, calls, ...example }: QuorumExample,
): ProposerRow {
  return {
    ...example,
    self: 'C1',
    servers,
    state: { proposal, ...restarted },
    calls: restarted ? calls : [...before, ...calls],
    check: (outcomes) => {
      const returned = returnedQuorum(outcomes.at(-1) as Outcome);
      const senders = returned?.map(({ from }) => from) ?? [];
      if (quorum === undefined)
        return returned === undefined
          ? undefined
          : {
              kind: 'unexpected-phase-2',
              message: `the last call started phase 2 with promises from [${senders.join(', ')}]; expected it not to start phase 2`,
              wrong: wrong.result(),
            };
      if (returned === undefined)
        return plainProblem(
          `the last call did not start phase 2, although ${quorum.join(' and ')} have promised`,
          wrong.result(),
        );
      const isCorrect = quorum.every((from) => senders.includes(from)) && new Set(senders).size === senders.length;
      return isCorrect
        ? undefined
        : plainProblem(
            `it started phase 2 with promises from [${senders.join(', ')}]; expected one each from ${quorum.join(' and ')}`,
            wrong.result(),
          );
    },
  };
}

test('starts phase 2 exactly once, after a majority promises the ballot', async () => {
  const [startFirst, b1] = await attemptAfter();
  const [startAgain, second] = await attemptAfter(startFirst);
  const countRow = (example: QuorumExample): ProposerRow => countRowAfter([startFirst, startAgain], example);
  const [fourAcceptors, fiveAcceptors] = [
    [...threeAcceptors, 'S4'],
    [...threeAcceptors, 'S4', 'S5'],
  ];
  const reportedValueRows = values.slice(3).map((value): ProposerRow => ({
    ...atC1,
    name: `a promise reports the accepted value ${canonicalText(value)}`,
    state: { proposal },
    calls: [startFirst, startAgain, promise('S1', second), promise('S3', second, acceptedState(b1, value))],
    check: (outcomes) => {
      const quorum = returnedQuorum(outcomes.at(-1) as Outcome) ?? [];
      const found = quorum.find(({ from }) => from === 'S3');
      return canonicalText([found?.acceptedN, found?.acceptedV]) === canonicalText([b1, value])
        ? undefined
        : {
            kind: 'wrong-promise-passed-on',
            message: `${found ? `it passed S3's promise to phase 2 as ${canonicalText(found)}` : 'the last call passed no promise from S3 to phase 2'}; expected acceptedN ${ballotText(b1)} and acceptedV ${canonicalText(value)}`,
            details: {
              isMissing: found === undefined,
            },
            wrong: found
              ? wrong.result(quorum.indexOf(found), ...differingFieldPath(found, acceptedState(b1, value)))
              : wrong.result(),
          };
    },
    because: "Pass each promise's acceptedN and acceptedV to phase 2 unchanged.",
  }));
  const third = await ballotAfter(startFirst, startAgain, promise('S1', second));
  const afterMajority = await ballotAfter(startFirst, startAgain, promise('S1', second), promise('S2', second));
  const rows: ProposerRow[] = [
    countRow({
      name: 'one of three acceptors promises',
      calls: [promise('S1', second)],
      because: 'One out of three is not a majority.',
    }),
    countRow({
      name: 'two of three acceptors promise',
      calls: [promise('S1', second), promise('S3', second)],
      quorum: ['S1', 'S3'],
      because: 'Two out of three is a majority, so phase 2 starts with both promises.',
    }),
    countRow({
      name: 'one of three acceptors promises, and its promise is duplicated',
      calls: [promise('S1', second), promise('S1', second)],
      because: 'A duplicate promise counts once, so only one acceptor has promised.',
    }),
    countRow({
      name: "one acceptor's promise is duplicated, and then a second acceptor promises",
      calls: [promise('S1', second), promise('S1', second), promise('S2', second)],
      quorum: ['S1', 'S2'],
      because: 'Now two acceptors have promised, so phase 2 starts with one promise from each.',
    }),
    countRow({
      name: 'two of four acceptors promise',
      servers: fourAcceptors,
      calls: [promise('S1', second), promise('S2', second)],
      because: 'Two out of four is not a majority. The other two may have promised another ballot.',
    }),
    countRow({
      name: 'two of five acceptors promise',
      servers: fiveAcceptors,
      calls: [promise('S4', second), promise('S5', second)],
      because: 'Two out of five is not a majority.',
    }),
    countRow({
      name: 'three of five acceptors promise',
      servers: fiveAcceptors,
      calls: ['S4', 'S1', 'S5'].map((from) => promise(from, second)),
      quorum: ['S1', 'S4', 'S5'],
      because: 'Three out of five is a majority.',
    }),
    countRow({
      name: 'two of five acceptors promise, and one promise is duplicated',
      servers: fiveAcceptors,
      calls: ['S4', 'S1', 'S4'].map((from) => promise(from, second)),
      because: 'A majority of five requires three different acceptors.',
    }),
    ...[9, 19].flatMap((count) => {
      const servers = Array.from({ length: count }, (_, i) => `S${i + 1}`);
      const majority = servers.slice(0, Math.ceil(count / 2));
      const calls = servers.map((from) => promise(from, second));
      return [
        countRow({
          name: `${majority.length} of ${count} acceptors promise`,
          servers,
          calls: calls.slice(0, majority.length),
          quorum: majority,
          because: `More than half of the ${count} acceptors have promised.`,
        }),
        tagged(
          'in-phase-2',
          countRow({
            name: `with ${count} acceptors, another promise arrives after those of a majority`,
            servers,
            calls: calls.slice(0, majority.length + 1),
            because: 'Phase 2 starts once per ballot, at the promise that completes a majority.',
          }),
        ),
      ];
    }),
    countRow({
      name: 'a promise for the current ballot is followed by a late promise for the previous ballot',
      calls: [promise('S1', second), promise('S2', b1)],
      because:
        "S2's promise is for the previous ballot, so it doesn't count. S2 may have promised or accepted another " +
        'ballot since.',
    }),
    countRow({
      name: 'a late promise for the previous ballot is followed by a promise for the current ballot',
      calls: [promise('S2', b1), promise('S1', second)],
      because: 'S2 promised the previous ballot. Only S1 has promised the current one.',
    }),
    countRow({
      name: 'two late promises for the previous ballot arrive',
      calls: [promise('S1', b1), promise('S2', b1)],
      because: 'No acceptor has promised the current ballot.',
    }),
    countRow({
      name: 'two promises arrive when the proposer has no current ballot',
      restarted: { lastBallot: second, ballot: null },
      calls: [promise('S1', second), promise('S2', second)],
      because: "Promises don't count if the proposer has abandoned their ballot.",
    }),
    countRow({
      name: 'S1 promises the previous ballot, and S2 promises the current one',
      calls: [promise('S1', second), startPrepare, promise('S2', third)],
      because: 'S1 has promised the previous ballot, but not the current one.',
    }),
    countRow({
      name: 'S1 promises the previous ballot; then S2 and S1 promise the current one',
      calls: [promise('S1', second), startPrepare, promise('S2', third), promise('S1', third)],
      quorum: ['S1', 'S2'],
      because: 'Both S1 and S2 have now promised the current ballot.',
    }),
    countRow({
      name: 'two acceptors promise one ballot, and then both promise the next ballot',
      calls: [
        promise('S1', second),
        promise('S2', second),
        startPrepare,
        promise('S1', afterMajority),
        promise('S2', afterMajority),
      ],
      quorum: ['S1', 'S2'],
      because: 'Each ballot needs its own promises, even from acceptors that promised the previous ballot.',
    }),
    countRow({
      name: "S1's promise arrives just before the next attempt, and S2 promises the new ballot",
      calls: [overlapping(promise('S1', second)), startPrepare, promise('S2', third)],
      because: "S1's promise must not count for the new ballot, even if that ballot starts during an await.",
    }),
    countRow({
      name: "S1's old promise arrives while the next ballot is being written, and S2 promises the new ballot",
      calls: [overlapping(startPrepare), promise('S1', second), promise('S2', third)],
      because: "S1's promise must not count for the new ballot, even if it arrives during an await.",
    }),
    tagged(
      'in-phase-2',
      countRow({
        name: 'a third promise arrives after two of three acceptors have promised',
        calls: ['S1', 'S2', 'S3'].map((from) => promise(from, second)),
        because:
          'Phase 2 must start at the second promise, and only then. Starting it twice could give the ballot two values.',
      }),
    ),
    ...['S1', 'S2'].map((from) =>
      tagged(
        'in-phase-2',
        countRow({
          name: `a duplicate promise from ${from} arrives after a majority has promised`,
          calls: ['S1', 'S2', from].map((id) => promise(id, second)),
          because: 'Phase 2 must start when a majority has promised. A later duplicate must not start it.',
        }),
      ),
    ),
    ...reportedValueRows,
    ...[['S1', 'S2'], threeAcceptors].map((senders): ProposerRow => ({
      ...atC1,
      name: `the promises of ${senders.length} of 3 acceptors arrive at once`,
      tags: senders.length > 2 ? ['in-phase-2'] : [],
      state: { proposal },
      calls: [
        startFirst,
        ...senders.map((from) => (from === senders.at(-1) ? promise(from, b1) : overlapping(promise(from, b1)))),
      ],
      check: (outcomes) => {
        const starts = outcomes
          .flatMap(({ effects }) => effects)
          .filter((effect) => effect.kind === 'answer' && Array.isArray(effect.reply));
        return starts.length > 1
          ? plainProblem(
              `it started phase 2 of ${ballotText(b1)} ${starts.length} times; expected once`,
              wrong.result(),
            )
          : undefined;
      },
      because: 'Only one call may return the promises, even if another promise arrives during an await.',
    })),
  ];
  await table({ rule: paxosRules.majorityPromised, rows });
  await table({
    rule: paxosRules.majorityPromised,
    rows: [
      countRow({
        name: 'the only acceptor promises',
        servers: ['S1'],
        calls: [promise('S1', second)],
        quorum: ['S1'],
        because: 'One out of one is a majority, so the first promise of a ballot can also be the last.',
      }),
    ],
  });
});

// Retrying.

test('retries with a higher ballot than the nack reports', async () => {
  const [startFirst, b1] = await attemptAfter();
  const b2 = await makeBallot(b1, 'C2');
  const b4 = await makeBallot(await makeBallot(b2, 'C2'), 'C2');
  const [startAgain, b5] = await attemptAfter(startFirst, nack('prepare', b1, b4));
  const row = (name: string, calls: readonly Call[], above: Ballot, because: string): ProposerRow => ({
    ...atC1,
    name,
    state: { proposal },
    calls: [startFirst, ...calls, startPrepare],
    check: (outcomes) => checkBallotAbove(outcomes, above),
    because,
    explains: ['ballot-not-higher'],
  });
  await table({
    rule: paxosRules.higherBallot,
    rows: [
      row(
        'a prepare was rejected',
        [nack('prepare', b1, b4)],
        b4,
        'The next ballot must be higher than the promised ballot in the nack.',
      ),
      row(
        'an accept request was rejected',
        [promise('S1', b1), promise('S2', b1), nack('accept', b1, b4)],
        b4,
        'The next ballot must be higher than the promised ballot in the nack.',
      ),
      row(
        'two nacks arrive, and the first reports the higher ballot',
        [nack('prepare', b1, b4), nack('prepare', b1, b2)],
        b4,
        'The next ballot must be higher than the promised ballots in both nacks.',
      ),
      row(
        'a late nack arrives after the proposer has started a higher ballot',
        [nack('prepare', b1, b4), startAgain, nack('prepare', b1, b2)],
        b5,
        'A late nack must not lower the next ballot: a proposer never reuses a ballot.',
      ),
    ],
  });
  await table({
    rule: paxosRules.majorityPromised,
    rows: [
      tagged(
        'in-phase-2',
        countRowAfter([startFirst], {
          name: 'a majority promises, an acceptor sends a nack, and then two more promises arrive',
          calls: [promise('S1', b1), promise('S2', b1), nack('accept', b1, b2), promise('S1', b1), promise('S3', b1)],
          because:
            'Phase 2 starts only once per ballot, even after a nack. Starting it again could give the ballot two values.',
        }),
      ),
    ],
  });
  await sample(proposerTarget, 8);
});
