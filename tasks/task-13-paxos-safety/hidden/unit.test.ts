import { canonicalText, paxosRules, sample, table, tagged, test, verdictRow, type Row } from '#harness/suite';
import type { BallotNumber, NodeId, PaxosEvent, PaxosRule, Value, VoteCast } from '#tasks/task-13-paxos-safety';
import { accept, explainRow, promise, vote } from './rows.ts';
import { explanations, verdicts } from './fuzz.ts';

const three: readonly NodeId[] = ['S1', 'S2', 'S3'];
const four: readonly NodeId[] = [...three, 'S4'];
const five: readonly NodeId[] = [...four, 'S5'];
const eleven: readonly NodeId[] = Array.from({ length: 11 }, (_, i) => `S${i + 1}`);

const votes = (n: BallotNumber, v: Value, ...by: readonly NodeId[]): readonly VoteCast[] =>
  by.map((from) => vote(from, n, v));

/** The given acceptors promise ballot `n` and report no vote. Then `v` is proposed. */
const openBallot = (n: BallotNumber, v: Value, ...promisers: readonly NodeId[]): readonly PaxosEvent[] => [
  ...promisers.map((from) => promise(from, n)),
  accept(n, v),
];

interface Example {
  readonly name: string;
  readonly acceptors?: readonly NodeId[];
  readonly events: readonly PaxosEvent[];
  readonly because: string;
}

const row =
  (breaks: PaxosRule | null) =>
  ({ name, acceptors = three, events, because }: Example): Row =>
    verdictRow({ name, trace: { acceptors, events }, breaks, because });
const validRow = row(null);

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

test('sees where a promise or a ballot’s one value is broken', async () => {
  const promiseBroken = row('PROMISE-MONO');
  const twoValues = row('ONE-VALUE');
  await table({
    rule: paxosRules.proof,
    rows: [
      promiseBroken({
        name: 'S2 has promised ballot 2, and accepts ballot 1',
        events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), vote('S2', 1, 'a')],
        because: 'The acceptor promised not to accept any ballot below 2.',
      }),
      promiseBroken({
        name: 'S2 has promised ballot 9, and accepts ballot 1, much later',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
          promise('S2', 9),
          ...votes(1, 'a', 'S1', 'S3'),
          promise('S1', 9, [1, 'a']),
          vote('S2', 1, 'a'),
        ],
        because: 'A promise doesn’t expire.',
      }),
      promiseBroken({
        name: 'S2 promises ballot 3 and then ballot 2 too, and accepts ballot 2',
        events: [promise('S2', 3), ...openBallot(2, 'a', 'S1', 'S2'), vote('S2', 2, 'a')],
        because: 'A promise of ballot 2 doesn’t take back that of ballot 3.',
      }),
      promiseBroken({
        name: 'S2 has promised ballot 10, and accepts ballot 9',
        events: [...openBallot(9, 'a', 'S1', 'S2'), promise('S2', 10), vote('S2', 9, 'a')],
        because: 'Compare ballots as numbers: 9 is lower than 10.',
      }),
      validRow({
        name: 'S2 has promised ballot 2, and S1 accepts ballot 1',
        events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), vote('S1', 1, 'a')],
        because: 'S1 has promised nothing that forbids it.',
      }),
      validRow({
        name: 'S2 accepts ballot 1, and promises ballot 2 afterwards',
        events: [...openBallot(1, 'a', 'S1', 'S2'), vote('S2', 1, 'a'), promise('S2', 2, [1, 'a'])],
        because: 'A promise only forbids what is accepted after it.',
      }),
      validRow({
        name: 'S2 has promised ballot 2, and accepts it',
        events: [...openBallot(2, 'a', 'S1', 'S2'), vote('S2', 2, 'a')],
        because: 'It promised to accept nothing below ballot 2. Ballot 2 itself is allowed.',
      }),
      twoValues({
        name: '"a" and "b" are proposed under ballot 1',
        events: [...openBallot(1, 'a', 'S1', 'S2'), accept(1, 'b')],
        because: 'One ballot proposes one value.',
      }),
      twoValues({
        name: '0 and false are proposed under ballot 1',
        events: [...openBallot(1, 0, 'S1', 'S2'), accept(1, false)],
        because: 'These are different values, even though both are falsy.',
      }),
      twoValues({
        name: 'null and "" are proposed under ballot 1',
        events: [...openBallot(1, null, 'S1', 'S2'), vote('S1', 1, null), accept(1, '')],
        because: 'These are different values, even though both are falsy.',
      }),
      twoValues({
        name: '"a" is proposed under ballot 1, and "b" much later',
        events: [...untilBIsChosen, ...ballot3Promises, accept(1, 'b')],
        because: 'One ballot proposes one value, however much has happened since.',
      }),
      validRow({
        name: '"a" is proposed twice under ballot 1',
        events: [...openBallot(1, 'a', 'S1', 'S2'), accept(1, 'a')],
        because: 'An accept request may be sent again.',
      }),
    ],
  });
  await sample(verdicts('broken promise', 'second value'), 20);
});

