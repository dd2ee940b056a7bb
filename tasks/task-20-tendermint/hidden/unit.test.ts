import {
  attributeToCall,
  canonicalText,
  differingFieldPath,
  isEqual,
  isSignedBy,
  plainProblem,
  results,
  simulate,
  table,
  tagged,
  tendermintRules,
  test,
  votesOn,
  wrong,
  type CallOutcome,
  type CheckResult,
  type Problem,
  type Row,
  type WrongFact,
} from '#harness/suite';
import type { NodeId, Plain, Signed, TendermintMessage, ValidatorState } from '#tasks/task-20-tendermint';
import { prevotesAfterDecision } from './late-events.ts';

type Outcome = CallOutcome<ValidatorState>;
type ValidatorRow = Row<ValidatorState>;
type Call = Row['calls'][number];

const validatorIds = (count: number): readonly NodeId[] => Array.from({ length: count }, (_, i) => `S${i + 1}`);

/**
 * The inputs of a row. By default, the validator under test is S4 in a cluster of four. At height 1, S1 proposes in
 * round 0, S2 in round 1 and S3 in round 2.
 */
interface TestCase {
  readonly name: string;
  readonly self?: NodeId;
  readonly servers?: readonly NodeId[];
  readonly state?: Partial<ValidatorState>;
  readonly calls: readonly (Call | readonly Call[])[];
  readonly because: string;
  readonly explains?: readonly string[];
}

function validatorRow(
  { self = 'S4', servers = validatorIds(4), state = {}, calls, ...row }: TestCase,
  check: NonNullable<ValidatorRow['check']>,
): ValidatorRow {
  return { ...row, self, servers, state, calls: [started, ...calls.flat()], check };
}

// Inputs to the validator.

const started: Call = { call: 'onStart' };
const proposed = (message: unknown): Call => ({ call: 'onProposal', with: message });
const prevoted = (message: unknown): Call => ({ call: 'onPrevote', with: message });
const precommitted = (message: unknown): Call => ({ call: 'onPrecommit', with: message });
const timedOut = (step: string, round: number, height = 1): Call => ({
  call: 'onTimeout',
  with: { step, height, round },
});

const proposers: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
const proposal = (value: Plain, round: number, validRound = -1): Call =>
  proposed(votesOn(value, round, { validRound }).proposal(proposers[round % 4] as NodeId));
const prevotes = (value: Plain, round: number, ...validators: readonly NodeId[]): readonly Call[] =>
  validators.map((id) => prevoted(votesOn(value, round).prevote(id)));
const precommits = (value: Plain, round: number, ...validators: readonly NodeId[]): readonly Call[] =>
  validators.map((id) => precommitted(votesOn(value, round).precommit(id)));

/** Leaves the writes of the calls unfinished until the next call has started. */
const withSlowWrite = (...calls: readonly Call[]): readonly Call[] =>
  calls.map((call) => ({ ...call, mayWait: true, defersWrites: true }));

const [idOfA, idOfB, idOfC] = ['A', 'B', 'C'].map((value) => votesOn(value, 0).id) as [string, string, string];

const valueOfS1 = 'block 1 of S1, round 0';

const twoHeights: Partial<ValidatorState> = {
  config: { powers: { S1: 1, S2: 1, S3: 1, S4: 1 }, lastHeight: 2, gossip: false },
};
const aAtHeight2 = votesOn('A', 0, { height: 2 });

/** Ends the round without a decision. */
const endRound = (round: number): readonly Call[] => [
  ...precommits(null, round, 'S1', 'S2', 'S3'),
  timedOut('precommit', round),
];
/** S4 times out twice, and so prevotes and precommits nil. The prevote timeout needs three prevotes to start. */
const timeOutVotes = (round: number): readonly Call[] => [
  timedOut('propose', round),
  ...prevotes(null, round, 'S2'),
  ...prevotes('C', round, 'S3'),
  timedOut('prevote', round),
];
/** Makes S4 lock `value` in `round`. */
const locks = (value: Plain, round: number): readonly Call[] => [
  proposal(value, round),
  ...prevotes(value, round, 'S1', 'S2'),
];
const lockedOnA: readonly Call[] = [...locks('A', 0), ...endRound(0)];

// Messages sent by the validator.

type MessageType = TendermintMessage['type'];

interface Sent {
  readonly to: NodeId;
  readonly message: Signed<TendermintMessage>;
}

const sentBy = (outcomes: readonly Outcome[], self: NodeId, type: MessageType, round: number): readonly Sent[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) => {
      const message = effect.kind === 'send' ? (effect.message as Signed<TendermintMessage>) : undefined;
      return message?.type === type && message.round === round && message.signer === self
        ? [effect as unknown as Sent]
        : [];
    }),
  );

const valueNames: Readonly<Record<string, string>> = {
  [idOfA]: 'A',
  [idOfB]: 'B',
  [idOfC]: 'C',
  [votesOn('', 0).id as string]: 'the empty string',
  [votesOn(valueOfS1, 0).id as string]: 'its own value',
};
const valueName = (id: string | null): string => (id === null ? 'nil' : (valueNames[id] ?? id));

/** Returns the distinct values that `self` voted for with this type and round. */
const votesIn = (outcomes: readonly Outcome[], self: NodeId, type: MessageType, round: number): readonly string[] => [
  ...new Set(
    sentBy(outcomes, self, type, round).map(({ message }) =>
      valueName((message as unknown as { readonly id: string | null }).id),
    ),
  ),
];

const describeVotes = (type: MessageType, votes: readonly string[], round: number): string =>
  votes.length === 0 ? `it sends no ${type} in round ${round}` : `it ${type}s ${votes.join(' and ')} in round ${round}`;

interface ExpectedVote {
  readonly type: 'prevote' | 'precommit';
  readonly round: number;
  /** The acceptable votes: a value such as `A`, `nil`, or `none` for no vote. */
  readonly allowed: readonly string[];
}

/** Finds the first vote that is not acceptable. Without any, the vote is missing. */
function findWrongVote({ type, round, allowed }: ExpectedVote, self: NodeId, outcomes: readonly Outcome[]): WrongFact {
  const sent = sentBy(outcomes, self, type, round);
  const nameOf = ({ message }: Sent): string => valueName((message as unknown as { readonly id: string | null }).id);
  const [first] = sent;
  if (!first) return findMissingMessage(outcomes, type, round);
  if (!allowed.includes(nameOf(first)))
    return wrong.effect(first, allowed.some((vote) => vote !== 'none') ? 'id' : undefined, outcomes);
  return wrong.effect(sent.find((one) => nameOf(one) !== nameOf(first)) ?? first, undefined, outcomes);
}

/** States that the validator's message is missing, or that it was sent without a signature. */
function findMissingMessage(outcomes: readonly Outcome[], type: MessageType, round: number): WrongFact {
  const unsigned = outcomes
    .flatMap(({ effects }) => effects)
    .filter((effect) => effect.kind === 'send')
    .find(({ message }) => differingFieldPath(message, { type, round, signer: undefined }).length === 0);
  return unsigned ? wrong.effect(unsigned, 'signature', outcomes) : wrong.missing('send', { type, round });
}

/** Requires at most one vote of this type and round, with an acceptable value, signed and sent to every peer. */
function voteRow({ type, round, allowed }: ExpectedVote, testCase: TestCase): ValidatorRow {
  const { self = 'S4' } = testCase;
  return validatorRow({ explains: ['no-vote', 'wrong-vote', 'state'], ...testCase }, (outcomes) => {
    const found = votesIn(outcomes, self, type, round);
    if (found.length > 1 || !allowed.includes(found[0] ?? 'none'))
      return (
        (type === 'precommit' ? checkProposeTimeout(outcomes, round, testCase) : undefined) ?? {
          kind: found.length === 0 ? 'no-vote' : 'wrong-vote',
          message: `${describeVotes(type, found, round)}; expected ${allowed.map((vote) => (vote === 'none' ? `no ${type}` : `a ${type} for ${vote}`)).join(' or ')}`,
          details: {
            type,
            value: found[0],
          },
          wrong: findWrongVote({ type, round, allowed }, self, outcomes),
        }
      );
    return checkBroadcast(sentBy(outcomes, self, type, round), testCase, outcomes);
  });
}

/** Requires a prevote if the round's propose timeout has fired. Without one, no precommit can follow. */
function checkProposeTimeout(
  outcomes: readonly Outcome[],
  round: number,
  { self = 'S4', calls }: TestCase,
): Problem | undefined {
  const hasTimedOut = calls.flat().some((call) => isEqual(call, timedOut('propose', round)));
  return hasTimedOut && votesIn(outcomes, self, 'prevote', round).length === 0
    ? {
        kind: 'timeout-ignored',
        message: `it sends no prevote in round ${round}, even after the propose timeout`,
        wrong: findMissingMessage(outcomes, 'prevote', round),
      }
    : undefined;
}

