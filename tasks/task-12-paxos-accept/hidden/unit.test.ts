import {
  attributeToCall,
  ballotText,
  canonicalText,
  crash,
  differingFieldPath,
  isEqual,
  paxosRules,
  persistsBeforeReply,
  plainProblem,
  restart,
  sample,
  simulateAll,
  slowDisk,
  table,
  tagged,
  test,
  wait,
  wrong,
  type Call,
  type Row,
  type Scenario,
  type ScriptStep,
  type WrongFact,
} from '#harness/suite';
import type { Accept, AcceptorState, Ballot, NodeId, Plain, ProposerState } from '#tasks/task-12-paxos-accept';
import { accept, acceptsSentBy, toPromises, wrongAccept, type Outcome, type ReportedVote } from './calls.ts';
import { acceptorTarget, ballotFormats, valueChoiceTarget } from './fuzz.ts';

type ProposerRow = Row<ProposerState>;
type AcceptorRow = Row<AcceptorState>;

/** A ballot in the format of task 11's reference, which also provides `ctx.compare` in these tests. */
const ballot = (round: number, id: NodeId = 'C1'): Ballot => ({ round, id });

const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
const fiveAcceptors: readonly NodeId[] = [...threeAcceptors, 'S4', 'S5'];
const atC1 = { self: 'C1', servers: threeAcceptors };

// Choosing the value to propose.

function choiceRow(
  name: string,
  reported: readonly ReportedVote[],
  value: Plain,
  because: string,
  ownValue: Plain = 'own',
): ProposerRow {
  return {
    ...atC1,
    // With only three acceptors, two votes in one ballot would already have chosen its value.
    servers: reported.length > 2 ? fiveAcceptors : threeAcceptors,
    name,
    state: { proposal: { v: ownValue }, ballot: ballot(20) },
    calls: [{ call: 'chooseValue', with: toPromises(reported) }],
    returns: value,
    // `returns: {}` matches any object, which is enough here: the competing values are strings.
    ...(canonicalText(value) === '{}' && { check: () => undefined }),
    because,
  };
}

const [ballot1, ballot2, ballot3] = [ballot(1), ballot(2), ballot(3)];

const edgeCaseValues: readonly Plain[] = [0, '', false, null, [], {}];
const tagsOf = (value: Plain): readonly string[] => (value ? [] : ['falsy-value']);

const edgeValueRows = edgeCaseValues.flatMap((v) =>
  [
    choiceRow(
      `${canonicalText(v)} was accepted`,
      [{}, { n: ballot1, v }],
      v,
      'If acceptedN is not null, a value was accepted, even if that value is null or falsy.',
    ),
    choiceRow(
      `${canonicalText(v)} was accepted under the highest ballot`,
      [
        { n: ballot1, v: 'a' },
        { n: ballot2, v },
      ],
      v,
      'Use the value with the highest ballot, even if that value is falsy or empty.',
    ),
    choiceRow(
      `${canonicalText(v)} was accepted under a lower ballot`,
      [
        { n: ballot1, v },
        { n: ballot2, v: 'b' },
      ],
      'b',
      "Use the value with the highest ballot. The values of lower ballots don't matter.",
    ),
    choiceRow(
      `the proposer's own value is ${canonicalText(v)}, and nothing was accepted`,
      [{}, {}],
      v,
      'Nothing was accepted, so the proposer uses its own value, even if that value is falsy or empty.',
      v,
    ),
  ].map((row) => tagged(tagsOf(v), row)),
);