test('sees proposals that no majority makes safe', async () => {
  const unsafe = row('P2C');
  await table({
    rule: paxosRules.proof,
    rows: [
      unsafe({
        name: 'ballot 2 proposes "b", and has no promise at all',
        events: [...openBallot(1, 'a', 'S1', 'S2'), accept(2, 'b')],
        because: 'Ballot 2 proposed without any promises, so ballot 1 may still choose "a".',
      }),
      unsafe({
        name: 'ballot 2 proposes "b" with one promise of three',
        events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), accept(2, 'b')],
        because: 'One of three is not a majority: the other two may still choose "a".',
      }),
      unsafe({
        name: 'ballot 2 has the promise of S3 twice',
        events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), promise('S3', 2), accept(2, 'b')],
        because: 'Repeated promises from one acceptor count once.',
      }),
      unsafe({
        name: 'ballot 2 has two promises of four',
        acceptors: four,
        events: [...openBallot(1, 'a', 'S1', 'S2', 'S3'), promise('S3', 2), promise('S4', 2), accept(2, 'b')],
        because: 'Half of the acceptors is not a majority.',
      }),
      unsafe({
        name: 'the second promise comes after the proposal',
        events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), accept(2, 'b'), promise('S2', 2)],
        because: 'When "b" was proposed, S1 and S2 could still choose "a".',
      }),
      unsafe({
        name: 'ballot 2 is told of "a", and proposes "b"',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S1', 1, 'a'),
          promise('S1', 2, [1, 'a']),
          promise('S2', 2),
          accept(2, 'b'),
        ],
        because: '"a" may be chosen by S1 and S3.',
      }),
      unsafe({
        name: 'ballot 3 is told of "a" and "b", and proposes the older "a"',
        events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'a')],
        because: 'The value of the highest ballot counts: "b" is chosen.',
      }),
      unsafe({
        name: 'ballot 3 is told of "a" and "b", and proposes "c"',
        events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'c')],
        because: '"b" is chosen, so higher ballots must propose "b".',
      }),
      unsafe({
        name: 'ballot 11 is told of "a" under ballot 9 and of "b" under ballot 10, and proposes "a"',
        events: [...upToBallot11Promises, accept(11, 'a')],
        because: 'Ballot 10 is higher than ballot 9, and its value "b" is chosen.',
      }),
      validRow({
        name: 'ballot 11 is told of the same, and proposes "b"',
        events: [...upToBallot11Promises, accept(11, 'b')],
        because: 'Ballot 10 is higher than ballot 9, so the proposer must use "b".',
      }),
      unsafe({
        name: 'two of ballot 3’s promises tell of "a", and one of the newer "b"',
        acceptors: five,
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
          '"b" may have been chosen by S3, S4 and S5. The highest ballot decides, not the number of promises that report a value.',
      }),
      ...[null, 0, '', false].map((v) =>
        unsafe({
          name: `ballot 2 is told of ${canonicalText(v)}, and proposes "b"`,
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
      unsafe({
        name: 'ballot 3 proposes with the promises of ballot 2',
        events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), promise('S3', 2), accept(3, 'c')],
        because: 'Nobody has promised ballot 3, so ballot 2 may still choose another value.',
      }),
    ],
  });
  await sample(verdicts('own value', 'own value', 'too few promises'), 24);
});

