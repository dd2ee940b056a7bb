// Calls the functions of phase 1 directly. Ballots must be ordered, unique to their proposer and on disk before use. An
// acceptor must promise only higher ballots, persist its promise, and report its last vote. Once a majority has
// promised, a proposer must start phase 2 exactly once. It must retry above every nack (Paxos Made Simple §2.2).

import { ballotText, canonicalText, differingFieldPath, onlyHears, orderOf, overlapping } from '#harness/suite';
import { paxosRules, plainProblem, propose, sample, simulate, table, test, wrong } from '#harness/suite';
import { ask, crash, restart, wait } from '#harness/suite';
import type { AcceptorState, Ballot, PromiseReply } from '#tasks/task-11-paxos-prepare';
import { acceptedState, atC1, attemptAfter, ballotAfter, makeBallot, makeIncreasingBallots } from './calls.ts';
import { nack, prepare, preparesSentBy, promise, proposal, sampleValues } from './calls.ts';
import { startPrepare, threeAcceptors, twelveTimesC1 } from './calls.ts';
import type { Outcome } from './calls.ts';
import { checkBallotAbove, checkCurrentBallot, missingPrepare, passesOnVote } from './checks.ts';
import { persistsPromise, rejectsPrepare, wrongBallotSent } from './checks.ts';
import { acceptorTarget, ballotTarget, moderateRound, proposerTarget } from './fuzz.ts';
import { compareRow, higherBallotRow, promiseRow, proposerIds } from './rows.ts';
import { quorumRow, rejectionRow, retryRow, uniqueBallotsRow } from './rows.ts';
import type { AcceptorRow, ProposerRow } from './rows.ts';

test('compares ballots in the correct order', async () => {
  const chain = await makeIncreasingBallots(...twelveTimesC1);
  const otherBallots: Ballot[] = [];
  for (const highest of [null, chain[8] ?? null])
    for (const id of ['C1', 'C2', 'C3']) otherBallots.push(await makeBallot(highest, id));
  const all = [...chain, ...otherBallots];
  // Every pair of these ballots. They include rounds 9 and 10, and several proposers in one round.
  await table({ rule: paxosRules.ballotOrder, rows: all.map((ballot) => compareRow(ballot, all)) });
  // Equal ballots alone would not test the order.
  await table({ rule: paxosRules.ballots, rows: [await higherBallotRow(chain[0])] });
});

test('creates higher ballots that are unique to each proposer', async () => {
  const chain = await makeIncreasingBallots(...twelveTimesC1);
  const seenBallots = [
    ...chain,
    await makeBallot(null, 'C2'),
    await makeBallot(null, 'C12'),
    await makeBallot(chain[8] ?? null, 'C99'),
    await makeBallot(chain[9] ?? null, 'C12'),
  ];
  // The proposers' names have one or two digits, and the ballots that they have seen pass from round 9 to round 10.
  await table({
    rule: paxosRules.ballots,
    rows: [
      ...(await Promise.all(seenBallots.map(higherBallotRow))),
      uniqueBallotsRow([null, ...seenBallots], proposerIds),
    ],
  });
  // Random pairs of proposers, in rounds up to 70,000.
  await sample(ballotTarget(moderateRound), 100);
});