test('picks the value of the highest ballot reported in the promises', async () => {
  await table({
    rule: paxosRules.choice,
    rows: [
      choiceRow(
        'no promise reports an accepted value',
        [{}, {}, {}],
        'own',
        'No promise reports an accepted value, so the proposer uses its own.',
      ),
      tagged(
        'one-accepted-value',
        choiceRow(
          'one promise reports an accepted value',
          [{}, { n: ballot1, v: 'a' }, {}],
          'a',
          'The proposer must use the reported value. It may already be chosen, because other acceptors may have accepted it too.',
        ),
      ),
      choiceRow(
        'the last promise reports the highest ballot',
        [{ n: ballot1, v: 'a' }, {}, { n: ballot2, v: 'b' }],
        'b',
        'Use the value with the highest ballot. If "a" had been chosen, the leader of ballot 2 would have proposed "a" too.',
      ),
      choiceRow(
        'the first promise reports the highest ballot',
        [{ n: ballot2, v: 'b' }, { n: ballot1, v: 'a' }, {}],
        'b',
        "The order of the promises doesn't matter.",
      ),
      choiceRow(
        'the middle promise reports the highest ballot',
        [
          { n: ballot1, v: 'a' },
          { n: ballot3, v: 'c' },
          { n: ballot2, v: 'b' },
        ],
        'c',
        'Use the value with the highest ballot.',
      ),
      choiceRow(
        'more promises report the lower ballot than the higher one',
        [
          { n: ballot1, v: 'a' },
          { n: ballot1, v: 'a' },
          { n: ballot2, v: 'b' },
        ],
        'b',
        'Use the value with the highest ballot, not the value that the most acceptors report.',
      ),
      choiceRow(
        'two promises report different values, and the others report none',
        [{}, { n: ballot2, v: 'b' }, {}, { n: ballot1, v: 'a' }, {}],
        'b',
        'Use the value with the highest ballot, and ignore promises that report no accepted value.',
      ),
      choiceRow(
        'two ballots have the same round, and the higher one is reported first',
        [
          { n: ballot(4, 'C2'), v: 'b' },
          { n: ballot(4, 'C1'), v: 'a' },
        ],
        'b',
        'Ballots with the same round are ordered by proposer name. Use ctx.compare.',
      ),
      choiceRow(
        'two ballots have the same round, and the higher one is reported last',
        [
          { n: ballot(4, 'C1'), v: 'a' },
          { n: ballot(4, 'C2'), v: 'b' },
        ],
        'b',
        'Ballots with the same round are ordered by proposer name. Use ctx.compare.',
      ),
      choiceRow(
        'the promises report round 9 and then round 10',
        [
          { n: ballot(9), v: 'a' },
          { n: ballot(10), v: 'b' },
        ],
        'b',
        'Compare rounds as numbers: 10 is higher than 9.',
      ),
      choiceRow(
        'the promises report round 10 and then round 9',
        [
          { n: ballot(10), v: 'b' },
          { n: ballot(9), v: 'a' },
        ],
        'b',
        'Compare rounds as numbers: 10 is higher than 9.',
      ),
      choiceRow(
        "a promise reports the proposer's own value, but under a lower ballot",
        [
          { n: ballot1, v: 'own' },
          { n: ballot2, v: 'b' },
        ],
        'b',
        "Use the value with the highest ballot, even if a lower ballot has the proposer's own value.",
      ),
    ],
  });
  await table({ rule: paxosRules.choice, rows: edgeValueRows });
  await sample(valueChoiceTarget(ballotFormats), 60);
});

// Sending accept requests.

/**
 * Builds a row that checks the accept requests of `startAccept`. `reported` must not prove that a value is already
 * chosen.
 */
function proposalRow(
  name: string,
  reported: readonly ReportedVote[],
  value: Plain,
  because: string,
  { servers = threeAcceptors, lastBallot = ballot(7) } = {},
): ProposerRow {
  const n = ballot(7, 'C1');
  return {
    ...atC1,
    servers,
    name,
    state: { proposal: { v: 'own' }, ballot: n, lastBallot },
    calls: [{ call: 'startAccept', with: toPromises(reported), mayWait: true }],
    leaves: { chosen: null },
    reasons: { chosen: 'A value is chosen only when a majority has accepted it, not when it is proposed.' },
    check: (outcomes) => {
      const proposals = acceptsSentBy(outcomes.at(-1) as Outcome);
      const recipients = new Set(proposals.map(({ to }) => to));
      if (2 * recipients.size <= servers.length)
        return plainProblem(
          `it sent an accept request to ${[...recipients].join(' and ') || 'no acceptor'}; expected at least a majority`,
          wrong.missing('send', { type: 'accept' }),
        );
      const incorrect = proposals.find(
        (request) => canonicalText([request.n, request.v]) !== canonicalText([n, value]),
      );
      return (
        incorrect && {
          kind: 'wrong-proposal',
          message: `it has asked ${incorrect.to} to accept ${canonicalText(incorrect.v)} under ballot ${ballotText(incorrect.n)}; expected ${canonicalText(value)} under ballot ${ballotText(n)}`,
          details: { value: incorrect.v },
          wrong: wrongAccept(incorrect, isEqual(incorrect.n, n) ? 'v' : 'n'),
        }
      );
    },
    because,
  };
}

