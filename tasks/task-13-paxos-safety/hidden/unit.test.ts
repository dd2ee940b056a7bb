import { canonicalText, paxosRules, sample, table, tagged, test, verdictRow, type Row } from '#harness/suite';
import type { BallotNumber, NodeId, PaxosEvent, PaxosRule, Value, VoteCast } from '#tasks/task-13-paxos-safety';
import { checkTraceTarget, explainTarget } from './fuzz.ts';
import { accept, explainRow, ignoring, promise, vote } from './rows.ts';

const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
const fourAcceptors: readonly NodeId[] = [...threeAcceptors, 'S4'];
const fiveAcceptors: readonly NodeId[] = [...fourAcceptors, 'S5'];
const elevenAcceptors: readonly NodeId[] = Array.from({ length: 11 }, (_, i) => `S${i + 1}`);

const votes = (n: BallotNumber, v: Value, ...voters: readonly NodeId[]): readonly VoteCast[] =>
  voters.map((from) => vote(from, n, v));

/** Returns events in which the given acceptors promise ballot `n` and report no vote, and then `v` is proposed. */
const openBallot = (n: BallotNumber, v: Value, ...promisers: readonly NodeId[]): readonly PaxosEvent[] => [
  ...promisers.map((from) => promise(from, n)),
  accept(n, v),
];

interface Example {
  readonly name: string;
  readonly acceptors?: readonly NodeId[];
  readonly events: readonly PaxosEvent[];
  readonly because: string;
  /** For a valid history, this names the rule that it only seems to break. */
  readonly explains?: readonly string[];
}

/** Returns a builder for rows whose history breaks the given rule, or no rule if it is null. */
const rowBreaking =
  (breaks: PaxosRule | null) =>
  ({ name, acceptors = threeAcceptors, events, because, explains }: Example): Row => ({
    ...verdictRow({ name, trace: { acceptors, events }, breaks, because }),
    explains: explains ?? [breaks ? 'missed-violation' : 'accuses-correct-history'],
  });
const validRow = rowBreaking(null);

// Three ballots: "b" is chosen in ballot 2, so ballot 3 must propose it.

/** Ballot `first` gets one vote for "a". The next ballot gets two for "b", which is chosen. */
const bIsChosen = (first: BallotNumber): readonly PaxosEvent[] => [
  ...openBallot(first, 'a', 'S1', 'S2'),
  vote('S1', first, 'a'),
  ...openBallot(first + 1, 'b', 'S2', 'S3'),
  ...votes(first + 1, 'b', 'S2', 'S3'),
];
const thirdBallotPromises = (first: BallotNumber): readonly PaxosEvent[] => [
  promise('S1', first + 2, [first, 'a']),
  promise('S2', first + 2, [first + 1, 'b']),
];
const [untilBIsChosen, ballot3Promises] = [bIsChosen(1), thirdBallotPromises(1)];
/** The same history with ballots 9 to 11, to catch ballots compared as strings. */
const upToBallot11Promises = [...bIsChosen(9), ...thirdBallotPromises(9)];

const brokenPromiseRow = rowBreaking('PROMISE-MONO');
const twoValuesRow = rowBreaking('ONE-VALUE');