test('persists a new ballot and sends prepares to at least a majority', async () => {
  const [startFirst, b1] = await attemptAfter();
  const b2 = await makeBallot(b1, 'C2');
  const b3 = await makeBallot(b2, 'C2');
  // What startPrepare sends and stores, in a first attempt and in a retry.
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
      explains: ['sent-before-write'],
      because:
        'The proposer must persist before sending a prepare. Otherwise it could reuse the ballot with another value after a crash.',
    },
    {
      ...atC1,
      name: 'the proposer has seen a higher ballot from another proposer',
      state: { proposal, lastBallot: b3 },
      calls: [startPrepare],
      check: (outcomes) => checkBallotAbove(outcomes, b3),
      explains: ['ballot-not-higher'],
      because: 'Acceptors reject any ballot below the ballot that they have promised.',
    },
    {
      ...atC1,
      name: 'the proposer retries after its first ballot got no replies',
      state: { proposal },
      calls: [startFirst, startPrepare],
      check: (outcomes) => checkBallotAbove(outcomes, b1),
      explains: ['ballot-not-higher'],
      because: 'Each attempt needs a new ballot.',
    },
    {
      ...atC1,
      name: 'the proposer retries after seeing a ballot above its current one',
      state: { proposal },
      calls: [startFirst, { ...startPrepare, sets: { lastBallot: b2 } }],
      check: (outcomes) => checkBallotAbove(outcomes, b2),
      explains: ['ballot-not-higher'],
      because: 'The new ballot must be higher than every ballot that the proposer has seen.',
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
      name: 'C3 makes its first attempt',
      self: 'C3',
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
  // A crash shows whether that write holds the new ballot. No prepare arrives, so this run needs only startPrepare.
  await simulate({
    scenario: {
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
    },
    checkers: ['BALLOT-UNIQUE'],
    seeds: 1,
  });
});