test('sends the same accept request to at least a majority', () =>
  table({
    rule: paxosRules.oneProposal,
    rows: [
      proposalRow(
        'no promise reports an accepted value',
        [{}, {}],
        'own',
        'The proposer asks at least a majority to accept its own value, under the current ballot.',
      ),
      tagged(
        'one-accepted-value',
        proposalRow(
          'one promise reports an accepted value',
          [{ n: ballot1, v: 'a' }, {}],
          'a',
          'The proposer asks at least a majority to accept the reported value. It uses its current ballot, not ' +
            'the reported ballot.',
        ),
      ),
      tagged(
        'reported-under-two-ballots',
        proposalRow(
          'both promises report "a", but under different ballots',
          [
            { n: ballot1, v: 'a' },
            { n: ballot2, v: 'a' },
          ],
          'a',
          'Neither ballot is known to have a majority, so "a" is not necessarily chosen. The proposer must ' +
            'propose it again.',
        ),
      ),
      tagged(
        'falsy-value',
        proposalRow(
          'null was accepted',
          [{ n: ballot1, v: null }, {}],
          null,
          'null is a valid value, so the proposer asks at least a majority to accept it.',
        ),
      ),
      proposalRow(
        'four of six acceptors have promised, and they report three values',
        [{ n: ballot1, v: 'a' }, { n: ballot3, v: 'c' }, { n: ballot2, v: 'b' }, {}],
        'c',
        'The proposer asks more than half of the acceptors to accept the value of the highest reported ballot.',
        { servers: [...fiveAcceptors, 'S6'] },
      ),
      proposalRow(
        'the proposer has seen a ballot above its own',
        [{}, {}],
        'own',
        'The promises are for state.ballot, so the accept requests must carry that ballot.',
        { lastBallot: ballot(8, 'C2') },
      ),
      {
        ...atC1,
        name: 'the next ballot starts right after startAccept is called',
        state: { proposal: { v: 'own' }, ballot: ballot1, lastBallot: ballot1 },
        calls: [
          { call: 'startAccept', with: toPromises([{}, {}]), mayWait: true, defersWrites: true, timers: 0 },
          {
            call: 'chooseValue',
            with: toPromises([{}, {}]),
            sets: { ballot: ballot2, lastBallot: ballot2 },
            mayWait: true,
            thenMs: 1500,
          },
        ],
        check: (outcomes) => {
          const incorrect = outcomes
            .flatMap(acceptsSentBy)
            .find(({ n }) => canonicalText(n) !== canonicalText(ballot1));
          return (
            incorrect &&
            plainProblem(
              `it sent an accept request for ballot ${ballotText(incorrect.n)}, which no acceptor has promised`,
              wrongAccept(incorrect, 'n'),
            )
          );
        },
        because: 'A value is safe only for the ballot of its promises. state.ballot may change during an await.',
      },
    ],
  }));

// The acceptor.

interface AcceptorExample {
  readonly name: string;
  readonly state: Partial<AcceptorState>;
  readonly before?: readonly Call[];
  readonly n: Ballot;
  readonly v?: Plain;
  readonly because: string;
}

const acceptanceRow = ({ before = [], n, v = 'a', ...row }: AcceptorExample): AcceptorRow => ({
  ...row,
  calls: [...before, accept(n, v)],
  returns: { type: 'accepted', n, v },
  leaves: { acceptedN: n, acceptedV: v },
  reasons: {
    n: 'The reply repeats the accepted ballot, because the proposer counts votes per ballot.',
    v: 'The reply repeats the accepted value.',
    state:
      'An acceptor records the ballot and the value that it accepts, because every later promise has to report them.',
  },
});

/** Builds a row that requires either no reply or a nack with the correct ballots. */
function rejectionRow(
  { before = [], n, v = 'a', ...row }: AcceptorExample,
  expectedState: Partial<AcceptorState>,
): AcceptorRow {
  return {
    ...row,
    calls: [...before, accept(n, v)],
    leaves: expectedState,
    reasons: { n: 'A nack repeats the rejected ballot, so that the proposer can tell which attempt it belongs to.' },
    check: (outcomes) => {
      const result = outcomes.at(-1)?.result as
        | { readonly type?: unknown; readonly n?: unknown; readonly promised?: unknown }
        | null
        | undefined;
      if (result === undefined) return undefined;
      if (result?.type !== 'nack')
        return plainProblem(
          `it replied to accept(${ballotText(n)}, ${canonicalText(v)}) with ${canonicalText(result)}; expected a nack or no reply`,
          wrong.result('type'),
        );
      const isCorrect = canonicalText([result.n, result.promised]) === canonicalText([n, expectedState.promised]);
      return isCorrect
        ? undefined
        : plainProblem(
            `its nack has n ${ballotText(result.n)} and promised ${ballotText(result.promised)}; expected n ${ballotText(n)} and promised ${ballotText(expectedState.promised)}`,
            wrong.result(...differingFieldPath(result, { n, promised: expectedState.promised })),
          );
    },
  };
}