test('sees a second choice, whatever has been overwritten', async () => {
  const twoChoices = row('AGREE');
  /** S2 has voted for "a" in ballot 1, but its next promise omits that vote. */
  const voteOmitted: readonly PaxosEvent[] = [
    ...openBallot(1, 'a', 'S1', 'S2'),
    ...votes(1, 'a', 'S1', 'S2'),
    ...openBallot(2, 'b', 'S2', 'S3'),
  ];
  await table({
    rule: paxosRules.proof,
    rows: [
      twoChoices({
        name: '"a" is chosen by S1 and S2; then S2 and S3 accept "b"',
        events: [...voteOmitted, ...votes(2, 'b', 'S2', 'S3')],
        because: 'S2’s earlier vote for "a" still counts after it accepts "b", so both values are chosen.',
      }),
      twoChoices({
        name: 'the same, and S3 votes before S2',
        events: [...voteOmitted, ...votes(2, 'b', 'S3', 'S2')],
        because: 'S2’s earlier vote for "a" still counts after it accepts "b".',
      }),
      twoChoices({
        name: '"a" is chosen by S1 and S2; then all three accept "b"',
        events: [...voteOmitted, ...votes(2, 'b', 'S3', 'S1', 'S2')],
        because: 'No acceptor holds "a" any more, and yet it was chosen.',
      }),
      twoChoices({
        name: '"b" is chosen and overwritten; in the end all hold "a" again',
        events: [
          ...voteOmitted,
          ...votes(2, 'b', 'S3', 'S2'),
          promise('S1', 3, [1, 'a']),
          promise('S2', 3),
          accept(3, 'a'),
          ...votes(3, 'a', 'S1', 'S2', 'S3'),
        ],
        because: 'Find chosen values from all votes in the history, not from the acceptors’ final state.',
      }),
      twoChoices({
        name: '"a" is chosen under ballot 1 by one vote more, after ballot 2',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
          vote('S1', 1, 'a'),
          promise('S2', 2),
          promise('S3', 2),
          accept(2, 'b'),
          ...votes(2, 'b', 'S2', 'S3'),
          vote('S2', 1, 'a'),
        ],
        because: 'The late vote completes a majority for "a", and "b" has one already.',
      }),
      twoChoices({
        name: 'three of five, and three others but one',
        acceptors: five,
        events: [
          ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
          ...votes(1, 'a', 'S1', 'S2', 'S3'),
          ...openBallot(2, 'b', 'S3', 'S4', 'S5'),
          ...votes(2, 'b', 'S5', 'S4', 'S3'),
        ],
        because: 'S3 voted for both values, and both votes count.',
      }),
      twoChoices({
        name: '"b" is chosen under ballot 2, and only then "a" under ballot 1',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S2', 1, 'a'),
          ...openBallot(2, 'b', 'S2', 'S3'),
          ...votes(2, 'b', 'S2', 'S3'),
          vote('S1', 1, 'a'),
        ],
        because:
          'S1 breaks no promise, but its late vote completes a majority for "a". The second choice may have the lower ballot.',
      }),
      twoChoices({
        name: 'null is chosen, and then 0',
        events: [
          ...openBallot(1, null, 'S1', 'S2'),
          ...votes(1, null, 'S1', 'S2'),
          ...openBallot(2, 0, 'S2', 'S3'),
          ...votes(2, 0, 'S2', 'S3'),
        ],
        because: 'These are different values, even though both are falsy.',
      }),
      twoChoices({
        name: '"a" under ballot 9, and then "b" under ballot 10',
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
        because: 'Ballot 3 chooses the same value again, which is allowed.',
      }),
    ],
  });
  await sample(verdicts('unreported vote'), 20);
});