const promiseAndValueRows = [
  brokenPromiseRow({
    name: 'S2 has promised ballot 2, and accepts ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), vote('S2', 1, 'a')],
    because: 'The acceptor promised not to accept any ballot below 2.',
  }),
  brokenPromiseRow({
    name: 'S2 promises ballot 9, and accepts ballot 1 much later',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      promise('S2', 9),
      ...votes(1, 'a', 'S1', 'S3'),
      promise('S1', 9, [1, 'a']),
      vote('S2', 1, 'a'),
    ],
    because: "A promise doesn't expire.",
  }),
  brokenPromiseRow({
    name: 'S2 promises ballot 3, then promises ballot 2, and then accepts ballot 2',
    events: [promise('S2', 3), ...openBallot(2, 'a', 'S1', 'S2'), vote('S2', 2, 'a')],
    because: 'Promising ballot 2 does not cancel the promise for ballot 3.',
  }),
  brokenPromiseRow({
    name: 'S2 has promised ballot 10, and accepts ballot 9',
    events: [...openBallot(9, 'a', 'S1', 'S2'), promise('S2', 10), vote('S2', 9, 'a')],
    because: 'Compare ballots as numbers: 9 is lower than 10.',
  }),
  validRow({
    name: 'S2 has promised ballot 2, and S1 accepts ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), vote('S1', 1, 'a')],
    because: "S2's promise does not bind S1, so S1 may accept ballot 1.",
    explains: ['PROMISE-MONO'],
  }),
  validRow({
    name: 'S2 accepts ballot 1, and promises ballot 2 afterwards',
    events: [...openBallot(1, 'a', 'S1', 'S2'), vote('S2', 1, 'a'), promise('S2', 2, [1, 'a'])],
    because: 'A promise restricts only the votes that come after it.',
    explains: ['PROMISE-MONO'],
  }),
  validRow({
    name: 'S2 has promised ballot 2, and accepts it',
    events: [...openBallot(2, 'a', 'S1', 'S2'), vote('S2', 2, 'a')],
    because: 'S2 promised not to accept ballots below 2. Ballot 2 itself is allowed.',
    explains: ['PROMISE-MONO'],
  }),
  twoValuesRow({
    name: '"a" and "b" are proposed under ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), accept(1, 'b')],
    because: 'A ballot may have only one proposed value.',
  }),
  twoValuesRow({
    name: '0 and false are proposed under ballot 1',
    events: [...openBallot(1, 0, 'S1', 'S2'), accept(1, false)],
    because: 'These are different values, even though both are falsy.',
  }),
  twoValuesRow({
    name: 'null and "" are proposed under ballot 1',
    events: [...openBallot(1, null, 'S1', 'S2'), vote('S1', 1, null), accept(1, '')],
    because: 'These are different values, even though both are falsy.',
  }),
  twoValuesRow({
    name: '"a" is proposed under ballot 1, and much later "b" is proposed under ballot 1',
    events: [...untilBIsChosen, ...ballot3Promises, accept(1, 'b')],
    because: 'A ballot may have only one proposed value, even after higher ballots have started.',
  }),
  validRow({
    name: '"a" is proposed twice under ballot 1',
    events: [...openBallot(1, 'a', 'S1', 'S2'), accept(1, 'a')],
    because: 'An accept request may be sent again.',
    explains: ['ONE-VALUE'],
  }),
].map((row) => tagged('promise-or-value', row));

