// Calls the functions of phase 2 directly. A proposer must propose the value of the highest reported ballot. An
// acceptor must vote unless it has promised a higher ballot, and persist its vote (PAXOS-DUR) and the promise that this
// implies (PROMISE-MONO). A value is learned once a majority votes for it under one ballot.

import { ballotText, canonicalText, overlapping, paxosRules, plainProblem } from '#harness/suite';
import { sample, simulateAll, table, test, wrong } from '#harness/suite';
import { crash, restart, slowDisk } from '#harness/suite';
import type { AcceptorState } from '#tasks/task-12-paxos-accept';
import { accept, acceptedState, atC1, ballot, ballot1, ballot2, ballot3, edgeCaseValues } from './calls.ts';
import { fiveAcceptors, prepare, threeAcceptors, toPromises } from './calls.ts';
import type { Vote } from './calls.ts';
import { acceptsSentBy, wrongAccept } from './checks.ts';
import { acceptorTarget, ballotFormats, valueChoiceTarget } from './fuzz.ts';
import { acceptanceRow, choiceRow, falsyTags, persistenceRow, proposalRow, rejectionRow, votesRow } from './rows.ts';
import { deliverToS1, loneAcceptorScenario } from './scenarios.ts';

test('picks the value of the highest ballot reported in the promises', async () => {
  // The highest ballot decides, wherever it stands among the promises and however few report it.
  await table({
    rule: paxosRules.choice,
    rows: [
      choiceRow({
        name: 'no promise reports an accepted value',
        reported: [{}, {}, {}],
        chooses: 'own',
        because: 'No promise reports an accepted value, so the proposer uses its own.',
      }),
      choiceRow({
        name: 'one promise reports an accepted value',
        tags: ['one-accepted-value'],
        reported: [{}, { n: ballot1, v: 'a' }, {}],
        chooses: 'a',
        because:
          'The proposer must use the reported value. It may already be chosen, because other acceptors may have accepted it too.',
      }),
      choiceRow({
        name: 'the last promise reports the highest ballot',
        reported: [{ n: ballot1, v: 'a' }, {}, { n: ballot2, v: 'b' }],
        chooses: 'b',
        because:
          'Use the value with the highest ballot. If "a" had been chosen, the leader of ballot 2 would have proposed "a" too.',
      }),
      choiceRow({
        name: 'the first promise reports the highest ballot',
        reported: [{ n: ballot2, v: 'b' }, { n: ballot1, v: 'a' }, {}],
        chooses: 'b',
        because: "The order of the promises doesn't matter.",
      }),
      choiceRow({
        name: 'the middle promise reports the highest ballot',
        reported: [
          { n: ballot1, v: 'a' },
          { n: ballot3, v: 'c' },
          { n: ballot2, v: 'b' },
        ],
        chooses: 'c',
        because: 'Use the value with the highest ballot.',
      }),
      choiceRow({
        name: 'more promises report the lower ballot than the higher one',
        reported: [
          { n: ballot1, v: 'a' },
          { n: ballot1, v: 'a' },
          { n: ballot2, v: 'b' },
        ],
        chooses: 'b',
        because: 'Use the value with the highest ballot, not the value that the most acceptors report.',
      }),
      choiceRow({
        name: 'two promises report different values, and the others report none',
        reported: [{}, { n: ballot2, v: 'b' }, {}, { n: ballot1, v: 'a' }, {}],
        chooses: 'b',
        because: 'Use the value with the highest ballot, and ignore promises that report no accepted value.',
      }),
      choiceRow({
        name: 'two ballots have the same round, and the higher one is reported first',
        reported: [
          { n: ballot(4, 'C2'), v: 'b' },
          { n: ballot(4, 'C1'), v: 'a' },
        ],
        chooses: 'b',
        because: 'Ballots with the same round are ordered by proposer name. Use ctx.compare.',
      }),
      choiceRow({
        name: 'two ballots have the same round, and the higher one is reported last',
        reported: [
          { n: ballot(4, 'C1'), v: 'a' },
          { n: ballot(4, 'C2'), v: 'b' },
        ],
        chooses: 'b',
        because: 'Ballots with the same round are ordered by proposer name. Use ctx.compare.',
      }),
      choiceRow({
        name: 'the promises report round 9 and then round 10',
        reported: [
          { n: ballot(9), v: 'a' },
          { n: ballot(10), v: 'b' },
        ],
        chooses: 'b',
        because: 'Compare rounds as numbers: 10 is higher than 9.',
      }),
      choiceRow({
        name: 'the promises report round 10 and then round 9',
        reported: [
          { n: ballot(10), v: 'b' },
          { n: ballot(9), v: 'a' },
        ],
        chooses: 'b',
        because: 'Compare rounds as numbers: 10 is higher than 9.',
      }),
      choiceRow({
        name: "a promise reports the proposer's own value, but under a lower ballot",
        reported: [
          { n: ballot1, v: 'own' },
          { n: ballot2, v: 'b' },
        ],
        chooses: 'b',
        because: "Use the value with the highest ballot, even if a lower ballot has the proposer's own value.",
      }),
    ],
  });
  // A falsy or empty value must not pass for a missing one, wherever it occurs.
  await table({
    rule: paxosRules.choice,
    rows: edgeCaseValues.flatMap((v) => [
      choiceRow({
        name: `${canonicalText(v)} was accepted`,
        tags: falsyTags(v),
        reported: [{}, { n: ballot1, v }],
        chooses: v,
        because: 'If acceptedN is not null, a value was accepted, even if that value is null or falsy.',
      }),
      choiceRow({
        name: `${canonicalText(v)} was accepted under the highest ballot`,
        tags: falsyTags(v),
        reported: [
          { n: ballot1, v: 'a' },
          { n: ballot2, v },
        ],
        chooses: v,
        because: 'Use the value with the highest ballot, even if that value is falsy or empty.',
      }),
      choiceRow({
        name: `${canonicalText(v)} was accepted under a lower ballot`,
        tags: falsyTags(v),
        reported: [
          { n: ballot1, v },
          { n: ballot2, v: 'b' },
        ],
        chooses: 'b',
        because: "Use the value with the highest ballot. The values of lower ballots don't matter.",
      }),
      choiceRow({
        name: `the proposer's own value is ${canonicalText(v)}, and nothing was accepted`,
        tags: falsyTags(v),
        ownValue: v,
        reported: [{}, {}],
        chooses: v,
        because: 'Nothing was accepted, so the proposer uses its own value, even if that value is falsy or empty.',
      }),
    ]),
  });
  // The promises of random correct runs, in each of the three ballot formats.
  await sample(valueChoiceTarget(ballotFormats), 100);
});