const acceptedState = (n: Ballot, v: Plain): Partial<AcceptorState> => ({ acceptedN: n, acceptedV: v });

test('accepts a ballot unless it has promised a higher one', () =>
  table({
    rule: paxosRules.acceptance,
    rows: [
      tagged(
        'equal-promise',
        acceptanceRow({
          name: 'the acceptor has promised exactly this ballot',
          state: { promised: ballot2 },
          n: ballot2,
          because:
            'A promise forbids only lower ballots, so the acceptor accepts the promised ballot itself. It records the ballot and the value, and replies with both.',
        }),
      ),
      acceptanceRow({
        name: 'the acceptor has made no promise and never saw the prepare',
        state: {},
        n: ballot2,
        because: 'An acceptor accepts a ballot even without a prepare for it, unless it has promised a higher one.',
      }),
      tagged(
        'lower-promise',
        acceptanceRow({
          name: 'the acceptor has promised a lower ballot',
          state: { promised: ballot1 },
          n: ballot2,
          because: 'The acceptor promised to reject only ballots below 1, so it accepts ballot 2.',
        }),
      ),
      acceptanceRow({
        name: 'the acceptor has promised round 9 and gets an accept request for round 10',
        state: { promised: ballot(9) },
        n: ballot(10),
        because: 'Compare rounds as numbers: 10 is higher than 9.',
      }),
      acceptanceRow({
        name: 'the acceptor has accepted a different value under a lower ballot',
        state: { promised: ballot2, ...acceptedState(ballot1, 'a') },
        n: ballot2,
        v: 'b',
        because: 'A higher ballot replaces a lower one.',
      }),
      ...edgeCaseValues.map((v) =>
        acceptanceRow({
          name: `the value is ${canonicalText(v)}`,
          state: { promised: ballot2 },
          n: ballot2,
          v,
          because: 'An acceptor accepts this value like any other.',
        }),
      ),
      tagged(
        'same-value-again',
        acceptanceRow({
          name: 'the acceptor has accepted the same value under a lower ballot',
          state: { promised: ballot2, ...acceptedState(ballot1, 'a') },
          n: ballot2,
          because: 'Accepting the same value under a higher ballot updates acceptedN: "a" now has ballot 2.',
        }),
      ),
      {
        name: 'the same accept request arrives twice',
        state: { promised: ballot2 },
        calls: [accept(ballot2, 'b'), accept(ballot2, 'b')],
        leaves: { promised: ballot2, ...acceptedState(ballot2, 'b') },
        // No reply is needed: either the first reply arrives or the proposer retries.
        check: (outcomes) =>
          (outcomes.at(-1)?.result as { readonly type?: unknown } | undefined)?.type === 'nack'
            ? plainProblem(
                'it replied to the duplicate request with a nack; expected accepted or no reply',
                wrong.result('type'),
              )
            : undefined,
        because: 'The network may duplicate a message. A duplicate changes nothing, and must not be rejected.',
      },
      rejectionRow(
        {
          name: 'the acceptor has promised a higher ballot',
          state: { promised: ballot2 },
          n: ballot1,
          because:
            'An acceptor must reject a ballot lower than the one it has promised. A nack carries the rejected ballot and the promised one.',
        },
        { promised: ballot2, acceptedN: null },
      ),
      rejectionRow(
        {
          name: 'the acceptor has promised a higher ballot in the same round',
          state: { promised: ballot(2, 'C2') },
          n: ballot2,
          because: 'Ballots with the same round are ordered by proposer name.',
        },
        { promised: ballot(2, 'C2'), acceptedN: null },
      ),
      rejectionRow(
        {
          name: 'the acceptor has accepted a value and then promised a higher ballot',
          state: { promised: ballot3, ...acceptedState(ballot1, 'a') },
          n: ballot2,
          v: 'b',
          because: 'An acceptor must reject a ballot lower than the one it has promised.',
        },
        { promised: ballot3, ...acceptedState(ballot1, 'a') },
      ),
      tagged(
        'same-value-again',
        rejectionRow(
          {
            name: 'the acceptor has accepted the same value before, but has since promised a higher ballot',
            state: { promised: ballot3, ...acceptedState(ballot1, 'a') },
            n: ballot2,
            because: 'The acceptor has promised ballot 3, so it must reject lower ballots, even for the same value.',
          },
          { promised: ballot3, ...acceptedState(ballot1, 'a') },
        ),
      ),
      rejectionRow(
        {
          name: 'the acceptor has promised round 10 and gets an accept request for round 9',
          state: { promised: ballot(10) },
          n: ballot(9),
          because: 'Compare rounds as numbers: 9 is lower than 10.',
        },
        { promised: ballot(10), acceptedN: null },
      ),
    ],
  }));