const unusualRows = [
  validRow({ name: 'the history is empty', events: [], because: 'An empty history breaks no rule.' }),
  validRow({
    name: 'S1 promises ballot 1 twice',
    events: [promise('S1', 1), promise('S1', 1), promise('S2', 1), accept(1, 'a'), vote('S1', 1, 'a')],
    because: 'An acceptor may repeat a promise.',
  }),
  validRow({
    name: 'S1 promises ballot 2 and then ballot 1, and breaks neither promise',
    events: [promise('S1', 2), promise('S1', 1), promise('S2', 1), accept(1, 'a'), vote('S2', 1, 'a')],
    because: 'An acceptor may make promises in any order. A promise restricts only which ballots it may accept.',
    explains: ['PROMISE-MONO'],
  }),
  validRow({
    name: '"a" and "b" each get votes from only a minority',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      vote('S3', 2, 'b'),
    ],
    because: 'Acceptors may hold different values, as long as at most one is chosen.',
    explains: ['AGREE'],
  }),
  validRow({
    name: 'each of the three acceptors votes under a different ballot, for "a" or "b"',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      vote('S2', 2, 'b'),
      promise('S1', 3, [1, 'a']),
      promise('S3', 3),
      accept(3, 'a'),
      vote('S3', 3, 'a'),
    ],
    because: 'No value is chosen, and no event breaks a rule.',
  }),
  validRow({
    name: 'S3 accepts without having promised',
    events: [...openBallot(1, 'a', 'S1', 'S2'), ...votes(1, 'a', 'S3', 'S1')],
    because: 'An acceptor may accept without having received the prepare. S1 and S2 have promised, which is enough.',
  }),
  validRow({
    name: 'a majority reports no value, an extra promise reports "a", and ballot 2 proposes "b"',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      promise('S2', 2),
      promise('S3', 2),
      promise('S1', 2, [1, 'a']),
      accept(2, 'b'),
      vote('S2', 2, 'b'),
    ],
    because: 'S2 and S3 are a majority and report no accepted value, so "a" can no longer be chosen.',
    explains: ['P2C'],
  }),
  validRow({
    name: 'all three acceptors promise ballot 3, which proposes the older of two reported values',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      vote('S2', 2, 'b'),
      ...ballot3Promises,
      promise('S3', 3),
      accept(3, 'a'),
    ],
    because:
      'It is enough that some majority allows the value. In the promises of S1 and S3, "a" is the value with the highest ballot.',
    explains: ['P2C'],
  }),
  validRow({
    name: 'a promise that reports "a" arrives after "b" was proposed',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      promise('S1', 2, [1, 'a']),
      vote('S2', 2, 'b'),
    ],
    because: 'When "b" was proposed, a majority had promised without reporting an accepted value.',
    explains: ['P2C'],
  }),
  validRow({
    name: 'ballot 1 begins after ballot 2',
    events: [...openBallot(2, 'b', 'S1', 'S2'), vote('S1', 2, 'b'), promise('S3', 1)],
    because: 'Ballots may begin in any order.',
  }),
  validRow({
    name: 'acceptors make promises, but no value is proposed',
    events: [promise('S1', 1), promise('S2', 2), promise('S3', 3)],
    because: 'A ballot may end without a chosen value.',
  }),
  validRow({
    name: 'the ballot numbers are not consecutive',
    events: [
      ...openBallot(7, 'a', 'S1', 'S2'),
      ...votes(7, 'a', 'S1', 'S2'),
      promise('S2', 40, [7, 'a']),
      promise('S3', 40),
      accept(40, 'a'),
      vote('S3', 40, 'a'),
    ],
    because: 'Only the order of ballots matters.',
  }),
].map((row) => tagged('unusual-history', row));

const checkHistories = (rows: readonly Row[], laterRules: readonly PaxosRule[] = []): Promise<void> =>
  table({ rule: paxosRules.proof, rows: rows.map((row) => ignoring(laterRules, row)) });

test('detects violations of PROMISE-MONO and ONE-VALUE', async () => {
  await checkHistories([...promiseAndValueRows, ...unusualRows], ['AGREE', 'P2C']);
  await sample(checkTraceTarget(['broken promise', 'second value'], ['AGREE', 'P2C']), 20);
});

const twoChosenRow = rowBreaking('AGREE');
/** S2 has voted for "a" in ballot 1, but its next promise omits that vote. */
const voteOmitted: readonly PaxosEvent[] = [
  ...openBallot(1, 'a', 'S1', 'S2'),
  ...votes(1, 'a', 'S1', 'S2'),
  ...openBallot(2, 'b', 'S2', 'S3'),
];