test('sends the same accept request to at least a majority', () =>
  table({
    rule: paxosRules.oneProposal,
    rows: [
      proposalRow({
        name: 'no promise reports an accepted value',
        reported: [{}, {}],
        proposes: 'own',
        because: 'The proposer asks at least a majority to accept its own value, under the current ballot.',
      }),
      proposalRow({
        name: 'one promise reports an accepted value',
        tags: ['one-accepted-value'],
        reported: [{ n: ballot1, v: 'a' }, {}],
        proposes: 'a',
        because:
          'The proposer asks at least a majority to accept the reported value. It uses its current ballot, not ' +
          'the reported ballot.',
      }),
      proposalRow({
        name: 'both promises report "a", but under different ballots',
        tags: ['reported-under-two-ballots'],
        reported: [
          { n: ballot1, v: 'a' },
          { n: ballot2, v: 'a' },
        ],
        proposes: 'a',
        because:
          'Neither ballot is known to have a majority, so "a" is not necessarily chosen. The proposer must ' +
          'propose it again.',
      }),
      proposalRow({
        name: 'null was accepted',
        tags: ['falsy-value'],
        reported: [{ n: ballot1, v: null }, {}],
        proposes: null,
        because: 'null is a valid value, so the proposer asks at least a majority to accept it.',
      }),
      proposalRow({
        name: 'four of six acceptors have promised, and they report three values',
        servers: [...fiveAcceptors, 'S6'],
        reported: [{ n: ballot1, v: 'a' }, { n: ballot3, v: 'c' }, { n: ballot2, v: 'b' }, {}],
        proposes: 'c',
        because:
          'The proposer asks more than half of the acceptors to accept the value of the highest reported ballot.',
      }),
      proposalRow({
        name: 'the proposer has seen a ballot above its own',
        lastBallot: ballot(8, 'C2'),
        reported: [{}, {}],
        proposes: 'own',
        because: 'The promises are for state.ballot, so the accept requests must carry that ballot.',
      }),
      {
        ...atC1,
        name: 'the next ballot starts right after startAccept is called',
        state: { proposal: { v: 'own' }, ballot: ballot1, lastBallot: ballot1 },
        calls: [
          overlapping({ call: 'startAccept', with: toPromises([{}, {}]) }),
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

test('accepts a ballot unless it has promised a higher one', () =>
  table({
    rule: paxosRules.acceptance,
    rows: [
      acceptanceRow({
        name: 'the acceptor has promised exactly this ballot',
        tags: ['equal-promise'],
        state: { promised: ballot2 },
        n: ballot2,
        because:
          'A promise forbids only lower ballots, so the acceptor accepts the promised ballot itself. It records the ballot and the value, and replies with both.',
      }),
      acceptanceRow({
        name: 'the acceptor has made no promise and never saw the prepare',
        state: {},
        n: ballot2,
        because: 'An acceptor accepts a ballot even without a prepare for it, unless it has promised a higher one.',
      }),
      acceptanceRow({
        name: 'the acceptor has promised a lower ballot',
        tags: ['lower-promise'],
        state: { promised: ballot1 },
        n: ballot2,
        because: 'The acceptor promised to reject only ballots below 1, so it accepts ballot 2.',
      }),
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
      acceptanceRow({
        name: 'the acceptor has accepted the same value under a lower ballot',
        tags: ['same-value-again'],
        state: { promised: ballot2, ...acceptedState(ballot1, 'a') },
        n: ballot2,
        because: 'Accepting the same value under a higher ballot updates acceptedN: "a" now has ballot 2.',
      }),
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
      rejectionRow({
        name: 'the acceptor has promised a higher ballot',
        state: { promised: ballot2 },
        n: ballot1,
        leaves: { promised: ballot2, acceptedN: null },
        because:
          'An acceptor must reject a ballot lower than the one it has promised. A nack carries the rejected ballot and the promised one.',
      }),
      rejectionRow({
        name: 'the acceptor has promised a higher ballot in the same round',
        state: { promised: ballot(2, 'C2') },
        n: ballot2,
        leaves: { promised: ballot(2, 'C2'), acceptedN: null },
        because: 'Ballots with the same round are ordered by proposer name.',
      }),
      rejectionRow({
        name: 'the acceptor has accepted a value and then promised a higher ballot',
        state: { promised: ballot3, ...acceptedState(ballot1, 'a') },
        n: ballot2,
        v: 'b',
        leaves: { promised: ballot3, ...acceptedState(ballot1, 'a') },
        because: 'An acceptor must reject a ballot lower than the one it has promised.',
      }),
      rejectionRow({
        name: 'the acceptor has accepted the same value before, but has since promised a higher ballot',
        tags: ['same-value-again'],
        state: { promised: ballot3, ...acceptedState(ballot1, 'a') },
        n: ballot2,
        leaves: { promised: ballot3, ...acceptedState(ballot1, 'a') },
        because: 'The acceptor has promised ballot 3, so it must reject lower ballots, even for the same value.',
      }),
      rejectionRow({
        name: 'the acceptor has promised round 10 and gets an accept request for round 9',
        state: { promised: ballot(10) },
        n: ballot(9),
        leaves: { promised: ballot(10), acceptedN: null },
        because: 'Compare rounds as numbers: 9 is lower than 10.',
      }),
    ],
  }));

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
      rejectionRow({
        name: 'accept requests arrive for ballot 2, and then for ballot 1',
        state: {},
        before: [accept(ballot2, 'b')],
        n: ballot1,
        leaves: { promised: ballot2, ...acceptedState(ballot2, 'b') },
        because:
          'The acceptor must accept ballot 2 and then reject ballot 1. Otherwise the next proposer would get the wrong value.',
      }),
      rejectionRow({
        name: 'the acceptor has promised ballot 1, and gets accept requests for ballot 2 and then for ballot 1',
        state: { promised: ballot1 },
        before: [accept(ballot2, 'b')],
        n: ballot1,
        leaves: { promised: ballot2, ...acceptedState(ballot2, 'b') },
        because: 'The acceptor must accept ballot 2, and must then reject ballot 1.',
      }),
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

test('persists an accepted value before replying', async () => {
  // Every new vote needs a write, even if the promise or the value stays the same.
  await table({
    rule: paxosRules.stableStorage,
    rows: [
      persistenceRow({
        name: 'the acceptor has promised exactly this ballot',
        state: { promised: ballot2 },
        n: ballot2,
      }),
      persistenceRow({ name: 'the acceptor has made no promise', state: {}, n: ballot2 }),
      persistenceRow({
        name: 'the acceptor has already accepted a lower ballot',
        state: { promised: ballot1, ...acceptedState(ballot1, 'b') },
        n: ballot2,
      }),
      persistenceRow({
        name: 'the acceptor has accepted the same value under a lower ballot',
        tags: ['same-value-again'],
        state: { promised: ballot2, ...acceptedState(ballot1, 'a') },
        n: ballot2,
      }),
    ],
  });
  await simulateAll({
    scenarios: [
      // The write must include the promise that a vote implies.
      loneAcceptorScenario('S1 gets an accept request for ballot 2, crashes, and then gets one for ballot 1', [
        ...deliverToS1({ type: 'accept', n: ballot2, v: 'b' }),
        crash('S1'),
        restart('S1'),
        ...deliverToS1({ type: 'accept', n: ballot1, v: 'a' }),
      ]),
      // Requests arrive while an earlier vote is still being written.
      loneAcceptorScenario(
        'S1 has a slow disk; it gets accept requests for ballots 1 and 2, and a prepare for ballot 3',
        [
          slowDisk('S1', 100),
          ...deliverToS1({ type: 'accept', n: ballot1, v: 'a' }),
          ...deliverToS1({ type: 'accept', n: ballot2, v: 'b' }),
          ...deliverToS1({ type: 'prepare', n: ballot3 }),
        ],
      ),
    ],
    checkers: ['PAXOS-DUR', 'PROMISE-MONO'],
    seeds: 1,
  });
  // Random series of accept requests, with promises between them.
  await sample(acceptorTarget(ballotFormats), 100);
});

test('announces any value once, when a majority has voted for it', () =>
  table({
    // The full rule would give away step 5.
    rule: { ...paxosRules.learning, name: 'A proposer announces a value once, and only with votes from a majority' },
    rows: [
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
      votesRow({
        name: 'one of three acceptors accepts, and its reply is duplicated',
        tags: ['too-few-acceptors'],
        votes: [
          ['S1', ballot1, 'v'],
          ['S1', ballot1, 'v'],
        ],
        chosen: null,
        because: 'A duplicate message counts once, so only one acceptor has accepted.',
      }),
      votesRow({
        name: 'two of four acceptors accept',
        tags: ['too-few-acceptors'],
        servers: [...threeAcceptors, 'S4'],
        votes: [
          ['S1', ballot1, 'v'],
          ['S2', ballot1, 'v'],
        ],
        chosen: null,
        because: 'Two out of four is not a majority.',
      }),
      votesRow({
        name: 'two of five acceptors accept, and one reply is duplicated',
        tags: ['too-few-acceptors'],
        servers: fiveAcceptors,
        votes: [
          ['S1', ballot1, 'v'],
          ['S2', ballot1, 'v'],
          ['S1', ballot1, 'v'],
        ],
        chosen: null,
        because: 'A majority of five requires three different acceptors.',
      }),
      // In large clusters too, the value is chosen exactly at the vote that completes a majority.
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
      // String() gives the same text for the two objects, and for 1 and '1'.
      ...[
        ['v', 'w'],
        [{ k: 1 }, { k: 2 }],
        [1, '1'],
      ].map(([first, second]) =>
        votesRow({
          name: `S1 accepts ${canonicalText(first)}, and S2 accepts ${canonicalText(second)}`,
          tags: ['different-values'],
          votes: [
            ['S1', ballot1, first],
            ['S2', ballot2, second],
          ],
          chosen: null,
          because: "Votes for different values don't add up.",
        }),
      ),
      ...edgeCaseValues.flatMap((v) =>
        [2, 3].map((count) =>
          votesRow({
            name: `${count} of 3 acceptors accept ${canonicalText(v)}`,
            tags: falsyTags(v),
            votes: threeAcceptors.slice(0, count).map((from) => [from, ballot1, v]),
            chosen: { v },
            because: 'Any value must be announced exactly once, including null and other falsy values.',
          }),
        ),
      ),
      votesRow({
        name: 'the only acceptor accepts',
        servers: ['S1'],
        votes: [['S1', ballot1, 'v']],
        chosen: { v: 'v' },
        because: 'One out of one is a majority, so the first vote for a value can also be the last.',
      }),
      votesRow({
        name: 'the votes of all three acceptors arrive at once',
        // The second pass starts here. It reveals a value kept outside the state only if the first row has another.
        votes: threeAcceptors.map((from) => [from, ballot1, 'w']),
        areOverlapping: true,
        chosen: { v: 'w' },
        because: 'The value must be announced exactly once, even if another vote arrives during an await.',
      }),
    ],
  }));

test('learns a value when a majority accepts it under one ballot', () =>
  table({
    rule: paxosRules.learning,
    rows: [
      votesRow({
        name: 'two acceptors accept the same value under different ballots',
        tags: ['votes-across-ballots'],
        votes: [
          ['S2', ballot3, 'v'],
          ['S1', ballot1, 'v'],
        ],
        chosen: null,
        because: 'A value is chosen when a majority has accepted it under one ballot.',
      }),
      votesRow({
        name: 'S1 accepts "v" under ballot 1, S2 accepts "v" under ballot 3, and S3 accepts "w" under ballot 2',
        tags: ['votes-across-ballots'],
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
      votesRow({
        name: 'two acceptors accept different ballots of the same round',
        tags: ['votes-across-ballots'],
        votes: [
          ['S1', ballot(2, 'C1'), 'v'],
          ['S2', ballot(2, 'C2'), 'v'],
        ],
        chosen: null,
        because: 'Votes for different ballots must be counted separately.',
      }),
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
