// Calls checkTrace and explain on histories of Paxos. checkTrace must report a vote below a promise (PROMISE-MONO), a
// second value in one ballot (ONE-VALUE), a second chosen value (AGREE) and a proposal that no majority's promises
// allow (P2C), and accept every other history. explain must name the acceptors that forced each proposed value.

import { canonicalText, paxosRules, sample, table, test } from '#harness/suite';
import { secondChoiceRows, voteCountRows } from './agreement-rows.ts';
import { accept, ballot3Promises, fiveAcceptors, fourAcceptors, openBallot } from './calls.ts';
import { promise, untilBIsChosen, upToBallot11Promises, vote, votes } from './calls.ts';
import { checkTraceTarget, explainTarget } from './fuzz.ts';
import { promiseAndValueRows, unusualRows } from './promise-rows.ts';
import { checkHistories, explainRow, historyRow } from './rows.ts';

test('detects violations of PROMISE-MONO and ONE-VALUE', async () => {
  // Histories that break one of the two rules, and valid ones that resemble them. AGREE and P2C belong to later steps.
  await checkHistories([...promiseAndValueRows, ...unusualRows], ['AGREE', 'P2C']);
  // Random histories in which an acceptor may break its promise, or a ballot may get a second value.
  await sample(checkTraceTarget(['broken promise', 'second value'], ['AGREE', 'P2C']), 100);
});

test('detects two chosen values, even when votes were overwritten', async () => {
  // A vote still counts after its acceptor has voted again. P2C belongs to the next step.
  await checkHistories(secondChoiceRows, ['P2C']);
  // Random histories in which a promise may omit a vote, so that a second value can be chosen.
  await sample(checkTraceTarget(['unreported vote'], ['P2C']), 100);
});

test('counts votes separately for each ballot', () =>
  // Votes add up only within one ballot. The rows of step 1 run again, and a wrong report of AGREE fails them here.
  checkHistories([...unusualRows, ...voteCountRows, ...promiseAndValueRows], ['P2C']));