const prepare = (n: Ballot): Call => ({ call: 'parts.prepare.onPrepare', with: { type: 'prepare', n } });

test('updates its promised ballot when it accepts a higher ballot', () =>
  table<AcceptorState>({
    rule: paxosRules.acceptPromises,
    rows: [
      {
        name: 'an acceptor with no promise gets an accept request for ballot 2',
        tags: ['accept-raises-promise'],
        state: {},
        calls: [accept(ballot2)],
        leaves: { promised: ballot2 },
        because: 'The acceptor must accept ballot 2. That also promises ballot 2, so it must update state.promised.',
      },
      {
        name: 'an acceptor that promised ballot 1 gets an accept request for ballot 2',
        tags: ['accept-raises-promise'],
        state: { promised: ballot1 },
        calls: [accept(ballot2)],
        leaves: { promised: ballot2 },
        because: 'The acceptor must accept ballot 2. That also promises ballot 2, so it must update state.promised.',
      },
      rejectionRow(
        {
          name: 'accept requests arrive for ballot 2, and then for ballot 1',
          state: {},
          before: [accept(ballot2, 'b')],
          n: ballot1,
          because:
            'The acceptor must accept ballot 2 and then reject ballot 1. Otherwise the next proposer would get the wrong value.',
        },
        { promised: ballot2, ...acceptedState(ballot2, 'b') },
      ),
      rejectionRow(
        {
          name: 'the acceptor has promised ballot 1, and gets accept requests for ballot 2 and then for ballot 1',
          state: { promised: ballot1 },
          before: [accept(ballot2, 'b')],
          n: ballot1,
          because: 'The acceptor must accept ballot 2, and must then reject ballot 1.',
        },
        { promised: ballot2, ...acceptedState(ballot2, 'b') },
      ),
      {
        name: 'an accept request for ballot 2 arrives, and then a prepare for ballot 1',
        state: {},
        calls: [accept(ballot2, 'b'), prepare(ballot1)],
        leaves: { promised: ballot2 },
        check: (outcomes) =>
          (outcomes.at(-1)?.result as { readonly type?: unknown } | undefined)?.type === 'promise'
            ? plainProblem(
                'it replied to the prepare for ballot 1 with a promise; expected a nack or no reply',
                wrong.result('type'),
              )
            : undefined,
        because:
          'The acceptor must accept ballot 2. That also promises ballot 2, so it must reject a prepare for ballot 1.',
      },
    ],
  }));

const persistenceRow = (name: string, state: Partial<AcceptorState>, n: Ballot): AcceptorRow => ({
  ...acceptanceRow({
    name,
    state,
    n,
    because: 'Persist an accepted value before replying. Otherwise a crash could lose a chosen value.',
  }),
  check: (outcomes) => {
    const problem = persistsBeforeReply(outcomes);
    return problem && { ...problem, wrong: wrong.disk('acceptedN') };
  },
  explains: ['reply-before-write'],
});

const deliver = (message: Accept | { readonly type: 'prepare'; readonly n: Ballot }): readonly ScriptStep[] => [
  { do: 'inject', from: 'C1', to: 'S1', message },
  wait(30),
];

/** Builds a run in which S1's replies are lost, so that it needs only `onAccept`. */
const acceptorScenario = (name: string, script: readonly ScriptStep[]): Scenario => ({
  name,
  servers: 3,
  clients: 1,
  script: [{ do: 'cut', links: [['S1', 'C1']] }, ...script, wait(1000)],
});

const acceptorScenarios = [
  acceptorScenario('S1 gets an accept request for ballot 2, crashes, and then gets one for ballot 1', [
    ...deliver({ type: 'accept', n: ballot2, v: 'b' }),
    crash('S1'),
    restart('S1'),
    ...deliver({ type: 'accept', n: ballot1, v: 'a' }),
  ]),
  acceptorScenario('S1 has a slow disk; it gets accept requests for ballots 1 and 2, and a prepare for ballot 3', [
    slowDisk('S1', 100),
    ...deliver({ type: 'accept', n: ballot1, v: 'a' }),
    ...deliver({ type: 'accept', n: ballot2, v: 'b' }),
    ...deliver({ type: 'prepare', n: ballot3 }),
  ]),
];