const secondChoiceRows = [
  twoChosenRow({
    name: '"a" is chosen by S1 and S2; then S2 and S3 accept "b"',
    events: [...voteOmitted, ...votes(2, 'b', 'S2', 'S3')],
    because: 'S2\'s earlier vote for "a" still counts after it accepts "b", so both values are chosen.',
  }),
  twoChosenRow({
    name: '"a" is chosen by S1 and S2; then S3 accepts "b" before S2 does',
    events: [...voteOmitted, ...votes(2, 'b', 'S3', 'S2')],
    because: 'S2\'s earlier vote for "a" still counts after it accepts "b".',
  }),
  twoChosenRow({
    name: '"a" is chosen by S1 and S2; then all three accept "b"',
    events: [...voteOmitted, ...votes(2, 'b', 'S3', 'S1', 'S2')],
    because: 'No acceptor holds "a" any more, but "a" was still chosen.',
  }),
  twoChosenRow({
    name: '"a" is chosen, then "b" is chosen, and finally all acceptors hold "a" again',
    events: [
      ...voteOmitted,
      ...votes(2, 'b', 'S3', 'S2'),
      promise('S1', 3, [1, 'a']),
      promise('S2', 3),
      accept(3, 'a'),
      ...votes(3, 'a', 'S1', 'S2', 'S3'),
    ],
    because: "Find chosen values from all votes in the history, not from the acceptors' final state.",
  }),
  twoChosenRow({
    name: 'ballot 2 chooses "b", and then S2\'s late vote makes ballot 1 choose "a"',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      vote('S1', 1, 'a'),
      promise('S2', 2),
      promise('S3', 2),
      accept(2, 'b'),
      ...votes(2, 'b', 'S2', 'S3'),
      vote('S2', 1, 'a'),
    ],
    because: 'The late vote completes a majority for "a", but "b" is already chosen.',
  }),
  twoChosenRow({
    name: 'two majorities of five acceptors choose different values, and share only S3',
    acceptors: fiveAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      ...votes(1, 'a', 'S1', 'S2', 'S3'),
      ...openBallot(2, 'b', 'S3', 'S4', 'S5'),
      ...votes(2, 'b', 'S5', 'S4', 'S3'),
    ],
    because: 'S3 voted for both values, and both votes count.',
  }),
  twoChosenRow({
    name: '"b" is chosen under ballot 2, and only then "a" under ballot 1',
    events: [
      ...openBallot(1, 'a', 'S1', 'S2'),
      vote('S2', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3'),
      ...votes(2, 'b', 'S2', 'S3'),
      vote('S1', 1, 'a'),
    ],
    because:
      'S1 breaks no promise, but its late vote completes a majority for "a". The second chosen value may ' +
      'have the lower ballot.',
  }),
  twoChosenRow({
    name: 'null is chosen, and then 0 is chosen',
    events: [
      ...openBallot(1, null, 'S1', 'S2'),
      ...votes(1, null, 'S1', 'S2'),
      ...openBallot(2, 0, 'S2', 'S3'),
      ...votes(2, 0, 'S2', 'S3'),
    ],
    because: 'These are different values, even though both are falsy.',
  }),
  twoChosenRow({
    name: '"a" is chosen under ballot 9, and then "b" under ballot 10',
    events: [
      ...openBallot(9, 'a', 'S1', 'S2'),
      ...votes(9, 'a', 'S1', 'S2'),
      ...openBallot(10, 'b', 'S2', 'S3'),
      ...votes(10, 'b', 'S2', 'S3'),
    ],
    because: 'S2 voted for both values, and both votes count.',
  }),
  validRow({
    name: '"b" is chosen under ballot 2, and again under ballot 3',
    events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'b'), ...votes(3, 'b', 'S1', 'S2')],
    because: 'The same value may be chosen again under ballot 3.',
    explains: ['AGREE'],
  }),
  twoChosenRow({
    name: 'three of four acceptors choose "a", and then three choose "b"',
    acceptors: fourAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      ...votes(1, 'a', 'S1', 'S2', 'S3'),
      ...openBallot(2, 'b', 'S2', 'S3', 'S4'),
      ...votes(2, 'b', 'S4', 'S3', 'S2'),
    ],
    because: 'Two of four are not a majority, so the third vote for "b" breaks the rule.',
    explains: ['missed-violation', 'accuses-wrong-event'],
  }),
];

test('detects two chosen values, even when votes were overwritten', async () => {
  await checkHistories(secondChoiceRows, ['P2C']);
  await sample(checkTraceTarget(['unreported vote'], ['P2C']), 20);
});

/** S1 votes for "v" under ballot 1, S3 for "w" under ballot 2, S2 for "v" under ballot 3. */
const scatteredVotes: readonly PaxosEvent[] = [
  ...openBallot(1, 'v', 'S1', 'S2'),
  vote('S1', 1, 'v'),
  ...openBallot(2, 'w', 'S2', 'S3'),
  vote('S3', 2, 'w'),
  promise('S1', 3, [1, 'v']),
  promise('S2', 3),
  accept(3, 'v'),
  vote('S2', 3, 'v'),
];