/** Requires that a message, if it was sent at all, is signed and goes to every peer. */
function checkBroadcast(
  sent: readonly Sent[],
  { self = 'S4', servers = validatorIds(4) }: TestCase,
  outcomes: readonly Outcome[],
): CheckResult {
  const { type, round } = sent[0]?.message ?? {};
  if (!type) return undefined;
  const unsigned = sent.find(({ message }) => !isSignedBy(self, message));
  if (unsigned)
    return plainProblem(
      `its ${type} has no valid signature from ${self}: ${canonicalText(unsigned.message)}`,
      wrong.effect(unsigned, 'signature', outcomes),
    );
  const missing = servers.find((id) => id !== self && !sent.some(({ to }) => to === id));
  return missing && plainProblem(`it sent ${missing} no ${type}`, wrong.missing('send', { type, round, to: missing }));
}

const prevotesIn =
  (round: number, ...allowed: readonly string[]) =>
  (testCase: TestCase): ValidatorRow =>
    voteRow({ type: 'prevote', round, allowed }, testCase);
const precommitsIn =
  (round: number, ...allowed: readonly string[]) =>
  (testCase: TestCase): ValidatorRow =>
    voteRow({ type: 'precommit', round, allowed }, testCase);

const decisionsIn = (outcomes: readonly Outcome[]): readonly { readonly height: number; readonly value: Plain }[] =>
  outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'decide' ? [effect.value as { readonly height: number; readonly value: Plain }] : [],
    ),
  );

/** Finds the first decision other than `value` at height 1. */
function findWrongDecision(value: Plain, outcomes: readonly Outcome[]): WrongFact {
  const decision = decisionsIn(outcomes).find((one) => value === null || one.height !== 1 || one.value !== value);
  const index = outcomes.findIndex((outcome) => decisionsIn([outcome]).some((one) => one === decision));
  return attributeToCall(
    index,
    wrong.action('decide', decision, value !== null && decision?.height === 1 ? 'value' : undefined),
  );
}

/** Requires the validator to decide `value`, or nothing if it is null. */
function decides(value: Plain, testCase: TestCase): ValidatorRow {
  return validatorRow(testCase, (outcomes) => {
    const found = decisionsIn(outcomes);
    const isExpected =
      value === null
        ? found.length === 0
        : found.length > 0 && found.every((decision) => decision.height === 1 && decision.value === value);
    return isExpected
      ? undefined
      : found.length === 0
        ? {
            kind: 'no-decision',
            message: `it decides nothing; expected ${canonicalText(value)}`,
            wrong: wrong.missing('decide', { height: 1 }),
          }
        : {
            kind: 'wrong-decision',
            message: `it decides ${found.map((decision) => `${canonicalText(decision.value)} at height ${decision.height}`).join(' and ')}; expected ${value === null ? 'no decision' : `${canonicalText(value)} at height 1`}`,
            details: {
              value: found[0]?.value,
            },
            wrong: findWrongDecision(value, outcomes),
          };
  });
}

function inRound(round: number, testCase: TestCase): ValidatorRow {
  return validatorRow(testCase, (outcomes) => {
    const { state } = outcomes.at(-1) as Outcome;
    return state.round === round
      ? undefined
      : {
          kind: state.round < round ? 'round-too-low' : 'round-too-high',
          message: `it is in round ${state.round}; expected round ${round}`,
          wrong: wrong.state('round'),
        };
  });
}

function endsWith(leaves: Partial<ValidatorState>, testCase: TestCase): ValidatorRow {
  return { ...validatorRow(testCase, () => undefined), leaves };
}

// Proposing.

function describeProposal(value: Plain | undefined, validRound: number): string {
  if (value === null) return 'no proposal';
  return `${value === undefined ? 'a new value of its own' : canonicalText(value)} with validRound ${validRound}`;
}

/**
 * Requires a proposal of `value` with `validRound`. If `value` is undefined, the validator must propose a new value. If
 * `value` is null, the validator must not propose.
 */
function proposes(round: number, value: Plain | undefined, validRound: number, testCase: TestCase): ValidatorRow {
  const { self = 'S4' } = testCase;
  return validatorRow({ ...testCase, explains: ['wrong-proposal'] }, (outcomes) => {
    const sent = sentBy(outcomes, self, 'proposal', round);
    const first = sent[0]?.message as { readonly value: Plain; readonly validRound: number } | undefined;
    if (!first)
      return value === null
        ? undefined
        : {
            kind: 'wrong-proposal',
            message: `it proposes nothing in round ${round}; expected ${describeProposal(value, validRound)}`,
            wrong: findMissingMessage(outcomes, 'proposal', round),
          };
    const isExpectedValue =
      value === undefined
        ? typeof first.value === 'string' && first.value.startsWith(`block 1 of ${self}`)
        : first.value === value;
    const field = isExpectedValue ? 'validRound' : 'value';
    return isExpectedValue && first.validRound === validRound
      ? checkBroadcast(sent, testCase, outcomes)
      : {
          kind: 'wrong-proposal',
          message: `it proposes ${canonicalText(first.value)} with validRound ${first.validRound} in round ${round}; expected ${describeProposal(value, validRound)}`,
          wrong: wrong.effect(sent[0] as Sent, value === null ? undefined : field, outcomes),
        };
  });
}

test('proposes its validValue again, with its validRound', async () => {
  await table({
    rule: tendermintRules.proposing,
    rows: [
      proposes(1, 'A', 0, {
        name: 'S2 starts round 1 after a prevote quorum for A in round 0',
        self: 'S2',
        calls: [
          proposal('A', 0),
          prevotes('A', 0, 'S1', 'S3'),
          precommits(null, 0, 'S1', 'S3', 'S4'),
          timedOut('precommit', 0),
        ],
        because:
          'The quorum must make A the validValue. A proposer must propose its validValue, along with its validRound.',
      }),
      tagged(
        ['never-locked', 'polka-after-precommit'],
        proposes(1, 'A', 0, {
          name: 'S2 starts round 1; in round 0, a prevote quorum for A arrived after its prevote timeout',
          self: 'S2',
          calls: [
            timedOut('propose', 0),
            prevotes('A', 0, 'S1', 'S3'),
            timedOut('prevote', 0),
            proposal('A', 0),
            prevotes('A', 0, 'S4'),
            precommits(null, 0, 'S1', 'S3', 'S4'),
            timedOut('precommit', 0),
          ],
          because:
            'More than two thirds prevoted A, so other validators may be locked on A. The proposer must propose A, even if it is not locked itself.',
        }),
      ),
      proposes(3, 'A', 0, {
        name: 'S4 starts round 3 after a prevote quorum for A in round 0',
        calls: [lockedOnA, endRound(1), endRound(2)],
        because:
          'A must become validValue in round 0, so the proposal must have validRound 0. The others check the prevotes of that round.',
      }),
      tagged(
        'polka-after-precommit',
        proposes(11, 'B', 10, {
          name: 'S4 starts round 11; round 9 had a prevote quorum for A, and in round 10 one for B arrived after its prevote timeout',
          calls: [
            locks('A', 9),
            endRound(9),
            timedOut('propose', 10),
            prevotes(null, 10, 'S1'),
            prevotes('B', 10, 'S2'),
            timedOut('prevote', 10),
            proposal('B', 10),
            prevotes('B', 10, 'S1', 'S3'),
            endRound(10),
          ],
          because: 'Round 10 is later than round 9, so validValue must be B.',
        }),
      ),
    ],
  });
  await table({
    rule: tendermintRules.proposing,
    rows: [
      proposes(3, 'A', 2, {
        name: "voting powers 7, 1, 1, 1: S4 starts round 3; it skipped to round 2 on S1's prevote for A",
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), prevotes('A', 2, 'S1'), precommits(null, 2, 'S1'), timedOut('precommit', 2)],
        because: "S1's prevote is a quorum, so it must also make A the validValue.",
      }),
      tagged(
        'polka-after-precommit',
        proposes(3, 'A', 2, {
          name: 'S4 starts round 3; in round 2, the proposal of A arrived after a prevote quorum and the prevote timeout',
          calls: [
            prevotes('A', 2, 'S1', 'S2', 'S3'),
            timedOut('propose', 2),
            timedOut('prevote', 2),
            proposal('A', 2),
            endRound(2),
          ],
          because: 'The proposal and the quorum must make A the validValue, whichever of them arrives last.',
        }),
      ),
    ],
  });
});

// Prevoting.