test('promises higher ballots and rejects lower ones', async () => {
  const [b1, b2, b3, b4, b5] = await makeIncreasingBallots('C1', 'C2', 'C1', 'C2', 'C1');
  const chain = await makeIncreasingBallots(...twelveTimesC1);
  const [sameRoundLow, sameRoundHigh] = [await makeBallot(null, 'C1'), await makeBallot(null, 'C2')].sort(orderOf);
  const rows: AcceptorRow[] = [
    promiseRow({
      name: 'the acceptor has made no promise yet',
      tags: ['higher-prepare'],
      promised: null,
      n: b1,
      because:
        'An acceptor that has made no promise can promise any ballot. It records the ballot in state.promised, and repeats it in the reply.',
    }),
    promiseRow({
      name: 'the acceptor has promised a lower ballot',
      tags: ['higher-prepare'],
      promised: b1,
      n: b2,
      because: 'An acceptor may always promise a higher ballot. The new promise replaces the old one.',
    }),
    promiseRow({
      name: 'the acceptor has promised a lower ballot in the same round',
      promised: sameRoundLow,
      n: sameRoundHigh,
      because: 'Ballots with the same round are ordered by proposer name.',
    }),
    promiseRow({
      name: 'the acceptor has promised round 9 and gets a prepare for round 10',
      promised: chain[8],
      n: chain[9],
      because: 'Compare rounds as numbers: 10 is higher than 9.',
    }),
    rejectionRow({
      name: 'the acceptor has promised a higher ballot',
      tags: ['lower-prepare'],
      promised: b3,
      n: b2,
      because:
        'An acceptor must not promise a ballot lower than one it has already promised. A nack carries the rejected ballot and the promised one.',
    }),
    rejectionRow({
      name: 'the acceptor has promised a higher ballot in the same round',
      tags: ['lower-prepare'],
      promised: sameRoundHigh,
      n: sameRoundLow,
      because: 'Ballots with the same round are ordered by proposer name.',
    }),
    rejectionRow({
      name: 'the acceptor has promised round 10 and gets a prepare for round 9',
      tags: ['lower-prepare'],
      promised: chain[9],
      n: chain[8],
      because: 'Compare rounds as numbers: 9 is lower than 10.',
    }),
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

test('reports the accepted ballot and value in its promise', async () => {
  const [b1, b2, b3] = await makeIncreasingBallots('C1', 'C2', 'C1');
  const [first, second, third] = [b1, b2 as Ballot, b3 as Ballot];
  const rows: AcceptorRow[] = [
    ...sampleValues.map((value): AcceptorRow => ({
      name: `the acceptor has accepted ${canonicalText(value)}`,
      state: { promised: second, ...acceptedState(first, value) },
      calls: [prepare(third)],
      returns: { type: 'promise', acceptedN: first, acceptedV: value },
      because:
        'A promise must report the accepted value, because that value may already be chosen. It also reports the ' +
        "value's ballot, so the proposer can pick the highest.",
    })),
    ...sampleValues.map((value): AcceptorRow => ({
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

test('persists a promise before replying', async () => {
  const [b1, b2] = await makeIncreasingBallots('C1', 'C2');
  const because =
    'Persist a promise before replying. Otherwise the acceptor could accept a lower ballot after a crash.';
  // Every new promise needs a write, whatever the acceptor has stored before.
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
  // Random series of prepares, with votes between them.
  await sample(acceptorTarget, 100);
});

test('starts phase 2 exactly once, after a majority promises the ballot', async () => {
  const [startFirst, b1] = await attemptAfter();
  const [startAgain, second] = await attemptAfter(startFirst);
  // Most rows begin with two attempts, so that `second` is the current ballot and `b1` the previous one.
  const twoAttempts = [startFirst, startAgain];
  const [fourAcceptors, fiveAcceptors] = [
    [...threeAcceptors, 'S4'],
    [...threeAcceptors, 'S4', 'S5'],
  ];
  const third = await ballotAfter(...twoAttempts, promise('S1', second));
  const afterMajority = await ballotAfter(...twoAttempts, promise('S1', second), promise('S2', second));
  // Each acceptor counts once, and only for the current ballot.
  const rows: ProposerRow[] = [
    quorumRow({
      name: 'one of three acceptors promises',
      calls: [...twoAttempts, promise('S1', second)],
      quorum: null,
      because: 'One out of three is not a majority.',
    }),
    quorumRow({
      name: 'two of three acceptors promise',
      calls: [...twoAttempts, promise('S1', second), promise('S3', second)],
      quorum: ['S1', 'S3'],
      because: 'Two out of three is a majority, so phase 2 starts with both promises.',
    }),
    quorumRow({
      name: 'one of three acceptors promises, and its promise is duplicated',
      calls: [...twoAttempts, promise('S1', second), promise('S1', second)],
      quorum: null,
      because: 'A duplicate promise counts once, so only one acceptor has promised.',
    }),
    quorumRow({
      name: "one acceptor's promise is duplicated, and then a second acceptor promises",
      calls: [...twoAttempts, promise('S1', second), promise('S1', second), promise('S2', second)],
      quorum: ['S1', 'S2'],
      because: 'Now two acceptors have promised, so phase 2 starts with one promise from each.',
    }),
    quorumRow({
      name: 'two of four acceptors promise',
      servers: fourAcceptors,
      calls: [...twoAttempts, promise('S1', second), promise('S2', second)],
      quorum: null,
      because: 'Two out of four is not a majority. The other two may have promised another ballot.',
    }),
    quorumRow({
      name: 'two of five acceptors promise',
      servers: fiveAcceptors,
      calls: [...twoAttempts, promise('S4', second), promise('S5', second)],
      quorum: null,
      because: 'Two out of five is not a majority.',
    }),
    quorumRow({
      name: 'three of five acceptors promise',
      servers: fiveAcceptors,
      calls: [...twoAttempts, ...['S4', 'S1', 'S5'].map((from) => promise(from, second))],
      quorum: ['S1', 'S4', 'S5'],
      because: 'Three out of five is a majority.',
    }),
    quorumRow({
      name: 'two of five acceptors promise, and one promise is duplicated',
      servers: fiveAcceptors,
      calls: [...twoAttempts, ...['S4', 'S1', 'S4'].map((from) => promise(from, second))],
      quorum: null,
      because: 'A majority of five requires three different acceptors.',
    }),
    // In large clusters too, phase 2 starts exactly at the promise that completes a majority.
    ...[9, 19].flatMap((count) => {
      const servers = Array.from({ length: count }, (_, i) => `S${i + 1}`);
      const majority = servers.slice(0, Math.ceil(count / 2));
      const calls = servers.map((from) => promise(from, second));
      return [
        quorumRow({
          name: `${majority.length} of ${count} acceptors promise`,
          servers,
          calls: [...twoAttempts, ...calls.slice(0, majority.length)],
          quorum: majority,
          because: `More than half of the ${count} acceptors have promised.`,
        }),
        quorumRow({
          name: `with ${count} acceptors, another promise arrives after those of a majority`,
          tags: ['in-phase-2'],
          servers,
          calls: [...twoAttempts, ...calls.slice(0, majority.length + 1)],
          quorum: null,
          because: 'Phase 2 starts once per ballot, at the promise that completes a majority.',
        }),
      ];
    }),
    quorumRow({
      name: 'a promise for the current ballot is followed by a late promise for the previous ballot',
      calls: [...twoAttempts, promise('S1', second), promise('S2', b1)],
      quorum: null,
      because:
        "S2's promise is for the previous ballot, so it doesn't count. S2 may have promised or accepted another " +
        'ballot since.',
    }),
    quorumRow({
      name: 'a late promise for the previous ballot is followed by a promise for the current ballot',
      calls: [...twoAttempts, promise('S2', b1), promise('S1', second)],
      quorum: null,
      because: 'S2 promised the previous ballot. Only S1 has promised the current one.',
    }),
    quorumRow({
      name: 'two late promises for the previous ballot arrive',
      calls: [...twoAttempts, promise('S1', b1), promise('S2', b1)],
      quorum: null,
      because: 'No acceptor has promised the current ballot.',
    }),
    quorumRow({
      name: 'two promises arrive when the proposer has no current ballot',
      state: { lastBallot: second, ballot: null },
      calls: [promise('S1', second), promise('S2', second)],
      quorum: null,
      because: "Promises don't count if the proposer has abandoned their ballot.",
    }),
    quorumRow({
      name: 'S1 promises the previous ballot, and S2 promises the current one',
      calls: [...twoAttempts, promise('S1', second), startPrepare, promise('S2', third)],
      quorum: null,
      because: 'S1 has promised the previous ballot, but not the current one.',
    }),
    quorumRow({
      name: 'S1 promises the previous ballot; then S2 and S1 promise the current one',
      calls: [...twoAttempts, promise('S1', second), startPrepare, promise('S2', third), promise('S1', third)],
      quorum: ['S1', 'S2'],
      because: 'Both S1 and S2 have now promised the current ballot.',
    }),
    quorumRow({
      name: 'two acceptors promise one ballot, and then both promise the next ballot',
      calls: [
        ...twoAttempts,
        promise('S1', second),
        promise('S2', second),
        startPrepare,
        promise('S1', afterMajority),
        promise('S2', afterMajority),
      ],
      quorum: ['S1', 'S2'],
      because: 'Each ballot needs its own promises, even from acceptors that promised the previous ballot.',
    }),
    quorumRow({
      name: "S1's promise arrives just before the next attempt, and S2 promises the new ballot",
      calls: [...twoAttempts, overlapping(promise('S1', second)), startPrepare, promise('S2', third)],
      quorum: null,
      because: "S1's promise must not count for the new ballot, even if that ballot starts during an await.",
    }),
    quorumRow({
      name: "S1's old promise arrives while the next ballot is being written, and S2 promises the new ballot",
      calls: [...twoAttempts, overlapping(startPrepare), promise('S1', second), promise('S2', third)],
      quorum: null,
      because: "S1's promise must not count for the new ballot, even if it arrives during an await.",
    }),
    quorumRow({
      name: 'a third promise arrives after two of three acceptors have promised',
      tags: ['in-phase-2'],
      calls: [...twoAttempts, ...['S1', 'S2', 'S3'].map((from) => promise(from, second))],
      quorum: null,
      because:
        'Phase 2 must start at the second promise, and only then. Starting it twice could give the ballot two values.',
    }),
    ...['S1', 'S2'].map((from) =>
      quorumRow({
        name: `a duplicate promise from ${from} arrives after a majority has promised`,
        tags: ['in-phase-2'],
        calls: [...twoAttempts, ...['S1', 'S2', from].map((id) => promise(id, second))],
        quorum: null,
        because: 'Phase 2 must start when a majority has promised. A later duplicate must not start it.',
      }),
    ),
    // Phase 2 must get each reported vote, even if its value is falsy.
    ...sampleValues.slice(3).map((value): ProposerRow => ({
      ...atC1,
      name: `a promise reports the accepted value ${canonicalText(value)}`,
      state: { proposal },
      calls: [...twoAttempts, promise('S1', second), promise('S3', second, acceptedState(b1, value))],
      check: passesOnVote('S3', b1, value),
      because: "Pass each promise's acceptedN and acceptedV to phase 2 unchanged.",
    })),
    // Each promise arrives while the call for the previous one may still be waiting.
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
  // Code that only stores the first promise of a ballot would never start phase 2 with a single acceptor.
  await table({
    rule: paxosRules.majorityPromised,
    rows: [
      quorumRow({
        name: 'the only acceptor promises',
        servers: ['S1'],
        calls: [...twoAttempts, promise('S1', second)],
        quorum: ['S1'],
        because: 'One out of one is a majority, so the first promise of a ballot can also be the last.',
      }),
    ],
  });
});

test('retries with a higher ballot than the nack reports', async () => {
  const [startFirst, b1] = await attemptAfter();
  const b2 = await makeBallot(b1, 'C2');
  const b4 = await makeBallot(await makeBallot(b2, 'C2'), 'C2');
  const [startSecond] = await attemptAfter(startFirst);
  const [startAgain, b5] = await attemptAfter(startFirst, nack('prepare', b1, b4));
  // A nack from either phase must raise the next ballot, and a late one must not lower it.
  await table({
    rule: paxosRules.higherBallot,
    rows: [
      retryRow({
        name: 'a prepare was rejected',
        calls: [startFirst, nack('prepare', b1, b4)],
        retriesAbove: b4,
        because: 'The next ballot must be higher than the promised ballot in the nack.',
      }),
      retryRow({
        name: 'an accept request was rejected',
        calls: [startFirst, promise('S1', b1), promise('S2', b1), nack('accept', b1, b4)],
        retriesAbove: b4,
        because: 'The next ballot must be higher than the promised ballot in the nack.',
      }),
      retryRow({
        name: 'two nacks arrive, and the first reports the higher ballot',
        calls: [startFirst, nack('prepare', b1, b4), nack('prepare', b1, b2)],
        retriesAbove: b4,
        because: 'The next ballot must be higher than the promised ballots in both nacks.',
      }),
      retryRow({
        name: 'a late nack arrives after the proposer has started a higher ballot',
        calls: [startFirst, nack('prepare', b1, b4), startAgain, nack('prepare', b1, b2)],
        retriesAbove: b5,
        because: 'A late nack must not lower the next ballot: a proposer never reuses a ballot.',
      }),
      retryRow({
        name: 'a late nack for the previous attempt reports a ballot above the current one',
        calls: [startFirst, startSecond, nack('prepare', b1, b4)],
        retriesAbove: b4,
        because: 'The acceptor still holds the promise in its nack, whichever attempt that nack answers.',
      }),
    ],
  });
  // A proposer that clears its promises after a nack must not collect a second majority for the same ballot.
  await table({
    rule: paxosRules.majorityPromised,
    rows: [
      quorumRow({
        name: 'a majority promises, an acceptor sends a nack, and then two more promises arrive',
        tags: ['in-phase-2'],
        calls: [
          startFirst,
          promise('S1', b1),
          promise('S2', b1),
          nack('accept', b1, b2),
          promise('S1', b1),
          promise('S3', b1),
        ],
        quorum: null,
        because:
          'Phase 2 starts only once per ballot, even after a nack. Starting it again could give the ballot two values.',
      }),
    ],
  });
  // Random series of attempts, with late and duplicated replies to all of them.
  await sample(proposerTarget, 8);
});