test('detects a proposal that is not justified by a majority of promises', async () => {
  // A proposal has too few earlier promises, or a value that they don't allow.
  await checkHistories([
    historyRow({
      name: 'ballot 2 proposes "b" without any promises',
      events: [...openBallot(1, 'a', 'S1', 'S2'), accept(2, 'b')],
      breaks: 'P2C',
      because: 'No acceptor has promised ballot 2, so "a" may still be chosen under ballot 1.',
    }),
    historyRow({
      name: 'ballot 2 proposes "b" with a promise from one of three acceptors',
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), accept(2, 'b')],
      breaks: 'P2C',
      because: 'One of three is not a majority: the other two may still choose "a".',
    }),
    historyRow({
      name: "ballot 2 proposes with only S3's promise, which appears twice",
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), promise('S3', 2), accept(2, 'b')],
      breaks: 'P2C',
      because: 'Repeated promises from one acceptor count once.',
    }),
    historyRow({
      name: 'ballot 2 proposes with promises from two of four acceptors',
      acceptors: fourAcceptors,
      events: [...openBallot(1, 'a', 'S1', 'S2', 'S3'), promise('S3', 2), promise('S4', 2), accept(2, 'b')],
      breaks: 'P2C',
      because: 'Half of the acceptors is not a majority.',
    }),
    historyRow({
      name: 'the second promise comes after the proposal',
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S3', 2), accept(2, 'b'), promise('S2', 2)],
      breaks: 'P2C',
      because: 'When "b" was proposed, S1 and S2 could still choose "a".',
    }),
    historyRow({
      name: 'a promise reports "a", but ballot 2 proposes "b"',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        vote('S1', 1, 'a'),
        promise('S1', 2, [1, 'a']),
        promise('S2', 2),
        accept(2, 'b'),
      ],
      breaks: 'P2C',
      because: '"a" may be chosen by S1 and S3.',
    }),
    historyRow({
      name: 'the promises report "a" and "b", and ballot 3 proposes the older value, "a"',
      events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'a')],
      breaks: 'P2C',
      because: 'The proposer must use the value with the highest ballot. That is "b", which is already chosen.',
    }),
    historyRow({
      name: 'the promises report "a" and "b", but ballot 3 proposes "c"',
      events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'c')],
      breaks: 'P2C',
      because: '"b" is chosen, so higher ballots must propose "b".',
    }),
    historyRow({
      name: 'the promises report "a" from ballot 9 and "b" from ballot 10, and ballot 11 proposes "a"',
      events: [...upToBallot11Promises, accept(11, 'a')],
      breaks: 'P2C',
      because: 'Ballot 10 is higher than ballot 9, and its value "b" is chosen.',
    }),
    historyRow({
      name: 'the promises report "a" from ballot 9 and "b" from ballot 10, and ballot 11 proposes "b"',
      events: [...upToBallot11Promises, accept(11, 'b')],
      breaks: null,
      because: 'Ballot 10 is higher than ballot 9, so the proposer must use "b".',
    }),
    historyRow({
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
      breaks: 'P2C',
      because:
        '"b" may have been chosen by S3, S4 and S5. The proposer must use the value with the highest ballot, not the most common value.',
    }),
    ...[null, 0, '', false].map((v) =>
      historyRow({
        name: `a promise reports ${canonicalText(v)}, but ballot 2 proposes "b"`,
        events: [
          ...openBallot(1, v, 'S1', 'S2'),
          vote('S1', 1, v),
          promise('S1', 2, [1, v]),
          promise('S2', 2),
          accept(2, 'b'),
        ],
        breaks: 'P2C',
        because: 'If acceptedN is not null, a value was accepted, even if that value is null or falsy.',
      }),
    ),
    historyRow({
      name: 'ballot 3 proposes, but the promises were for ballot 2',
      events: [...openBallot(1, 'a', 'S1', 'S2'), promise('S2', 2), promise('S3', 2), accept(3, 'c')],
      breaks: 'P2C',
      because: 'No acceptor has promised ballot 3, so another value may still be chosen under ballot 2.',
    }),
  ]);
  // Random histories in which a proposer may ignore the reported votes, or propose without a majority.
  await sample(checkTraceTarget(['own value', 'own value', 'too few promises']), 100);
  // A promise for a higher ballot must not count either.
  await checkHistories([
    historyRow({
      name: '"a" is chosen, and ballot 2 proposes "b", but the promises were for ballot 3',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        ...votes(1, 'a', 'S1', 'S2'),
        promise('S2', 3),
        promise('S3', 3),
        accept(2, 'b'),
      ],
      breaks: 'P2C',
      because: "Only the promises for a proposal's own ballot count, and no acceptor has promised ballot 2.",
    }),
  ]);
});

test('tells unusual histories from those that break a rule', async () => {
  // The rows of steps 1 and 2 run again, and no wrong report is ignored.
  await checkHistories([
    ...unusualRows,
    ...promiseAndValueRows,
    ...secondChoiceRows,
    ...voteCountRows,
    historyRow({
      name: 'all three acceptors promise ballot 2, two of them report "a", and ballot 2 proposes "b"',
      events: [
        ...openBallot(1, 'a', 'S1', 'S2'),
        ...votes(1, 'a', 'S1', 'S2'),
        promise('S1', 2, [1, 'a']),
        promise('S2', 2, [1, 'a']),
        ...openBallot(2, 'b', 'S3'),
      ],
      breaks: 'P2C',
      because: 'Every majority of these promises reports "a".',
    }),
  ]);
  // Random histories of correct Paxos.
  await sample(checkTraceTarget([undefined]), 100);
  // Random histories with the flaws of steps 1 and 2, likewise with no report ignored.
  await sample(checkTraceTarget(['broken promise', 'second value']), 100);
  await sample(checkTraceTarget(['unreported vote']), 100);
});