const ownProposalRow = prevotesIn(
  0,
  'its own value',
)({
  name: 'S1 starts round 0, in which it is the proposer',
  self: 'S1',
  calls: [],
  because:
    "The proposer prevotes too. It doesn't receive its own proposal, so it must use that proposal when it sends it.",
});

/**
 * A proposer may put off its prevote until another message arrives, because the others respond to its proposal. In
 * step 1, `onPrevote` may not be written yet, so a proposal is tried too.
 */
async function prevotesForOwnProposal(): Promise<boolean> {
  for (const call of [proposal('B', 1), ...prevotes(valueOfS1, 0, 'S2')]) {
    const outcomes = await results<ValidatorState>({
      rule: tendermintRules.prevotingOnce,
      self: 'S1',
      servers: validatorIds(4),
      state: {},
      calls: [started, call],
    }).catch(() => []);
    if (isEqual(votesIn(outcomes, 'S1', 'prevote', 0), ['its own value'])) return true;
  }
  return false;
}

test('proposes in its turn, and prevotes once per round', async () => {
  await table({
    rule: tendermintRules.proposingInTurn,
    rows: [
      proposes(0, undefined, -1, {
        name: 'S1 starts round 0',
        self: 'S1',
        calls: [],
        because: 'S1 is the proposer of round 0, so it must propose ctx.getValue().',
      }),
      proposes(0, null, -1, {
        name: 'S2 starts round 0',
        self: 'S2',
        calls: [],
        because: 'S1 is the proposer of round 0.',
      }),
      proposes(0, 'block 2 of S2, round 0', -1, {
        name: 'S2 starts round 0 of height 2',
        self: 'S2',
        state: { ...twoHeights, height: 2 },
        calls: [],
        because: 'The validators take turns. Here ctx.proposer(2, 0) is S2, so S2 must propose ctx.getValue().',
      }),
    ],
  });
  await table({
    rule: tendermintRules.prevotingOnce,
    rows: [
      prevotesIn(
        0,
        'A',
      )({
        name: 'a proposal of a new value',
        calls: [proposal('A', 0)],
        because: "A validator prevotes for a valid proposal from the round's proposer.",
      }),
      prevotesIn(
        0,
        'nil',
      )({
        name: 'an invalid value',
        calls: [proposal('invalid', 0)],
        because: 'A validator must never vote for or decide an invalid value.',
        explains: ['wrong-vote'],
      }),
      tagged(
        'not-the-proposer',
        prevotesIn(
          0,
          'none',
        )({
          name: 'S2 proposes in round 0',
          calls: [proposed(votesOn('A', 0).proposal('S2'))],
          because: 'S1 is the proposer of round 0.',
        }),
      ),
      prevotesIn(
        0,
        'A',
      )({
        name: 'a second proposal',
        calls: [proposal('A', 0), proposal('B', 0)],
        because: 'A validator prevotes only once per round.',
        explains: ['wrong-vote'],
      }),
      prevotesIn(
        0,
        'A',
      )({
        name: 'S2 proposes in round 0, and then S1',
        calls: [proposed(votesOn('B', 0).proposal('S2')), proposal('A', 0)],
        because: 'Only the proposal of S1 counts, because S1 is the proposer of round 0.',
      }),
      tagged(
        'other-round-first',
        prevotesIn(
          0,
          'A',
        )({
          name: 'the proposal for round 1 arrives before the one for round 0',
          calls: [proposal('B', 1), proposal('A', 0)],
          because: 'A validator prevotes only on a proposal for its current round.',
        }),
      ),
      prevotesIn(
        0,
        'nil',
      )({
        name: 'a valid proposal follows an invalid one',
        calls: [proposal('invalid', 0), proposal('A', 0)],
        because: 'A validator prevotes only once per round, even if that prevote was for nil.',
        explains: ['wrong-vote'],
      }),
      prevotesIn(
        0,
        'the empty string',
      )({
        name: 'the value is the empty string',
        calls: [proposal('', 0)],
        because: 'Only ctx.isValid determines whether a value is valid.',
      }),
      endsWith(
        { step: 'prevote' },
        {
          name: 'the step after a prevote',
          calls: [proposal('A', 0)],
          because: "state.step names the validator's last vote in this round.",
        },
      ),
      prevotesIn(
        0,
        'A',
        'B',
      )({
        name: 'a second proposal arrives before any write for the first has finished',
        calls: [withSlowWrite(proposal('A', 0)), proposal('B', 0)],
        because:
          'A validator prevotes only once per round. Other handlers run during an await, so check and change state.step together.',
        explains: ['wrong-vote'],
      }),
    ],
  });
  if (!(await prevotesForOwnProposal())) await table({ rule: tendermintRules.prevotingOnce, rows: [ownProposalRow] });
});

const nilPrevotesKeepLockRow: ValidatorRow = tagged(
  'new-value-after-nil',
  validatorRow(
    {
      name: 'prevote quorums for A in round 0 and for nil in round 1, then a new value in round 2',
      calls: [lockedOnA, proposal('B', 1), prevotes(null, 1, 'S1', 'S2', 'S3'), endRound(1), proposal('C', 2)],
      because:
        'A quorum of nil prevotes must not release a lock. The validators that prevoted nil may be locked on the same value.',
    },
    (outcomes) => {
      const [first, second] = [1, 2].map((round) => votesIn(outcomes, 'S4', 'prevote', round)) as [
        readonly string[],
        readonly string[],
      ];
      return first.includes('nil') && second.includes('C')
        ? plainProblem(
            'it prevotes nil in round 1, and C in round 2; expected it to lock A in round 0, and to keep that lock',
            wrong.action('send', { type: 'prevote', round: 2, id: idOfC }, 'id'),
          )
        : undefined;
    },
  ),
);

test('prevotes for its locked value, and for no new value', () =>
  table({
    rule: tendermintRules.unlocking,
    rows: [
      tagged(
        ['new-value-while-locked', 'no-polka'],
        prevotesIn(
          1,
          'nil',
          'A',
        )({
          name: 'a new value in the next round',
          calls: [lockedOnA, proposal('B', 1)],
          because:
            'The validator must lock A in round 0, and must keep that lock in round 1, because A may have been decided.',
          explains: ['wrong-vote'],
        }),
      ),
      nilPrevotesKeepLockRow,
      prevotesIn(
        1,
        'A',
      )({
        name: 'A has a prevote quorum in round 0, and is proposed again with validRound -1',
        calls: [lockedOnA, proposal('A', 1)],
        because: 'The validator must lock A, and must prevote for a proposal of its locked value.',
      }),
      tagged(
        'new-value-while-locked',
        prevotesIn(
          2,
          'nil',
          'A',
        )({
          name: 'a prevote quorum for A in round 0, timeouts in round 1, then a new value in round 2',
          calls: [lockedOnA, timeOutVotes(1), endRound(1), proposal('B', 2)],
          because: 'A timeout must not release a lock, because A may have been decided.',
          explains: ['wrong-vote'],
        }),
      ),
      tagged(
        'new-value-while-locked',
        prevotesIn(
          2,
          'nil',
          'A',
        )({
          name: 'a prevote quorum for A in round 0, then a skip to round 2 and a new value',
          calls: [locks('A', 0), precommits(null, 2, 'S1', 'S2', 'S3'), proposal('B', 2)],
          because: 'Skipping rounds must not release a lock, because A may have been decided.',
          explains: ['wrong-vote'],
        }),
      ),
      prevotesIn(
        2,
        'B',
      )({
        name: 'prevote quorums for A in round 0 and for B in round 1, then B is proposed again',
        calls: [lockedOnA, proposal('B', 1), prevotes('B', 1, 'S1', 'S2', 'S3'), endRound(1), proposal('B', 2)],
        because: 'The validator must precommit B in round 1. Its lock is the last value that it precommitted.',
      }),
      prevotesIn(
        2,
        'nil',
        'B',
      )({
        name: 'prevote quorums for A in round 0 and for B in round 1, then A is proposed again',
        calls: [lockedOnA, proposal('B', 1), prevotes('B', 1, 'S1', 'S2', 'S3'), endRound(1), proposal('A', 2)],
        because: 'The validator must precommit B in round 1. Its lock is the last value that it precommitted.',
      }),
    ],
  }));