const voteCountRows = [
  validRow({
    name: '"v" gets one vote each under ballots 1 and 3, and "w" gets one under ballot 2',
    events: scatteredVotes,
    because: 'Nothing is chosen: no ballot has two votes.',
    explains: ['AGREE'],
  }),
  tagged(
    'choice-after-scattered-votes',
    validRow({
      name: '"v" gets one vote each under ballots 1 and 3; then S1 and S3 choose "w" under ballot 4',
      // S1 has promised ballot 3 and voted for nothing since.
      events: [
        ...scatteredVotes,
        promise('S1', 4, [1, 'v']),
        promise('S3', 4, [2, 'w']),
        accept(4, 'w'),
        ...votes(4, 'w', 'S1', 'S3'),
      ],
      because: '"v" has two votes, but under different ballots, so it was never chosen. Only "w" is chosen.',
      explains: ['AGREE'],
    }),
  ),
  tagged(
    'choice-after-scattered-votes',
    validRow({
      name: '"v" gets one vote each under ballots 1 and 3; then all three acceptors choose "w" under ballot 4',
      events: [
        ...scatteredVotes,
        promise('S1', 4, [1, 'v']),
        promise('S3', 4, [2, 'w']),
        accept(4, 'w'),
        ...votes(4, 'w', 'S1', 'S3', 'S2'),
      ],
      because: 'Only "w" has a majority under one ballot.',
      explains: ['AGREE'],
    }),
  ),
  validRow({
    name: 'S1 votes for "v" under two ballots, and "w" is chosen',
    events: [
      ...openBallot(1, 'v', 'S1', 'S2'),
      vote('S1', 1, 'v'),
      promise('S1', 2, [1, 'v']),
      promise('S2', 2),
      accept(2, 'v'),
      vote('S1', 2, 'v'),
      ...openBallot(3, 'w', 'S2', 'S3'),
      ...votes(3, 'w', 'S2', 'S3'),
    ],
    because: 'Both votes for "v" come from S1, and one acceptor is not a majority.',
    explains: ['AGREE'],
  }),
  tagged(
    'duplicate-vote',
    validRow({
      name: 'S1\'s vote for "a" appears twice, and then "b" is chosen',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        vote('S1', 1, 'a'),
        vote('S1', 1, 'a'),
        ...openBallot(2, 'b', 'S2', 'S3'),
        ...votes(2, 'b', 'S2', 'S3'),
      ],
      because: 'Repeated votes from one acceptor count once.',
      explains: ['AGREE'],
    }),
  ),
  validRow({
    name: 'two of four acceptors vote for "a" under ballot 1, and the other two under ballot 2',
    acceptors: fourAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      ...votes(1, 'a', 'S1', 'S4'),
      promise('S2', 2),
      promise('S3', 2),
      promise('S4', 2, [1, 'a']),
      accept(2, 'a'),
      ...votes(2, 'a', 'S2', 'S3'),
    ],
    because: 'Two out of four is not a majority, and only one value was proposed.',
    explains: ['AGREE'],
  }),
  validRow({
    name: 'one of four acceptors votes for "a" under ballot 1; the other three vote for "b" under ballot 2',
    acceptors: fourAcceptors,
    events: [
      ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
      vote('S1', 1, 'a'),
      ...openBallot(2, 'b', 'S2', 'S3', 'S4'),
      ...votes(2, 'b', 'S2', 'S3', 'S4'),
    ],
    because: 'Only one of four acceptors voted for "a", so only "b" is chosen.',
    explains: ['AGREE'],
  }),
  validRow({
    name: 'two of eleven acceptors vote for "a", and later six vote for "b"',
    acceptors: elevenAcceptors,
    events: [
      ...openBallot(1, 'a', ...elevenAcceptors.slice(0, 6)),
      ...votes(1, 'a', 'S1', 'S2'),
      ...openBallot(2, 'b', ...elevenAcceptors.slice(5)),
      ...votes(2, 'b', ...elevenAcceptors.slice(5)),
    ],
    because: 'Two out of eleven is not a majority, so only "b" is chosen.',
    explains: ['AGREE'],
  }),
  rowBreaking('AGREE')({
    name: 'all eleven acceptors vote for "a"; six omit that vote from their next promise, and vote for "b"',
    acceptors: elevenAcceptors,
    events: [
      ...openBallot(1, 'a', ...elevenAcceptors),
      ...votes(1, 'a', ...elevenAcceptors),
      ...openBallot(2, 'b', ...elevenAcceptors.slice(5)),
      ...votes(2, 'b', ...elevenAcceptors.slice(5)),
    ],
    because: 'All acceptors accepted "a" and a majority accepted "b", so both values are chosen.',
  }),
  rowBreaking('AGREE')({
    name: 'the only acceptor votes for "a", omits that vote from its next promise, and votes for "b"',
    acceptors: ['S1'],
    events: [...openBallot(1, 'a', 'S1'), vote('S1', 1, 'a'), ...openBallot(2, 'b', 'S1'), vote('S1', 2, 'b')],
    because: 'With one acceptor, the first vote of a ballot is already a majority.',
  }),
  rowBreaking('AGREE')({
    name: '"v" is chosen under ballot 1; "w" gets one vote under ballot 2 and two under ballot 3',
    events: [
      ...openBallot(1, 'v', 'S1', 'S2'),
      ...votes(1, 'v', 'S1', 'S2'),
      ...openBallot(2, 'w', 'S2', 'S3'),
      vote('S3', 2, 'w'),
      promise('S3', 3, [2, 'w']),
      promise('S2', 3),
      accept(3, 'w'),
      vote('S2', 3, 'w'),
      vote('S3', 3, 'w'),
    ],
    because: 'Ballot 3 gets two votes, so "w" is chosen as well as "v".',
    explains: ['missed-violation', 'accuses-wrong-event'],
  }),
];