test('reports which acceptors forced the proposer to use each value', async () => {
  // Only the highest reported ballot forces a value, and only in the promises before a ballot's first proposal.
  await table({
    rule: paxosRules.overlap,
    rows: [
      explainRow({
        name: 'a single ballot',
        events: openBallot(1, 'a', 'S1', 'S2'),
        forced: [{ n: 1, by: [] }],
        because: 'Nothing was accepted, so no acceptor forced the value.',
      }),
      explainRow({
        name: 'ballot 2 proposes before ballot 1 does',
        events: [
          promise('S3', 2),
          promise('S1', 1),
          promise('S2', 1),
          promise('S2', 2),
          accept(2, 'b'),
          accept(1, 'a'),
        ],
        forced: [
          { n: 2, by: [] },
          { n: 1, by: [] },
        ],
        because: 'The proposals are explained in the order of the history.',
      }),
      explainRow({
        name: 'nothing is proposed',
        events: [promise('S1', 1)],
        forced: [],
        because: 'There is no proposal to explain.',
      }),
      explainRow({
        name: '"b" is chosen under ballot 2, and S1 and S2 promise ballot 3',
        events: [...untilBIsChosen, ...ballot3Promises, accept(3, 'b'), ...votes(3, 'b', 'S1', 'S2')],
        forced: [
          { n: 1, by: [] },
          { n: 2, by: [] },
          { n: 3, by: ['S2'] },
        ],
        because: 'S2 reports "b" under the highest ballot, so S2 forces the value. S1 reports a lower ballot.',
      }),
      explainRow({
        name: '"b" is chosen under ballot 10, and S1 and S2 promise ballot 11',
        events: [...upToBallot11Promises, accept(11, 'b')],
        forced: [
          { n: 9, by: [] },
          { n: 10, by: [] },
          { n: 11, by: ['S2'] },
        ],
        because: "Ballot 10 is higher than ballot 9, so S1's report does not force the value.",
      }),
      explainRow({
        name: '"b" is chosen under ballot 2, and S2 and S3 promise ballot 3',
        events: [...untilBIsChosen, promise('S3', 3, [2, 'b']), promise('S2', 3, [2, 'b']), accept(3, 'b')],
        forced: [
          { n: 1, by: [] },
          { n: 2, by: [] },
          { n: 3, by: ['S2', 'S3'] },
        ],
        because: 'S2 and S3 both report "b" under the highest ballot.',
      }),
      explainRow({
        name: 'two majorities of five acceptors have two acceptors in common',
        acceptors: fiveAcceptors,
        events: [
          ...openBallot(1, 'a', 'S1', 'S2', 'S3'),
          ...votes(1, 'a', 'S1', 'S2', 'S3'),
          promise('S2', 2, [1, 'a']),
          promise('S3', 2, [1, 'a']),
          promise('S5', 2),
          accept(2, 'a'),
        ],
        forced: [
          { n: 1, by: [] },
          { n: 2, by: ['S2', 'S3'] },
        ],
        because: 'S2 and S3 are in both majorities.',
      }),
      explainRow({
        name: 'the value is null',
        events: [
          ...openBallot(1, null, 'S1', 'S2'),
          vote('S2', 1, null),
          promise('S2', 2, [1, null]),
          promise('S3', 2),
          accept(2, null),
        ],
        forced: [
          { n: 1, by: [] },
          { n: 2, by: ['S2'] },
        ],
        because: 'S2 has accepted null, which is a valid value.',
      }),
      explainRow({
        name: 'the promises report the same value under two ballots',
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
        forced: [
          { n: 1, by: [] },
          { n: 2, by: ['S1'] },
          { n: 3, by: ['S3'] },
        ],
        because:
          'Only acceptors that report the highest ballot force a value. S3 reports ballot 2, and S1 a lower one.',
      }),
      explainRow({
        name: 'an accept request is resent after a late promise reports a value',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S3', 1, 'a'),
          ...openBallot(2, 'a', 'S1', 'S2'),
          promise('S3', 2, [1, 'a']),
          accept(2, 'a'),
        ],
        forced: [
          { n: 1, by: [] },
          { n: 2, by: [] },
        ],
        because: 'Before the first proposal of ballot 2, no promise for that ballot reported an accepted value.',
      }),
      explainRow({
        name: 'only a promise for a different ballot reports a value',
        events: [
          ...openBallot(1, 'a', 'S1', 'S2'),
          vote('S1', 1, 'a'),
          promise('S1', 3, [1, 'a']),
          ...openBallot(2, 'a', 'S2', 'S3'),
        ],
        forced: [
          { n: 1, by: [] },
          { n: 2, by: [] },
        ],
        because: "Promises for ballot 3 don't affect the explanation of ballot 2.",
      }),
    ],
  });
  // Random histories of correct Paxos, with overlapping ballots and up to eleven acceptors.
  await sample(explainTarget, 100);
});