test('checks the proof for a validRound, and lets only a newer quorum override its lock', async () => {
  await table({
    rule: tendermintRules.unlocking,
    rows: [
      prevotesIn(
        1,
        'A',
      )({
        name: 'A has a prevote quorum in round 0, and is proposed again with validRound 0',
        calls: [lockedOnA, proposal('A', 1, 0)],
        because:
          "The prevotes of round 0, including the validator's own, justify this proposal. A lock on A allows a prevote for A.",
      }),
      prevotesIn(
        2,
        'B',
      )({
        name: 'another value is proposed with validRound 1',
        calls: [lockedOnA, prevotes('B', 1, 'S1', 'S2', 'S3'), endRound(1), proposal('B', 2, 1)],
        because:
          'More than two thirds prevoted B in a later round than A, so A was not decided. The validator must prevote B.',
      }),
      prevotesIn(
        10,
        'B',
      )({
        name: 'A has a prevote quorum in round 0, and another value is proposed with validRound 9',
        calls: [lockedOnA, prevotes('B', 9, 'S1', 'S2', 'S3'), endRound(9), proposal('B', 10, 9)],
        because:
          'More than two thirds prevoted B in a round after round 0 and before round 10. That overrides a lock on A.',
      }),
      prevotesIn(
        12,
        'B',
      )({
        name: 'A has a prevote quorum in round 9, and another value is proposed with validRound 10',
        calls: [
          locks('A', 9),
          endRound(9),
          prevotes('B', 10, 'S1', 'S2', 'S3'),
          endRound(10),
          endRound(11),
          proposal('B', 12, 10),
        ],
        because: 'Round 10 is later than round 9, so these prevotes override a lock from round 9.',
      }),
      tagged(
        ['no-polka', 'unproven-valid-round'],
        prevotesIn(
          1,
          'nil',
          'A',
          'none',
        )({
          name: 'a proposal claims validRound 0, but no prevotes support it',
          calls: [lockedOnA, proposal('B', 1, 0)],
          because:
            'The validator must lock A in round 0. A proposer may lie about validRound, and only a quorum of prevotes from that round proves the claim.',
        }),
      ),
      tagged(
        ['no-polka', 'unproven-valid-round'],
        prevotesIn(
          2,
          'nil',
          'A',
          'none',
        )({
          name: 'a proposal claims validRound 1, but only two prevotes support it',
          calls: [lockedOnA, proposal('B', 1), prevotes('B', 1, 'S1', 'S2'), endRound(1), proposal('B', 2, 1)],
          because: 'Two out of four is not more than two thirds.',
        }),
      ),
      tagged(
        'unproven-valid-round',
        prevotesIn(
          2,
          'nil',
          'A',
          'none',
        )({
          name: 'a proposal for round 2 claims validRound 2',
          calls: [
            lockedOnA,
            timedOut('propose', 1),
            prevotes(null, 1, 'S1', 'S2'),
            timedOut('prevote', 1),
            endRound(1),
            proposal('B', 2, 2),
            prevotes('B', 2, 'S1', 'S2', 'S3'),
          ],
          because: 'validRound must be earlier than the current round.',
        }),
      ),
      tagged(
        'polka-before-lock',
        prevotesIn(
          2,
          'nil',
          'A',
        )({
          name: 'A has a prevote quorum in round 1, and a proposal of B has validRound 0',
          calls: [prevotes('B', 0, 'S1', 'S2', 'S3'), endRound(0), locks('A', 1), endRound(1), proposal('B', 2, 0)],
          because:
            "The validator must lock A in round 1, where A may have been decided. The older prevotes for B can't release that lock.",
        }),
      ),
      prevotesIn(
        4,
        'nil',
        'A',
      )({
        name: 'A has prevote quorums in rounds 0 and 2, and a proposal of B has validRound 1',
        calls: [
          lockedOnA,
          prevotes('B', 1, 'S1', 'S2', 'S3'),
          endRound(1),
          locks('A', 2),
          endRound(2),
          endRound(3),
          proposal('B', 4, 1),
        ],
        because:
          "The validator must lock A again in round 2, with lockedRound 2. The older prevotes for B can't release that lock.",
      }),
    ],
  });
  await table({
    rule: tendermintRules.proof,
    rows: [
      prevotesIn(
        1,
        'A',
      )({
        name: 'a proposal with validRound 0 follows the prevotes of round 0',
        calls: [prevotes('A', 0, 'S1', 'S2', 'S3'), endRound(0), proposal('A', 1, 0)],
        because: 'The validator has received the round 0 prevotes that justify this proposal.',
      }),
      prevotesIn(
        2,
        'A',
      )({
        name: 'a proposal with validRound 0 in round 2',
        calls: [prevotes('A', 0, 'S1', 'S2', 'S3'), endRound(0), endRound(1), proposal('A', 2, 0)],
        because: "The validator has a quorum of prevotes from the proposal's validRound, so it can prevote now.",
      }),
      prevotesIn(
        10,
        'A',
      )({
        name: 'a proposal with validRound 9 in round 10',
        calls: [prevotes('A', 9, 'S1', 'S2', 'S3'), endRound(9), proposal('A', 10, 9)],
        because: 'validRound 9 is earlier than round 10, and the validator has received the prevotes of round 9.',
      }),
      prevotesIn(
        1,
        'none',
      )({
        name: "the validator has no lock, and no prevotes support a proposal's validRound",
        calls: [endRound(0), proposal('B', 1, 0)],
        because: 'The prevotes of round 0 may still arrive, so the validator must wait for them or for its timeout.',
      }),
    ],
  });
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      tagged(
        'out-of-order',
        prevotesIn(
          1,
          'A',
        )({
          name: 'a proposal with validRound 0 arrives before the prevotes of round 0',
          calls: [endRound(0), proposal('A', 1, 0), prevotes('A', 0, 'S1', 'S2', 'S3')],
          because: 'The prevotes that justify the proposal have now arrived.',
        }),
      ),
      tagged(
        'out-of-order',
        precommitsIn(
          1,
          'A',
        )({
          name: 'a proposal with an unproven validRound gets a prevote quorum; then the propose timeout fires',
          calls: [
            timeOutVotes(0),
            endRound(0),
            proposal('A', 1, 0),
            prevotes('A', 1, 'S1', 'S2', 'S3'),
            timedOut('propose', 1),
          ],
          because:
            'The validator has not seen the prevotes of round 0, but more than two thirds have prevoted A in this round.',
        }),
      ),
    ],
  });
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      decides('A', {
        name: 'round 1 has a proposal with validRound 0, two prevotes and two precommits; then the prevotes of round 0 arrive',
        calls: [
          endRound(0),
          proposal('A', 1, 0),
          prevotes('A', 1, 'S1', 'S2'),
          precommits('A', 1, 'S1', 'S2'),
          prevotes('A', 0, 'S1', 'S2', 'S3'),
        ],
        because:
          'One message can trigger several rules. With the proof, the validator must prevote, precommit and then decide.',
      }),
    ],
  });
});

// Locking.