test('counts votes separately for each ballot', () =>
  checkHistories([...unusualRows, ...voteCountRows, ...promiseAndValueRows], ['P2C']));

const unsafeProposalRow = rowBreaking('P2C');

test('detects a proposal that is not justified by a majority of promises', async () => {
  await checkHistories([
    unsafeProposalRow({
      name: 'ballot 2 proposes "b" without any promises',
      events: [...openBallot(1, 'a', 'S1', 'S2'), accept(2, 'b')],
      because: 'No acceptor has promised ballot 2, so "a" may still be chosen under ballot 1.',
    }),
    unsafeProposalRow({
      name: 'ballot 2 proposes "b" with a promise from one of three acceptors',
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), accept(2, 'b')],
      because: 'One of three is not a majority: the other two may still choose "a".',
    }),
    unsafeProposalRow({
      name: "ballot 2 proposes with only S3's promise, which appears twice",
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), promise('S3', 2), accept(2, 'b')],
      because: 'Repeated promises from one acceptor count once.',
    }),
    unsafeProposalRow({
      name: 'ballot 2 proposes with promises from two of four acceptors',
      acceptors: fourAcceptors,
      events: [...openBallot(1, 'a', 'S1', 'S2', 'S3'), promise('S3', 2), promise('S4', 2), accept(2, 'b')],
      because: 'Half of the acceptors is not a majority.',
    }),
    unsafeProposalRow({
      name: 'the second promise comes after the proposal',
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), accept(2, 'b'), promise('S2', 2)],
      because: 'When "b" was proposed, S1 and S2 could still choose "a".',
    }),
    unsafeProposalRow({
      name: 'a promise reports "a", but ballot 2 proposes "b"',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        vote('S1', 1, 'a'),
        promise('S1', 2, [1, 'a']),
        promise('S2', 2),
        accept(2, 'b'),
      ],
      because: '"a" may be chosen by S1 and S3.',
    }),
    unsafeProposalRow({
      name: 'the promises report "a" and "b", and ballot 3 proposes the older value, "a"',
      events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'a')],
      because: 'The proposer must use the value with the highest ballot. That is "b", which is already chosen.',
    }),
    unsafeProposalRow({
      name: 'the promises report "a" and "b", but ballot 3 proposes "c"',
      events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'c')],
      because: '"b" is chosen, so higher ballots must propose "b".',
    }),
    unsafeProposalRow({
      name: 'the promises report "a" from ballot 9 and "b" from ballot 10, and ballot 11 proposes "a"',
      events: [...upToBallot11Promises, accept(11, 'a')],
      because: 'Ballot 10 is higher than ballot 9, and its value "b" is chosen.',
    }),
    validRow({
      name: 'the promises report "a" from ballot 9 and "b" from ballot 10, and ballot 11 proposes "b"',
      events: [...upToBallot11Promises, accept(11, 'b')],
      because: 'Ballot 10 is higher than ballot 9, so the proposer must use "b".',
    }),
    unsafeProposalRow({
      name: 'two promises report "a" and one reports the newer "b", but ballot 3 proposes "a"',
      acceptors: fiveAcceptors,
      events: [
        ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
        ...votes(1, 'a', 'S1', 'S2'),
        ...openBallot(2, 'b', 'S3', 'S4', 'S5'),
        ...votes(2, 'b', 'S3', 'S4'),
        promise('S1', 3, [1, 'a']),
        promise('S2', 3, [1, 'a']),
        promise('S3', 3, [2, 'b']),
        accept(3, 'a'),
      ],
      because:
        '"b" may have been chosen by S3, S4 and S5. The proposer must use the value with the highest ballot, not the most common value.',
    }),
    ...[null, 0, '', false].map((v) =>
      unsafeProposalRow({
        name: `a promise reports ${canonicalText(v)}, but ballot 2 proposes "b"`,
        events: [
          ...openBallot(1, v, 'S1', 'S2'),
          vote('S1', 1, v),
          promise('S1', 2, [1, v]),
          promise('S2', 2),
          accept(2, 'b'),
        ],
        because: 'If acceptedN is not null, a value was accepted, even if that value is null or falsy.',
      }),
    ),
    unsafeProposalRow({
      name: 'ballot 3 proposes, but the promises were for ballot 2',
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), promise('S3', 2), accept(3, 'c')],
      because: 'No acceptor has promised ballot 3, so another value may still be chosen under ballot 2.',
    }),
  ]);
  await sample(checkTraceTarget(['own value', 'own value', 'too few promises']), 24);
  await checkHistories([
    unsafeProposalRow({
      name: '"a" is chosen, and ballot 2 proposes "b", but the promises were for ballot 3',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        ...votes(1, 'a', 'S1', 'S2'),
        promise('S2', 3),
        promise('S3', 3),
        accept(2, 'b'),
      ],
      because: "Only the promises for a proposal's own ballot count, and no acceptor has promised ballot 2.",
    }),
  ]);
});