test('persists an accepted value before replying', async () => {
  await table({
    rule: paxosRules.stableStorage,
    rows: [
      persistenceRow('the acceptor has promised exactly this ballot', { promised: ballot2 }, ballot2),
      persistenceRow('the acceptor has made no promise', {}, ballot2),
      persistenceRow(
        'the acceptor has already accepted a lower ballot',
        { promised: ballot1, ...acceptedState(ballot1, 'b') },
        ballot2,
      ),
      tagged(
        'same-value-again',
        persistenceRow(
          'the acceptor has accepted the same value under a lower ballot',
          { promised: ballot2, ...acceptedState(ballot1, 'a') },
          ballot2,
        ),
      ),
    ],
  });
  await simulateAll({ scenarios: acceptorScenarios, checkers: ['PAXOS-DUR', 'PROMISE-MONO'], seeds: 1 });
  await sample(acceptorTarget(ballotFormats), 40);
});

// Learning.

type Vote = readonly [from: NodeId, n: Ballot, v: Plain];

interface LearningExample {
  readonly name: string;
  readonly servers?: readonly NodeId[];
  readonly votes: readonly Vote[];
  /** Each vote arrives while the call for the previous vote awaits. */
  readonly areOverlapping?: true;
  /** Null if no value may be learned. */
  readonly chosen: { readonly v: Plain } | null;
  readonly because: string;
}

/**
 * Returns a `startAccept` call for each ballot, because a solution may initialise its vote count there. The last vote's
 * ballot comes last, so it is the current ballot.
 */
function startAcceptCalls(votes: readonly Vote[], servers: readonly NodeId[]): readonly Call[] {
  const lastVotePerBallot = votes.filter(
    ([, n], i) => !votes.slice(i + 1).some(([, later]) => canonicalText(later) === canonicalText(n)),
  );
  return lastVotePerBallot.map(([, n, v], i) => ({
    call: 'startAccept',
    sets: { ballot: n, lastBallot: n },
    with: toPromises(servers.map((from) => (from === 'S1' ? { n: ballot(0, `C${i + 2}`), v } : {}))),
    mayWait: true,
  }));
}

function votesRow({
  name,
  servers = threeAcceptors,
  votes,
  areOverlapping,
  chosen,
  because,
}: LearningExample): ProposerRow {
  return {
    name,
    self: 'C1',
    servers,
    state: { proposal: { v: 'own' } },
    calls: [
      ...startAcceptCalls(votes, servers),
      ...votes.map(([from, n, v], i): Call => ({
        call: 'onAccepted',
        with: { from, n, v },
        mayWait: true,
        ...(areOverlapping && i < votes.length - 1 && { defersWrites: true, timers: 0 }),
      })),
    ],
    leaves: { chosen },
    ...(chosen !== null && {
      reasons: { decide: 'The proposer calls ctx.decide with the value exactly once, when it sets state.chosen.' },
    }),
    check: (outcomes) => {
      const decided = outcomes.flatMap(({ effects }) =>
        effects.flatMap((effect) => (effect.kind === 'decide' ? [effect.value] : [])),
      );
      const callIndexes = outcomes.flatMap(({ effects }, i) =>
        effects.filter(({ kind }) => kind === 'decide').map(() => i),
      );
      const wrongDecision = (index: number, field?: string): WrongFact =>
        attributeToCall(callIndexes[index] ?? -1, wrong.action('decide', decided[index], field));
      if (chosen === null)
        return decided.length === 0
          ? undefined
          : plainProblem(
              `it has reported ${canonicalText(decided[0])} as chosen without enough votes`,
              wrongDecision(0),
            );
      if (decided.length === 0)
        return plainProblem(`it did not report ${canonicalText(chosen.v)} as chosen`, wrong.missing('decide'));
      if (decided.length > 1)
        return plainProblem(`it called ctx.decide ${decided.length} times; expected one call`, wrongDecision(1));
      const incorrect = decided.find((v) => canonicalText(v) !== canonicalText(chosen.v));
      return incorrect === undefined
        ? undefined
        : plainProblem(
            `it has reported ${canonicalText(incorrect)} as chosen; expected ${canonicalText(chosen.v)}`,
            wrongDecision(0, 'value'),
          );
    },
    because,
  };
}