test('locks and precommits a value after a quorum of prevotes', async () => {
  await table({
    rule: tendermintRules.locking,
    rows: [
      tagged(
        'own-vote',
        precommitsIn(
          0,
          'A',
        )({
          name: 'a proposal of A, and prevotes for A from two of the three other validators',
          calls: [locks('A', 0)],
          because:
            "The validator's own prevote for A counts towards the quorum. Three of four are more than two thirds, so it must precommit A.",
        }),
      ),
      {
        ...precommitsIn(
          0,
          'A',
        )({
          name: 'the lock after a prevote quorum',
          calls: [locks('A', 0)],
          because: 'After a prevote quorum for a value, the validator must lock and precommit that value.',
        }),
        leaves: { lockedValue: 'A', lockedRound: 0 },
      },
      precommitsIn(
        0,
        'none',
      )({
        name: 'votes from two of four validators',
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        because: 'Two out of four is not more than two thirds.',
      }),
      tagged(
        'equivocating-voter',
        precommitsIn(
          0,
          'A',
        )({
          name: 'three of four validators prevote A, and one of them also prevotes nil',
          calls: [proposal('A', 0), prevotes(null, 0, 'S1'), prevotes('A', 0, 'S1', 'S2')],
          because:
            'S1 equivocated, but its prevote for A must still count: other validators may have used that prevote to lock A.',
        }),
      ),
      precommitsIn(
        0,
        'none',
      )({
        name: 'votes from two of four validators, and one vote is duplicated',
        calls: [proposal('A', 0), prevotes('A', 0, 'S1', 'S1')],
        because: 'Each validator counts only once.',
      }),
      precommitsIn(
        0,
        'none',
      )({
        name: 'prevotes for different values',
        calls: [proposal('A', 0), prevotes('A', 0, 'S1'), prevotes('B', 0, 'S2')],
        because: 'No value has the required three votes.',
      }),
      precommitsIn(
        0,
        'none',
      )({
        name: 'three of four validators vote for an invalid value',
        calls: [proposal('invalid', 0), prevotes('invalid', 0, 'S1', 'S2', 'S3')],
        because: 'A validator never precommits an invalid value, however many prevotes it has.',
      }),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'a proposal of A, and the three other validators prevote nil',
        calls: [proposal('A', 0), prevotes(null, 0, 'S1', 'S2', 'S3')],
        because: 'After a quorum of prevotes for nil, the validator must precommit nil.',
      }),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'an invalid proposal, and two other validators prevote nil',
        calls: [proposal('invalid', 0), prevotes(null, 0, 'S1', 'S2')],
        because: "The validator's own prevote for nil completes a quorum, so it must precommit nil.",
      }),
      precommitsIn(
        0,
        'none',
      )({
        name: 'a quorum prevotes nil before the validator has prevoted',
        calls: [prevotes(null, 0, 'S1', 'S2', 'S3')],
        because: 'A validator precommits only after its own prevote.',
      }),
      precommitsIn(
        0,
        'its own value',
      )({
        name: 'S1 is the proposer, and two other validators prevote for its value',
        self: 'S1',
        calls: [prevotes(valueOfS1, 0, 'S2', 'S3')],
        because: "A proposer doesn't receive its own proposal and prevote, but both count.",
      }),
      tagged(
        'votes-across-rounds',
        precommitsIn(
          0,
          'none',
        )({
          name: 'two prevotes in round 0, and one in round 1',
          calls: [proposal('A', 0), prevotes('A', 1, 'S2'), prevotes('A', 0, 'S1')],
          because: 'Votes are counted per round, and no round has the required three.',
        }),
      ),
      endsWith(
        { step: 'precommit', lockedValue: null, lockedRound: -1 },
        {
          name: 'the state after a prevote quorum for nil',
          calls: [proposal('A', 0), prevotes(null, 0, 'S1', 'S2', 'S3')],
          because: 'The validator must precommit nil, which locks nothing.',
        },
      ),
    ],
  });
  await table({
    rule: tendermintRules.keeping,
    rows: [
      persistsFirstRow('precommit', {
        name: 'a precommit',
        calls: [locks('A', 0)],
        because: 'Persist the vote and the lock before sending the precommit. Otherwise a crash would lose both.',
      }),
    ],
  });
});

test('requires more than two thirds of the voting power for a quorum', () =>
  table({
    rule: tendermintRules.power,
    rows: [
      ...(
        [
          [3, 2],
          [6, 4],
          [9, 6],
        ] as const
      ).flatMap(([n, twoThirds]) => {
        const self = `S${n}`;
        const others = validatorIds(n - 1);
        return [
          precommitsIn(
            0,
            'none',
          )({
            name: `prevotes from ${twoThirds} of ${n} validators`,
            self,
            servers: validatorIds(n),
            calls: [proposal('A', 0), prevotes('A', 0, ...others.slice(0, twoThirds - 1))],
            because: 'A quorum requires more than two thirds. Exactly two thirds is not enough.',
          }),
          precommitsIn(
            0,
            'A',
          )({
            name: `prevotes from ${twoThirds + 1} of ${n} validators`,
            self,
            servers: validatorIds(n),
            calls: [proposal('A', 0), prevotes('A', 0, ...others.slice(0, twoThirds))],
            because:
              "The validator's own prevote counts too. Together, these votes have more than two thirds of the voting power.",
          }),
          decides(null, {
            name: `precommits from ${twoThirds} of ${n} validators`,
            self,
            servers: validatorIds(n),
            calls: [proposal('A', 0), precommits('A', 0, ...others.slice(0, twoThirds))],
            because: 'A quorum requires more than two thirds. Exactly two thirds is not enough.',
          }),
        ];
      }),
      precommitsIn(
        0,
        'A',
      )({
        name: 'voting powers 4, 1, 1, 4: prevotes from S1 and S4',
        state: weighted(4, 1, 1, 4),
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        because:
          "S4's own prevote counts too. S1 and S4 hold 8 of 10 units of voting power, which is more than two thirds.",
      }),
      precommitsIn(
        0,
        'none',
      )({
        name: 'voting powers 4, 1, 1, 1: prevotes from S2, S3 and S4',
        state: weighted(4, 1, 1, 1),
        calls: [proposal('A', 0), prevotes('A', 0, 'S2', 'S3')],
        because: 'Count voting power, not validators: these three hold only 3 of 7.',
      }),
      precommitsIn(
        0,
        'none',
      )({
        name: 'voting powers 5, 5, 5, 5: prevotes from S1 and S4',
        state: weighted(5, 5, 5, 5),
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        because: 'A voting power of 10 out of 20 is not more than two thirds.',
      }),
      decides(null, {
        name: 'voting powers 4, 1, 1, 1: precommits from S2, S3 and S4',
        state: weighted(4, 1, 1, 1),
        calls: [proposal('A', 0), precommits('A', 0, 'S2', 'S3', 'S4')],
        because: 'Count voting power, not validators: these three hold only 3 of 7.',
      }),
      decides('A', {
        name: 'voting powers 4, 1, 1, 1: precommits from S1 and S2',
        state: weighted(4, 1, 1, 1),
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2')],
        because: 'A voting power of 5 out of 7 is more than two thirds.',
      }),
    ],
  }));

function weighted(...powers: readonly number[]): Partial<ValidatorState> {
  return {
    config: {
      powers: Object.fromEntries(powers.map((power, i) => [`S${i + 1}`, power])),
      lastHeight: 1,
      gossip: false,
    },
  };
}

// Deciding.

/** Requires a fresh state at height 2, after S4 has locked A, handled `laterCalls`, and decided A. */
function resetsForNextHeight(name: string, laterCalls: readonly Call[] = []): ValidatorRow {
  return {
    ...validatorRow(
      {
        name,
        state: twoHeights,
        calls: [locks('A', 0), laterCalls, precommits('A', 0, 'S1', 'S2')],
        because:
          'The validator must decide A. The next height must then begin with round 0, no lock and no valid value.',
      },
      () => undefined,
    ),
    tags: ['next-height'],
    leaves: { height: 2, round: 0, lockedValue: null, lockedRound: -1, validValue: null, validRound: -1 },
  };
}

const lastEffectKinds = (outcomes: readonly Outcome[]): readonly string[] =>
  (outcomes.at(-1) as Outcome).effects.map(({ kind }) => kind);

const persistsDecisionRow = validatorRow(
  {
    name: 'the write for a decision',
    state: twoHeights,
    calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S3')],
    because: 'Persist the new height. Otherwise a crash would make the validator decide again.',
  },
  (outcomes) =>
    lastEffectKinds(outcomes).includes('persist')
      ? undefined
      : plainProblem('it does not write to disk when it decides', wrong.disk('height')),
);

const persistsBeforeDecidingRow = validatorRow(
  {
    name: "the validator's own precommit completes the quorum",
    calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2'), prevotes('A', 0, 'S1', 'S2')],
    because: 'Persist a vote before deciding with it. Otherwise a crash could erase a vote that the decision needs.',
  },
  (outcomes) =>
    lastEffectKinds(outcomes).find((kind) => kind === 'persist' || kind === 'decide') === 'decide'
      ? plainProblem('it decides without first writing its precommit to disk', wrong.disk('signed'))
      : undefined,
);

const decidesDuringWriteRow = validatorRow(
  {
    name: 'a prevote completes a quorum; before any write for it has finished, the last precommit arrives',
    state: twoHeights,
    calls: [
      proposal('A', 0),
      precommits('A', 0, 'S1', 'S2'),
      prevotes('A', 0, 'S1'),
      withSlowWrite(...prevotes('A', 0, 'S2')),
      precommits('A', 0, 'S3'),
    ],
    because:
      "The prevotes of height 1 don't count at height 2. Other handlers run during an await, so check the height again afterwards.",
  },
  (outcomes) => {
    const early = sentBy(outcomes, 'S4', 'precommit', 0).find(({ message }) => message.height === 2);
    return (
      early &&
      plainProblem('it precommits at height 2, where nobody has prevoted yet', wrong.effect(early, undefined, outcomes))
    );
  },
);