test('counts the votes of a ballot, not of a value', () => {
  /** S1 votes for "v" under ballot 1, S3 for "w" under ballot 2, S2 for "v" under ballot 3. */
  const scattered: readonly PaxosEvent[] = [
    ...openBallot(1, 'v', 'S1', 'S2'),
    vote('S1', 1, 'v'),
    ...openBallot(2, 'w', 'S2', 'S3'),
    vote('S3', 2, 'w'),
    promise('S1', 3, [1, 'v']),
    promise('S2', 3),
    accept(3, 'v'),
    vote('S2', 3, 'v'),
  ];
  return table({
    rule: paxosRules.proof,
    rows: [
      validRow({
        name: 'votes for "v" under ballots 1 and 3, one for "w" under ballot 2',
        events: scattered,
        because: 'Nothing is chosen: no ballot has two votes.',
      }),
      tagged(
        'choice-after-scattered-votes',
        validRow({
          name: 'the same, and ballot 4 asks S1 and S3, and chooses "w"',
          // S1 has promised ballot 3 and voted for nothing since.
          events: [
            ...scattered,
            promise('S1', 4, [1, 'v']),
            promise('S3', 4, [2, 'w']),
            accept(4, 'w'),
            ...votes(4, 'w', 'S1', 'S3'),
          ],
          because: '"v" has two votes, but not under one ballot, so it was never chosen: "w" is the only choice.',
        }),
      ),
      tagged(
        'choice-after-scattered-votes',
        validRow({
          name: 'the same, and ballot 4 is accepted by all three',
          events: [
            ...scattered,
            promise('S1', 4, [1, 'v']),
            promise('S3', 4, [2, 'w']),
            accept(4, 'w'),
            ...votes(4, 'w', 'S1', 'S3', 'S2'),
          ],
          because: 'Only "w" has a majority under one ballot.',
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
        because: 'Two votes of one acceptor count as one acceptor.',
      }),
      tagged(
        'duplicate-vote',
        validRow({
          name: 'the vote of S1 is told twice, and "b" is chosen',
          events: [
            ...openBallot(1, 'a', 'S1', 'S2'),
            vote('S1', 1, 'a'),
            vote('S1', 1, 'a'),
            ...openBallot(2, 'b', 'S2', 'S3'),
            ...votes(2, 'b', 'S2', 'S3'),
          ],
          because: 'Repeated votes from one acceptor count once.',
        }),
      ),
      validRow({
        name: 'two of four vote for "a", and the other two do so later',
        acceptors: four,
        events: [
          ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
          ...votes(1, 'a', 'S1', 'S4'),
          promise('S2', 2),
          promise('S3', 2),
          promise('S4', 2, [1, 'a']),
          accept(2, 'a'),
          ...votes(2, 'a', 'S2', 'S3'),
        ],
        because: 'Half is not a majority, and there is one value anyway.',
      }),
      validRow({
        name: 'one of four votes for "a" under ballot 1, three of four for "b" under ballot 2',
        acceptors: four,
        events: [
          ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
          vote('S1', 1, 'a'),
          ...openBallot(2, 'b', 'S2', 'S3', 'S4'),
          ...votes(2, 'b', 'S2', 'S3', 'S4'),
        ],
        because: 'One of four had voted for "a".',
      }),
      validRow({
        name: 'two of eleven vote for "a", and six for "b" later',
        acceptors: eleven,
        events: [
          ...openBallot(1, 'a', ...eleven.slice(0, 6)),
          ...votes(1, 'a', 'S1', 'S2'),
          ...openBallot(2, 'b', ...eleven.slice(5)),
          ...votes(2, 'b', ...eleven.slice(5)),
        ],
        because: 'Two of eleven are not a majority: only "b" is chosen.',
      }),
      row('AGREE')({
        name: 'all of eleven vote for "a"; six of them tell nothing of it, and vote for "b" later',
        acceptors: eleven,
        events: [
          ...openBallot(1, 'a', ...eleven),
          ...votes(1, 'a', ...eleven),
          ...openBallot(2, 'b', ...eleven.slice(5)),
          ...votes(2, 'b', ...eleven.slice(5)),
        ],
        because: '"a" was chosen by all, and "b" by a majority.',
      }),
      row('AGREE')({
        name: '"v" is chosen under ballot 1, "w" has votes under two ballots, the third of which completes a choice',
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
        because: 'Ballot 3 has two votes in the end.',
      }),
    ],
  });
});

test('asks for nothing that the rules don’t ask for', async () => {
  await table({
    rule: paxosRules.proof,
    rows: [
      validRow({ name: 'nothing has happened', events: [], because: 'An empty history breaks no rule.' }),
      validRow({
        name: 'S1 promises ballot 1 twice',
        events: [promise('S1', 1), promise('S1', 1), promise('S2', 1), accept(1, 'a'), vote('S1', 1, 'a')],
        because: 'A promise may be given again.',
      }),
      validRow({
        name: 'S1 promises ballot 2 and then ballot 1 as well, and keeps both',
        events: [promise('S1', 2), promise('S1', 1), promise('S2', 1), accept(1, 'a'), vote('S2', 1, 'a')],
        because: 'The rules restrict which ballots an acceptor accepts after a promise, not the order of its promises.',
      }),
      validRow({
        name: 'a minority has voted',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S1', 1, 'a'),
          ...openBallot(2, 'b', 'S2', 'S3'),
          vote('S3', 2, 'b'),
        ],
        because: 'Acceptors may hold different values, as long as at most one is chosen.',
      }),
      validRow({
        name: 'all three hold different values',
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
        because: 'Nothing is chosen, and nobody has done anything wrong.',
      }),
      validRow({
        name: 'S3 accepts without having promised',
        events: [...openBallot(1, 'a', 'S1', 'S2'), ...votes(1, 'a', 'S3', 'S1')],
        because:
          'An acceptor may accept without having received the prepare. S1 and S2 have promised, which is enough.',
      }),
      validRow({
        name: 'a promise beyond the majority tells of a value that ballot 2 doesn’t take',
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
      }),
      validRow({
        name: 'all three promise ballot 3, and it takes the older of two values',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S1', 1, 'a'),
          ...openBallot(2, 'b', 'S2', 'S3'),
          vote('S2', 2, 'b'),
          ...ballot3Promises,
          promise('S3', 3),
          accept(3, 'a'),
        ],
        because: 'Any majority of promises is enough. Among those of S1 and S3, the highest reported ballot has "a".',
      }),
      validRow({
        name: 'such a promise comes after the proposal',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S1', 1, 'a'),
          ...openBallot(2, 'b', 'S2', 'S3'),
          promise('S1', 2, [1, 'a']),
          vote('S2', 2, 'b'),
        ],
        because: 'When "b" was proposed, a majority had promised without reporting an accepted value.',
      }),
      validRow({
        name: 'ballot 1 begins after ballot 2',
        events: [...openBallot(2, 'b', 'S1', 'S2'), vote('S1', 2, 'b'), promise('S3', 1)],
        because: 'Ballots may begin in any order.',
      }),
      validRow({
        name: 'a promise is given, and nothing comes of it',
        events: [promise('S1', 1), promise('S2', 2), promise('S3', 3)],
        because: 'A ballot may end without a chosen value.',
      }),
      validRow({
        name: 'ballots have gaps',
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
    ],
  });
  await sample(verdicts(undefined), 5);
});