/** The full rule would give away step 5. */
const majorityRule = {
  ...paxosRules.learning,
  name: 'A proposer announces a value once, and only with votes from a majority',
};

test('announces any value once, when a majority has voted for it', () => {
  const rows: ProposerRow[] = [
    votesRow({
      name: 'one of three acceptors accepts',
      votes: [['S1', ballot1, 'v']],
      chosen: null,
      because: 'One out of three is not a majority.',
    }),
    votesRow({
      name: 'two of three acceptors accept',
      votes: [
        ['S1', ballot1, 'v'],
        ['S3', ballot1, 'v'],
      ],
      chosen: { v: 'v' },
      because: 'Two out of three is a majority, so the proposer sets state.chosen and calls ctx.decide once.',
    }),
    tagged(
      'too-few-acceptors',
      votesRow({
        name: 'one of three acceptors accepts, and its reply is duplicated',
        votes: [
          ['S1', ballot1, 'v'],
          ['S1', ballot1, 'v'],
        ],
        chosen: null,
        because: 'A duplicate message counts once, so only one acceptor has accepted.',
      }),
    ),
    tagged(
      'too-few-acceptors',
      votesRow({
        name: 'two of four acceptors accept',
        servers: [...threeAcceptors, 'S4'],
        votes: [
          ['S1', ballot1, 'v'],
          ['S2', ballot1, 'v'],
        ],
        chosen: null,
        because: 'Two out of four is not a majority.',
      }),
    ),
    tagged(
      'too-few-acceptors',
      votesRow({
        name: 'two of five acceptors accept, and one reply is duplicated',
        servers: fiveAcceptors,
        votes: [
          ['S1', ballot1, 'v'],
          ['S2', ballot1, 'v'],
          ['S1', ballot1, 'v'],
        ],
        chosen: null,
        because: 'A majority of five requires three different acceptors.',
      }),
    ),
    ...[9, 19].flatMap((count) => {
      const servers = Array.from({ length: count }, (_, i) => `S${i + 1}`);
      const majority = Math.ceil(count / 2);
      const votes = servers.map((from): Vote => [from, ballot1, 'v']);
      return [
        votesRow({
          name: `${majority - 1} of ${count} acceptors accept`,
          servers,
          votes: votes.slice(0, majority - 1),
          chosen: null,
          because: `${majority - 1} out of ${count} is not a majority.`,
        }),
        votesRow({
          name: `${majority} of ${count} acceptors accept`,
          servers,
          votes: votes.slice(0, majority),
          chosen: { v: 'v' },
          because: `${majority} out of ${count} is a majority.`,
        }),
      ];
    }),
    votesRow({
      name: 'three of five acceptors accept',
      servers: fiveAcceptors,
      votes: [
        ['S5', ballot1, 'v'],
        ['S2', ballot1, 'v'],
        ['S1', ballot1, 'v'],
      ],
      chosen: { v: 'v' },
      because: 'Three out of five is a majority.',
    }),
    votesRow({
      name: 'one acceptor accepts under two ballots',
      votes: [
        ['S1', ballot1, 'v'],
        ['S1', ballot3, 'v'],
      ],
      chosen: null,
      because: 'All these votes come from one acceptor, which is not a majority.',
    }),
    votesRow({
      name: 'one acceptor accepts ballot 1, and then two accept ballot 2',
      votes: [
        ['S1', ballot1, 'v'],
        ['S2', ballot2, 'w'],
        ['S3', ballot2, 'w'],
      ],
      chosen: { v: 'w' },
      because: 'A majority has accepted "w".',
    }),
    votesRow({
      name: 'one acceptor accepts round 9, and then two accept round 10',
      votes: [
        ['S1', ballot(9), 'v'],
        ['S1', ballot(10), 'w'],
        ['S3', ballot(10), 'w'],
      ],
      chosen: { v: 'w' },
      because: 'A majority has accepted "w". S1\'s new vote counts, although it has voted before.',
    }),
    votesRow({
      name: 'a third vote arrives after the value is chosen',
      votes: [
        ['S1', ballot1, 'v'],
        ['S3', ballot1, 'v'],
        ['S2', ballot1, 'v'],
      ],
      chosen: { v: 'v' },
      because: 'The proposer announces the value once, and later votes change nothing.',
    }),
    votesRow({
      name: 'a duplicate vote arrives after the value is chosen',
      votes: ['S1', 'S2', 'S2'].map((from) => [from, ballot1, 'v']),
      chosen: { v: 'v' },
      because: 'The proposer announces the value once, and later votes change nothing.',
    }),
    ...[
      ['v', 'w'],
      [{ k: 1 }, { k: 2 }],
      [1, '1'],
    ]
      .map(([first, second]) =>
        votesRow({
          name: `S1 accepts ${canonicalText(first)}, and S2 accepts ${canonicalText(second)}`,
          votes: [
            ['S1', ballot1, first],
            ['S2', ballot2, second],
          ],
          chosen: null,
          because: "Votes for different values don't add up.",
        }),
      )
      .map((row) => tagged('different-values', row)),
    ...edgeCaseValues.flatMap((v) =>
      [2, 3].map((count): ProposerRow => ({
        tags: tagsOf(v),
        ...votesRow({
          name: `${count} of 3 acceptors accept ${canonicalText(v)}`,
          votes: threeAcceptors.slice(0, count).map((from) => [from, ballot1, v]),
          chosen: { v },
          because: 'Any value must be announced exactly once, including null and other falsy values.',
        }),
      })),
    ),
    votesRow({
      name: 'the votes of all three acceptors arrive at once',
      // The second pass starts here. It reveals a value kept outside the state only if the first row has another.
      votes: threeAcceptors.map((from) => [from, ballot1, 'w']),
      areOverlapping: true,
      chosen: { v: 'w' },
      because: 'The value must be announced exactly once, even if another vote arrives during an await.',
    }),
    votesRow({
      name: 'the only acceptor accepts',
      servers: ['S1'],
      votes: [['S1', ballot1, 'v']],
      chosen: { v: 'v' },
      because: 'One out of one is a majority, so the first vote for a value can also be the last.',
    }),
  ];
  return table({ rule: majorityRule, rows });
});