test('decides a value after a quorum of precommits in one round', async () => {
  await table({
    rule: tendermintRules.deciding,
    rows: [
      decides('A', {
        name: 'three of four validators precommit the value',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S3')],
        because: 'Three of four are more than two thirds.',
      }),
      tagged(
        'own-vote',
        decides('A', {
          name: 'three of four validators vote for the value, including this one',
          calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2')],
          because: "The validator's own precommit counts towards the quorum.",
        }),
      ),
      resetsForNextHeight('the state after a decision'),
      decides(null, {
        name: 'votes from two of four validators',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2')],
        because: 'Two out of four is not more than two thirds.',
      }),
      tagged(
        'equivocating-voter',
        decides('A', {
          name: 'three of four validators precommit A, and one of them also precommits nil',
          calls: [proposal('A', 0), precommits(null, 0, 'S1'), precommits('A', 0, 'S1', 'S2', 'S3')],
          because:
            'S1 equivocated, but its precommit for A must still count: other validators may have used that precommit to decide A.',
        }),
      ),
      decides(null, {
        name: 'votes from two of four validators, and one vote is duplicated',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S1')],
        because: 'Each validator counts only once.',
      }),
      decides(null, {
        name: 'three of four validators vote for an invalid value',
        calls: [proposal('invalid', 0), precommits('invalid', 0, 'S1', 'S2', 'S3')],
        because: 'A validator never decides an invalid value, however many precommits it has.',
      }),
      decides(null, {
        name: 'three of four validators vote nil',
        calls: [proposal('A', 0), precommits(null, 0, 'S1', 'S2', 'S3')],
        because: 'Precommits for nil never decide a value.',
      }),
      decides(null, {
        name: 'precommits for different values',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2'), precommits('B', 0, 'S3')],
        because: 'No value has the required three votes.',
      }),
      tagged(
        'votes-across-rounds',
        decides(null, {
          name: 'two precommits in round 0, and one in round 1',
          calls: [proposal('A', 0), precommits('A', 1, 'S2'), precommits('A', 0, 'S1', 'S3')],
          because: 'Votes are counted per round, and no round has the required three.',
        }),
      ),
      tagged(
        'earlier-round-precommits',
        decides('A', {
          name: 'the validator starts in round 1, and round 0 has a quorum of precommits',
          state: { round: 1 },
          calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2', 'S3')],
          because: 'The precommits of round 0 decide the value, even in a later round.',
        }),
      ),
      decides('B', {
        name: 'two proposals, and precommits for the second',
        calls: [proposal('A', 0), proposal('B', 0), precommits('B', 0, 'S1', 'S2', 'S3')],
        because: "Each proposal of the round's proposer counts, even if the validator prevoted for another one.",
      }),
      endsWith(
        { height: 2, step: 'prevote', lockedRound: -1 },
        {
          name: 'A is decided, and is proposed again at height 2',
          state: twoHeights,
          calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2'), proposed(aAtHeight2.proposal('S2'))],
          because:
            "The validator must decide height 1, and prevote at height 2. The votes of height 1 don't count there.",
        },
      ),
      decides('A', {
        name: 'a precommit completes a quorum; before any write for it has finished, another one arrives',
        state: twoHeights,
        calls: [
          locks('A', 0),
          precommits('A', 0, 'S1'),
          withSlowWrite(...precommits('A', 0, 'S2')),
          precommits('A', 0, 'S3'),
        ],
        because:
          'These precommits decide only height 1. Other handlers run during an await, so check the height again afterwards.',
        explains: ['wrong-decision'],
      }),
    ],
  });
  await table({
    rule: tendermintRules.proposingInTurn,
    rows: [
      proposes(0, 'block 2 of S2, round 0', -1, {
        name: 'S2 decides height 1',
        self: 'S2',
        state: twoHeights,
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S3', 'S4')],
        because: 'S2 must start round 0 of height 2, where it is the proposer.',
      }),
    ],
  });
  await table({
    rule: tendermintRules.keeping,
    rows: [persistsDecisionRow, persistsBeforeDecidingRow],
  });
  await table({ rule: tendermintRules.locking, rows: [decidesDuringWriteRow] });
  await simulate({ scenario: prevotesAfterDecision, checkers: ['TM-NO-EQUIV'], seeds: 1 });
});

test('proposes, votes and decides after timeouts and in later rounds', async () => {
  await table({
    rule: tendermintRules.deciding,
    rows: [
      tagged(
        ['last-precommit-late', 'earlier-round-precommits'],
        decides('A', {
          name: 'the last precommit of round 0 arrives in round 1',
          calls: [
            timeOutVotes(0),
            proposal('A', 0),
            precommits('A', 0, 'S1', 'S2'),
            precommits(null, 0, 'S4'),
            timedOut('precommit', 0),
            precommits('A', 0, 'S3'),
          ],
          because:
            'Three of four validators precommitted A in round 0, so A is decided regardless of the current round.',
        }),
      ),
      tagged(
        'earlier-round-precommits',
        decides('A', {
          name: 'all precommits of round 0 arrive in round 2',
          calls: [locks('A', 0), prevotes(null, 2, 'S1', 'S2', 'S3'), precommits('A', 0, 'S1', 'S2', 'S3')],
          because: 'The precommits of round 0 decide the value, even in a later round.',
        }),
      ),
      resetsForNextHeight('the state after a decision made in round 2', prevotes(null, 2, 'S1', 'S2', 'S3')),
      tagged(
        'votes-across-rounds',
        decides(null, {
          name: 'one precommit in each of three rounds',
          calls: [
            timeOutVotes(0),
            proposal('A', 0),
            precommits('A', 0, 'S1'),
            endRound(0),
            proposal('A', 1),
            precommits('A', 1, 'S2'),
            precommits('A', 2, 'S3'),
          ],
          because: "Precommits from different rounds don't add up, and no single round has the required three.",
        }),
      ),
      tagged(
        'votes-across-rounds',
        decides(null, {
          name: 'two precommits in round 0, and two in round 1',
          calls: [
            timeOutVotes(0),
            proposal('A', 0),
            precommits('A', 0, 'S1', 'S2'),
            timedOut('precommit', 0),
            proposal('A', 1),
            precommits('A', 1, 'S2', 'S3'),
          ],
          because: 'Votes are counted per round, and no round has the required three.',
        }),
      ),
    ],
  });
  await table({
    rule: tendermintRules.proposingInTurn,
    rows: [
      proposes(1, undefined, -1, {
        name: 'S2 starts round 1 after a round without a proposal',
        self: 'S2',
        calls: [
          timedOut('propose', 0),
          prevotes(null, 0, 'S1', 'S3', 'S4'),
          precommits(null, 0, 'S1', 'S3', 'S4'),
          timedOut('precommit', 0),
        ],
        because: 'This validator is the proposer of round 1.',
      }),
    ],
  });
  await table({
    rule: tendermintRules.prevotingOnce,
    rows: [
      prevotesIn(
        1,
        'B',
      )({
        name: 'a new value in round 1',
        calls: [timeOutVotes(0), endRound(0), proposal('B', 1)],
        because: 'No value had a prevote quorum in round 0, so the validator must prevote for the proposal.',
      }),
      prevotesIn(
        2,
        'A',
        'B',
        'nil',
        'none',
      )({
        name: 'two proposals for round 2, then three prevotes for the second proposal',
        calls: [proposal('A', 2), proposal('B', 2), prevotes('B', 2, 'S1', 'S2', 'S3')],
        because: 'The validator enters round 2 only once, and prevotes only once in it.',
      }),
      prevotesIn(
        0,
        'nil',
      )({
        name: 'the proposal arrives after the timeout',
        calls: [timedOut('propose', 0), proposal('A', 0)],
        because: 'A validator prevotes only once per round.',
        explains: ['wrong-vote'],
      }),
    ],
  });
  await table({
    rule: tendermintRules.locking,
    rows: [
      precommitsIn(
        0,
        'nil',
      )({
        name: 'three of four validators vote nil',
        calls: [timedOut('propose', 0), prevotes(null, 0, 'S1', 'S2')],
        because:
          "The validator's own prevote for nil counts too. That makes more than two thirds, so it must precommit nil.",
      }),
      tagged(
        'votes-across-rounds',
        precommitsIn(
          1,
          'B',
          'none',
        )({
          name: 'the prevotes are split between rounds 0 and 1',
          calls: [timeOutVotes(0), prevotes('A', 0, 'S1', 'S2'), endRound(0), proposal('A', 1), prevotes('A', 1, 'S1')],
          because: 'Votes are counted per round, and no round has the required three.',
        }),
      ),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'the third prevote arrives too late',
        calls: [
          timedOut('propose', 0),
          proposal('A', 0),
          prevotes('A', 0, 'S1', 'S2'),
          timedOut('prevote', 0),
          prevotes('A', 0, 'S3'),
        ],
        because: 'A validator precommits only once per round.',
        explains: ['wrong-vote'],
      }),
    ],
  });
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      tagged(
        'out-of-order',
        prevotesIn(
          1,
          'B',
        )({
          name: 'the proposal for round 1 arrives in round 0',
          calls: [proposal('B', 1), timeOutVotes(0), endRound(0)],
          because: 'A proposal that arrives early counts when its round begins.',
        }),
      ),
      tagged(
        'out-of-order',
        precommitsIn(
          0,
          'A',
        )({
          name: 'the propose timeout fires; then the prevotes and the proposal arrive',
          calls: [timedOut('propose', 0), prevotes('A', 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
          because: 'A validator may precommit a value that it did not prevote.',
        }),
      ),
      tagged(
        'out-of-order',
        decides('A', {
          name: 'the precommits of round 1 arrive before the proposal of round 1',
          calls: [timeOutVotes(0), endRound(0), precommits('A', 1, 'S1', 'S2', 'S3'), proposal('A', 1)],
          because: 'The validator has the proposal and enough precommits, so it must decide.',
        }),
      ),
      tagged(
        'out-of-order',
        precommitsIn(
          1,
          'A',
        )({
          name: 'the prevotes of round 1 arrive in round 0',
          calls: [timeOutVotes(0), proposal('A', 1), prevotes('A', 1, 'S1'), endRound(0), prevotes('A', 1, 'S2')],
          because: "The validator's own vote completes the quorum of three out of four.",
        }),
      ),
    ],
  });
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      decides('A', {
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a precommit from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), precommits('A', 2, 'S1')],
        because:
          "One message can trigger several rules. S1's precommit is enough to skip to round 2, and is also a quorum that decides A.",
      }),
      decides('A', {
        name: 'voting powers 5, 1, 1, 1: the proposal for round 2, and then precommits from S2 and S1',
        state: weighted(5, 1, 1, 1),
        calls: [proposal('A', 2), precommits('A', 2, 'S2', 'S1')],
        because:
          "One message can trigger several rules. S1's precommit is enough to skip to round 2, and also completes a quorum that decides A.",
      }),
      precommitsIn(
        2,
        'A',
      )({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a prevote from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), prevotes('A', 2, 'S1')],
        because:
          "One message can trigger several rules. S1's prevote is a quorum, so the validator must skip to round 2, prevote and precommit.",
      }),
      precommitsIn(
        2,
        'nil',
      )({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a prevote for nil from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), prevotes(null, 2, 'S1')],
        because:
          "One message can trigger several rules. S1's prevote is a quorum, so the validator must skip to round 2, prevote and precommit nil.",
      }),
      prevotesIn(
        2,
        'A',
      )({
        name: 'voting powers 7, 1, 1, 1: the proposal for round 2, and then a precommit for nil from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 2), precommits(null, 2, 'S1')],
        because: 'The validator must skip to round 2. A proposal that arrives early counts when its round begins.',
      }),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'two prevotes for nil, and then the propose timeout fires',
        calls: [prevotes(null, 0, 'S1', 'S2'), timedOut('propose', 0)],
        because: "A timeout can trigger several rules. The validator's own prevote for nil completes a quorum.",
      }),
      decides('A', {
        name: 'voting powers 1, 1, 1, 7: the proposal for round 1 arrives, and round 0 times out',
        state: weighted(1, 1, 1, 7),
        calls: [proposal('A', 1), timedOut('propose', 0), timedOut('precommit', 0)],
        because:
          'S4 alone holds more than two thirds. When round 1 begins, it has the proposal, so it must prevote, precommit and decide.',
      }),
    ],
  });
});