// Explaining which acceptors forced a value.

test('tells which acceptors forced a value', async () => {
  await table({
    rule: paxosRules.overlap,
    rows: [
      explainRow(
        'a single ballot',
        { acceptors: three, events: openBallot(1, 'a', 'S1', 'S2') },
        [{ n: 1, by: [] }],
        'Nothing was accepted, so no acceptor forced the value.',
      ),
      explainRow(
        'ballot 2 proposes before ballot 1 does',
        {
          acceptors: three,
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
        { acceptors: three, events: [promise('S1', 1)] },
        [],
        'There is no proposal to explain.',
      ),
      explainRow(
        '"b" is chosen under ballot 2, and ballot 3 asks S1 and S2',
        {
          acceptors: three,
          events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'b'), ...votes(3, 'b', 'S1', 'S2')],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: [] },
          { n: 3, by: ['S2'] },
        ],
        'S2 is both in the majority that chose "b" and in the one that promised ballot 3. S1 reports a lower ballot.',
      ),
      explainRow(
        '"b" is chosen under ballot 10, and ballot 11 asks S1 and S2',
        { acceptors: three, events: [...upToBallot11Promises, accept(11, 'b')] },
        [
          { n: 9, by: [] },
          { n: 10, by: [] },
          { n: 11, by: ['S2'] },
        ],
        'Ballot 10 is higher than ballot 9, so S1’s report does not force the value.',
      ),
      explainRow(
        '"b" is chosen under ballot 2, and ballot 3 asks S2 and S3',
        {
          acceptors: three,
          events: [...untilBIsChosen, promise('S3', 3, [2, 'b']), promise('S2', 3, [2, 'b']), accept(3, 'b')],
        },
        [
          { n: 1, by: [] },
          { n: 2, by: [] },
          { n: 3, by: ['S2', 'S3'] },
        ],
        'Both have accepted "b" under the highest ballot.',
      ),
      explainRow(
        'five acceptors, and the majorities share two',
        {
          acceptors: five,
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
          acceptors: three,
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
        'S2 has accepted null, and that is a value.',
      ),
      explainRow(
        'the same value under two ballots',
        {
          acceptors: three,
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
        'a request is sent again, and a promise comes late',
        {
          acceptors: three,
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
        'When ballot 2 first proposed, none of its promises had reported an accepted value.',
      ),
      explainRow(
        'promises of another ballot tell of a value',
        {
          acceptors: three,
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
        'Promises for ballot 3 don’t affect the explanation of ballot 2.',
      ),
    ],
  });
  await sample(explanations, 20);
});