test('learns a value when a majority accepts it under one ballot', () =>
  table({
    rule: paxosRules.learning,
    rows: [
      tagged(
        'votes-across-ballots',
        votesRow({
          name: 'two acceptors accept the same value under different ballots',
          votes: [
            ['S2', ballot3, 'v'],
            ['S1', ballot1, 'v'],
          ],
          chosen: null,
          because: 'A value is chosen when a majority has accepted it under one ballot.',
        }),
      ),
      tagged(
        'votes-across-ballots',
        votesRow({
          name: 'S1 accepts "v" under ballot 1, S2 accepts "v" under ballot 3, and S3 accepts "w" under ballot 2',
          votes: [
            ['S1', ballot1, 'v'],
            ['S2', ballot3, 'v'],
            ['S3', ballot2, 'w'],
          ],
          chosen: null,
          because:
            'No ballot has a majority. If S1 and S3 promise ballot 4, its proposer must use "w". So "w" may ' +
            'still be chosen.',
        }),
      ),
      tagged(
        'votes-across-ballots',
        votesRow({
          name: 'two acceptors accept different ballots of the same round',
          votes: [
            ['S1', ballot(2, 'C1'), 'v'],
            ['S2', ballot(2, 'C2'), 'v'],
          ],
          chosen: null,
          because: 'Votes for different ballots must be counted separately.',
        }),
      ),
      votesRow({
        name: 'a late vote for ballot 1 arrives between two votes for ballot 3',
        votes: [
          ['S1', ballot3, 'v'],
          ['S1', ballot1, 'v'],
          ['S2', ballot3, 'v'],
        ],
        chosen: { v: 'v' },
        because: "S1's vote for ballot 3 still counts when its other votes arrive later.",
      }),
      votesRow({
        name: 'a vote for ballot 2 arrives between two votes for ballot 1',
        votes: [
          ['S1', ballot1, 'v'],
          ['S3', ballot2, 'w'],
          ['S2', ballot1, 'v'],
        ],
        chosen: { v: 'v' },
        because: 'A majority has accepted ballot 1. The value stays chosen, even after a vote for another ballot.',
      }),
      votesRow({
        name: 'three of five acceptors accept ballot 2, mixed with votes for ballots 1 and 3',
        servers: fiveAcceptors,
        votes: [
          ['S1', ballot2, 'v'],
          ['S5', ballot3, 'w'],
          ['S2', ballot2, 'v'],
          ['S4', ballot1, 'u'],
          ['S3', ballot2, 'v'],
        ],
        chosen: { v: 'v' },
        because: 'A majority has accepted ballot 2. The value stays chosen, even after votes for other ballots.',
      }),
    ],
  }));