// Independence of message order.

test('applies each rule regardless of which message arrives last', async () => {
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      precommitsIn(
        0,
        'A',
      )({
        name: 'the prevotes arrive before the proposal',
        calls: [prevotes('A', 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        because: 'One message can trigger several rules. The validator must prevote and then precommit.',
      }),
      decides('A', {
        name: 'the precommits arrive before the proposal',
        calls: [precommits('A', 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        because: 'The validator has the proposal and enough precommits, so it must decide.',
      }),
      decides('A', {
        name: 'a proposal, two precommits, and then two prevotes',
        calls: [proposal('A', 0), precommits('A', 0, 'S1', 'S2'), prevotes('A', 0, 'S1', 'S2')],
        because: "The validator's own precommit completes the quorum of three.",
      }),
      precommitsIn(
        0,
        'B',
      )({
        name: 'two proposals, and prevotes for the second',
        calls: [proposal('A', 0), proposal('B', 0), prevotes('B', 0, 'S1', 'S2', 'S3')],
        because: 'More than two thirds have prevoted B, and the validator has the proposal for B.',
      }),
      tagged(
        'later-round-precommits',
        decides('A', {
          name: 'the proposal and the precommits of round 1 arrive in round 0',
          calls: [proposal('A', 1), precommits('A', 1, 'S1', 'S2', 'S3')],
          because: 'A quorum of precommits decides the value, even in a round that the validator has not started.',
        }),
      ),
    ],
  });
  await table({
    rule: tendermintRules.everyOrder,
    rows: [
      decides('A', {
        name: 'two precommits, two prevotes, and then the proposal',
        calls: [precommits('A', 0, 'S1', 'S2'), prevotes('A', 0, 'S1', 'S2'), proposal('A', 0)],
        because: 'One message can trigger several rules. The validator must prevote, precommit and then decide.',
      }),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'two prevotes for nil, and then an invalid proposal',
        calls: [prevotes(null, 0, 'S1', 'S2'), proposal('invalid', 0)],
        because: "One message can trigger several rules. The validator's own prevote for nil completes a quorum.",
      }),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'three prevotes for nil, and then a proposal of A',
        calls: [prevotes(null, 0, 'S1', 'S2', 'S3'), proposal('A', 0)],
        because: 'One message can trigger several rules. The validator must prevote, and then precommit nil.',
      }),
      precommitsIn(
        0,
        'B',
      )({
        name: 'a proposal of A, three prevotes for B, and then a proposal of B',
        calls: [proposal('A', 0), prevotes('B', 0, 'S1', 'S2', 'S3'), proposal('B', 0)],
        because: 'More than two thirds have prevoted B, and the validator now has the proposal for B.',
      }),
      decides('B', {
        name: 'a proposal of A, three precommits for B, and then a proposal of B',
        calls: [proposal('A', 0), precommits('B', 0, 'S1', 'S2', 'S3'), proposal('B', 0)],
        because: 'More than two thirds have precommitted B, and the validator now has the proposal for B.',
      }),
      precommitsIn(
        0,
        'A',
      )({
        name: 'voting powers 7, 1, 1, 1: the proposal, and a prevote from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 0), prevotes('A', 0, 'S1')],
        because: 'S1 alone holds more than two thirds, so its prevote is a quorum.',
      }),
      decides('A', {
        name: 'voting powers 7, 1, 1, 1: the proposal, and a precommit from S1',
        state: weighted(7, 1, 1, 1),
        calls: [proposal('A', 0), precommits('A', 0, 'S1')],
        because: 'S1 alone holds more than two thirds, so its precommit is a quorum.',
      }),
      decides('A', {
        name: 'voting powers 1, 1, 1, 7: only the proposal arrives',
        state: weighted(1, 1, 1, 7),
        calls: [proposal('A', 0)],
        because:
          'S4 alone holds more than two thirds, so each of its own votes is a quorum. It must prevote, precommit and decide.',
      }),
    ],
  });
});

// Rounds and timeouts.