test('tells unusual histories from those that break a rule', async () => {
  await checkHistories([
    ...unusualRows,
    ...promiseAndValueRows,
    ...secondChoiceRows,
    ...voteCountRows,
    unsafeProposalRow({
      name: 'all three acceptors promise ballot 2, two of them report "a", and ballot 2 proposes "b"',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        ...votes(1, 'a', 'S1', 'S2'),
        promise('S1', 2, [1, 'a']),
        promise('S2', 2, [1, 'a']),
        ...openBallot(2, 'b', 'S3'),
      ],
      because: 'Every majority of these promises reports "a".',
    }),
  ]);
  await sample(checkTraceTarget([undefined]), 5);
  await sample(checkTraceTarget(['broken promise', 'second value']), 20);
  await sample(checkTraceTarget(['unreported vote']), 20);
});

// Explaining which acceptors forced a value.

test('reports which acceptors forced the proposer to use each value', async () => {
  await table({
    rule: paxosRules.overlap,
    rows: [
      explainRow(
        'a single ballot',
        { acceptors: threeAcceptors, events: openBallot(1, 'a', 'S1', 'S2') },
        [{ n: 1, by: [] }],
        'Nothing was accepted, so no acceptor forced the value.',
      ),
      explainRow(
        'ballot 2 proposes before ballot 1 does',
        {
          acceptors: threeAcceptors,
          events: [
            promise('S3', 2),
            promise('S1', 1),
            promise('S2', 1),
            promise('S2', 2),
            accept(2, 'b'),
            accept(1, 'a'),
          ],
        },
        [
          { n: 2, by: [] },
          { n: 1, by: [] },
        ],
        'The proposals are explained in the order of the history.',
      ),
      explainRow(
        'nothing is proposed',
        { acceptors: threeAcceptors, events: [promise('S1', 1)] },
        [],
        'There is no proposal to explain.',
      ),
      explainRow(
        '"b" is chosen under ballot 2, and S1 and S2 promise ballot 3',
        {
          acceptors: threeAcceptors,
          events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'b'), ...votes(3, 'b', 'S1', 'S2')],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: [] },
          { n: 3, by: ['S2'] },
        ],
        'S2 reports "b" under the highest ballot, so S2 forces the value. S1 reports a lower ballot.',
      ),
      explainRow(
        '"b" is chosen under ballot 10, and S1 and S2 promise ballot 11',
        { acceptors: threeAcceptors, events: [...upToBallot11Promises, accept(11, 'b')] },
        [
          { n: 9, by: [] },
          { n: 10, by: [] },
          { n: 11, by: ['S2'] },
        ],
        "Ballot 10 is higher than ballot 9, so S1's report does not force the value.",
      ),
      explainRow(
        '"b" is chosen under ballot 2, and S2 and S3 promise ballot 3',
        {
          acceptors: threeAcceptors,
          events: [...untilBIsChosen, promise('S3', 3, [2, 'b']), promise('S2', 3, [2, 'b']), accept(3, 'b')],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: [] },
          { n: 3, by: ['S2', 'S3'] },
        ],
        'S2 and S3 both report "b" under the highest ballot.',
      ),
      explainRow(
        'two majorities of five acceptors have two acceptors in common',
        {
          acceptors: fiveAcceptors,
          events: [
            ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
            ...votes(1, 'a', 'S1', 'S2', 'S3'),
            promise('S2', 2, [1, 'a']),
            promise('S3', 2, [1, 'a']),
            promise('S5', 2),
            accept(2, 'a'),
          ],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: ['S2', 'S3'] },
        ],
        'S2 and S3 are in both majorities.',
      ),
      explainRow(
        'the value is null',
        {
          acceptors: threeAcceptors,
          events: [
            ...openBallot(1, null, 'S1', 'S2'),
            vote('S2', 1, null),
            promise('S2', 2, [1, null]),
            promise('S3', 2),
            accept(2, null),
          ],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: ['S2'] },
        ],
        'S2 has accepted null, which is a valid value.',
      ),
      explainRow(
        'the promises report the same value under two ballots',
        {
          acceptors: threeAcceptors,
          events: [
            ...openBallot(1, 'a', 'S1', 'S2'),
            vote('S1', 1, 'a'),
            promise('S1', 2, [1, 'a']),
            promise('S3', 2),
            accept(2, 'a'),
            vote('S3', 2, 'a'),
            promise('S1', 3, [1, 'a']),
            promise('S3', 3, [2, 'a']),
            accept(3, 'a'),
          ],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: ['S1'] },
          { n: 3, by: ['S3'] },
        ],
        'Only acceptors that report the highest ballot force a value. S3 reports ballot 2, and S1 a lower one.',
      ),
      explainRow(
        'an accept request is resent after a late promise reports a value',
        {
          acceptors: threeAcceptors,
          events: [
            ...openBallot(1, 'a', 'S1', 'S2'),
            vote('S3', 1, 'a'),
            ...openBallot(2, 'a', 'S1', 'S2'),
            promise('S3', 2, [1, 'a']),
            accept(2, 'a'),
          ],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: [] },
        ],
        'Before the first proposal of ballot 2, no promise for that ballot reported an accepted value.',
      ),
      explainRow(
        'only a promise for a different ballot reports a value',
        {
          acceptors: threeAcceptors,
          events: [
            ...openBallot(1, 'a', 'S1', 'S2'),
            vote('S1', 1, 'a'),
            promise('S1', 3, [1, 'a']),
            ...openBallot(2, 'a', 'S2', 'S3'),
          ],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: [] },
        ],
        "Promises for ballot 3 don't affect the explanation of ballot 2.",
      ),
    ],
  });
  await sample(explainTarget, 20);
});