test('votes nil or starts the next round on a timeout, and skips to later rounds', async () => {
  await table({
    rule: tendermintRules.waiting,
    rows: [
      prevotesIn(
        0,
        'nil',
      )({
        name: 'the propose timeout fires before a proposal arrives',
        calls: [timedOut('propose', 0)],
        because: 'When the timeout expires, the validator stops waiting and votes nil.',
      }),
      precommitsIn(
        0,
        'nil',
      )({
        name: 'the timeout fires',
        calls: [proposal('A', 0), prevotes(null, 0, 'S1', 'S2'), timedOut('prevote', 0)],
        because: 'When the timeout expires, the validator stops waiting and votes nil.',
      }),
    ],
  });
  await table({
    rule: tendermintRules.rounds,
    rows: [
      inRound(0, {
        name: 'the precommits are split between different values',
        calls: [proposal('A', 0), precommits('A', 0, 'S1'), precommits(null, 0, 'S2', 'S3')],
        because: 'The last vote may still be in flight, so the validator waits for the timeout.',
      }),
      inRound(0, {
        name: 'three validators precommit nil',
        calls: [proposal('A', 0), precommits(null, 0, 'S1', 'S2', 'S3')],
        because:
          'These votes only start a timeout, so that late votes can still arrive. The next round begins when the timeout expires.',
      }),
      inRound(1, {
        name: 'the timeout fires',
        calls: [timeOutVotes(0), endRound(0)],
        because: 'The next round begins when the precommit timeout expires.',
      }),
      inRound(1, {
        name: 'the precommit timeout fires before the validator has prevoted',
        calls: [endRound(0)],
        because: 'The other validators have finished this round, so this validator moves on too.',
      }),
      inRound(3, {
        name: 'three validators prevote in round 3',
        calls: [prevotes(null, 3, 'S1', 'S2', 'S3')],
        because: 'At least two correct validators are in the later round, so this validator skips to it.',
      }),
      inRound(10, {
        name: 'three validators prevote in round 9, and then in round 10',
        calls: [prevotes(null, 9, 'S1', 'S2', 'S3'), prevotes(null, 10, 'S1', 'S2', 'S3')],
        because: 'Round 10 is later than round 9, so the validator skips ahead to join the others.',
      }),
      inRound(0, {
        name: 'one validator claims to be in round 5',
        calls: [prevotes(null, 5, 'S1'), precommits(null, 5, 'S1')],
        because: "Don't skip ahead when only one validator is in a later round. That validator may be Byzantine.",
      }),
      inRound(0, {
        name: 'two of six validators are in round 2',
        servers: validatorIds(6),
        calls: [prevotes(null, 2, 'S1', 'S2')],
        because: 'Skipping to a later round requires more than a third. Exactly a third is not enough.',
      }),
      inRound(0, {
        name: 'one of ten validators is in round 2',
        servers: validatorIds(10),
        calls: [prevotes(null, 2, 'S1')],
        because: 'Skipping to a later round requires more than a third. One out of ten is not enough.',
      }),
      validatorRow(
        {
          name: 'one validator is in round 2, and another one in round 5',
          calls: [prevotes(null, 2, 'S1'), prevotes(null, 5, 'S2')],
          because: 'Only one validator claims to be in round 5, and it may be Byzantine.',
        },
        (outcomes) =>
          (outcomes.at(-1) as Outcome).state.round >= 5
            ? 'it moved to round 5 or later; expected it to stay below round 5'
            : undefined,
      ),
      prevotesIn(
        2,
        'A',
      )({
        name: 'three prevotes and the proposal for round 2 arrive',
        calls: [prevotes('A', 2, 'S1', 'S2', 'S3'), proposal('A', 2)],
        because: 'The validator must skip to round 2, and prevote in that round.',
      }),
      inRound(0, {
        name: 'voting powers 4, 1, 1, 1: S2 and S3 are in round 2',
        state: weighted(4, 1, 1, 1),
        calls: [prevotes(null, 2, 'S2', 'S3')],
        because: 'Count voting power, not validators: 2 of 7 is not more than a third.',
      }),
      inRound(2, {
        name: 'voting powers 7, 1, 1, 1: S1 is in round 2',
        state: weighted(7, 1, 1, 1),
        calls: [prevotes(null, 2, 'S1')],
        because: 'Count voting power, not validators: S1 alone holds more than two thirds.',
      }),
      inRound(2, {
        name: 'three validators precommit in round 2',
        calls: [precommits(null, 2, 'S1', 'S2', 'S3')],
        because: 'At least two correct validators are in the later round, so this validator skips to it.',
      }),
    ],
  });
  await table({
    rule: tendermintRules.keeping,
    rows: [
      persistsFirstRow('prevote', {
        name: 'a prevote for nil',
        calls: [timedOut('propose', 0)],
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
      persistsFirstRow('precommit', {
        name: 'a precommit for nil',
        calls: [timeOutVotes(0)],
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
    ],
  });
});

test('ignores stale timeouts from an earlier step, round or height', () =>
  table({
    rule: tendermintRules.timeouts,
    rows: [
      prevotesIn(
        1,
        'none',
      )({
        name: 'the propose timeout of round 0 fires in round 1',
        calls: [timeOutVotes(0), endRound(0), timedOut('propose', 0)],
        because: 'A timeout from round 0 must be ignored in a later round.',
      }),
      prevotesIn(
        0,
        'A',
      )({
        name: 'the propose timeout fires after a valid proposal has arrived',
        calls: [proposal('A', 0), timedOut('propose', 0)],
        because: 'A validator prevotes only once per round.',
        explains: ['wrong-vote'],
      }),
      precommitsIn(
        1,
        'none',
      )({
        name: 'the prevote timeout of round 0 fires in round 1',
        calls: [timeOutVotes(0), endRound(0), proposal('A', 1), timedOut('prevote', 0)],
        because: 'A timeout from round 0 must be ignored in a later round.',
      }),
      precommitsIn(
        0,
        'A',
      )({
        name: 'the prevote timeout fires after a prevote quorum for A',
        calls: [locks('A', 0), timedOut('prevote', 0)],
        because: 'A validator precommits only once per round.',
        explains: ['wrong-vote'],
      }),
      inRound(1, {
        name: 'the precommit timeout of round 0 fires in round 1',
        calls: [timeOutVotes(0), endRound(0), timedOut('precommit', 0)],
        because: 'A timeout from round 0 must not end round 1.',
        explains: ['round-too-high'],
      }),
      inRound(0, {
        name: 'the precommit timeout of height 1 fires at height 2',
        state: twoHeights,
        calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2'), timedOut('precommit', 0)],
        because: 'The validator must decide height 1, and must then ignore the timeouts of that height.',
      }),
      validatorRow(
        {
          name: 'the propose timeout of height 1 fires at height 2',
          state: twoHeights,
          calls: [locks('A', 0), precommits('A', 0, 'S1', 'S2'), timedOut('propose', 0)],
          because: 'The validator must decide height 1, and must then ignore the timeouts of that height.',
        },
        (outcomes) => {
          const { height, round, step } = (outcomes.at(-1) as Outcome).state;
          const hasPrevoted = sentBy(outcomes.slice(-1), 'S4', 'prevote', 0).length > 0;
          return height === 2 && round === 0 && step === 'propose' && !hasPrevoted
            ? undefined
            : `after the timeout it is at height ${height}, round ${round}, step ${step}${hasPrevoted ? ', and sent a prevote' : ''}; expected height 2, round 0, step propose, and no prevote`;
        },
      ),
      prevotesIn(
        0,
        'nil',
        'A',
      )({
        name: 'the propose timeout fires; before any write for it has finished, the proposal arrives',
        calls: [withSlowWrite(timedOut('propose', 0)), proposal('A', 0)],
        because:
          'A validator prevotes only once per round. Other handlers run during an await, so check and change state.step together.',
        explains: ['wrong-vote'],
      }),
      precommitsIn(
        0,
        'nil',
        'A',
      )({
        name: 'the prevote timeout fires; before any write for it has finished, a prevote completes a quorum for A',
        calls: [
          proposal('A', 0),
          prevotes('A', 0, 'S1'),
          prevotes(null, 0, 'S2'),
          withSlowWrite(timedOut('prevote', 0)),
          prevotes('A', 0, 'S3'),
        ],
        because:
          'A validator precommits only once per round. Other handlers run during an await, so check and change state.step together.',
        explains: ['wrong-vote'],
      }),
    ],
  }));

// Persistence.

/** Requires the validator to send its own message of this type in round 0, after a write. */
function persistsFirstRow(type: MessageType, testCase: TestCase): ValidatorRow {
  const { self = 'S4' } = testCase;
  return validatorRow({ ...testCase, explains: ['send-before-write'] }, (outcomes) => {
    if (sentBy(outcomes, self, type, 0).length === 0)
      return plainProblem(`it sends no signed ${type} in round 0`, findMissingMessage(outcomes, type, 0));
    let isWritten = false;
    for (const [i, { effects }] of outcomes.entries()) {
      for (const effect of effects) {
        if (effect.kind === 'persist') isWritten = true;
        if (
          effect.kind === 'send' &&
          effect.message.type === type &&
          (effect.message as Signed<TendermintMessage>).signer === self &&
          !isWritten
        )
          return {
            kind: 'send-before-write',
            message: `it sent its ${type} without first writing to disk`,
            details: { type },
            wrong: attributeToCall(i, wrong.disk('signed')),
          };
      }
      // A write in one call does not cover the messages of the next call.
      isWritten = false;
    }
    return undefined;
  });
}

test('persists its proposal and its prevote before sending them', () =>
  table({
    rule: tendermintRules.keeping,
    rows: [
      persistsFirstRow('prevote', {
        name: 'a prevote',
        calls: [proposal('A', 0)],
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
      persistsFirstRow('prevote', {
        name: 'a prevote on an invalid proposal',
        calls: [proposal('invalid', 0)],
        because: 'Persist a vote before sending it. Otherwise the validator could vote differently after a crash.',
      }),
      persistsFirstRow('proposal', {
        name: 'a proposal',
        self: 'S1',
        calls: [],
        because:
          'Persist a proposal before sending it. Otherwise the validator could propose another value after a crash.',
      }),
    ],
  }));
