// Runs the learner's phase 2 in a cluster whose phase 1 is the reference. An acceptor must persist its votes
// (PAXOS-DUR) and keep its promises (PROMISE-MONO). Each ballot may propose one value (ONE-VALUE) that a majority's
// promises allow (P2C). Only one value may be chosen, and no other learned (AGREE).

import { inOrder, learns, onlyHears, outlastingRuns, paxosSpace, propose, repeatedRoles, sample } from '#harness/suite';
import { simulate, simulateAll, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, crash, heal, hold, note, release, restart, slowDisk, timeout, wait } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import type { Plain } from '#tasks/task-12-paxos-accept';
import { ballot, threeAcceptors, votedFor } from './calls.ts';
import { ballotFormats, learnerTarget } from './fuzz.ts';
import { acceptedByOne, automaticRetries, checkers, crashAfterEachWrite, injectAccept } from './scenarios.ts';
import { manualRetries, sendOnlyTo, thirdBallot } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('keeps a chosen value when another proposer starts a ballot', () =>
  simulateAll({
    scenarios: [
      // Only S2 can tell C2 of the chosen value, which may be falsy.
      ...['a', 0, null].map((value): Scenario => ({
        ...manualRetries,
        name: `C1 proposes ${JSON.stringify(value)} to S1 and S2; then C2 is asked to propose "b"`,
        script: [
          onlyHears(threeAcceptors, { C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
          ask('C1', propose(value)),
          learns('C1', value),
          ask('C2', propose('b')),
          learns('C2', value),
          heal,
          ask('C3', propose('c')),
          learns('C3', value),
        ],
      })),
    ],
    checkers,
    seeds: 1,
  }));

test("proposes the highest ballot's value if promises report several values", () =>
  simulateAll({
    scenarios: [
      // C3 hears of "a" from ballot 1 and of the chosen "b" from ballot 2. Either may arrive last, and either may come
      // from the acceptor with the lower name.
      thirdBallot({ oldVoters: ['S1'], reachable: ['S1', 'S2'], delayed: 'S1' }),
      thirdBallot({ oldVoters: ['S1'], reachable: ['S1', 'S2'], delayed: 'S2' }),
      thirdBallot({ oldVoters: ['S3'], reachable: ['S2', 'S3'], delayed: 'S2' }),
      thirdBallot({ oldVoters: ['S3'], reachable: ['S2', 'S3'], delayed: 'S3' }),
    ],
    checkers,
    seeds: 1,
  }));

test('does not learn a value before it is chosen', () =>
  simulateAll({
    scenarios: [
      // A majority votes for "v", but under two ballots, and "w" is then chosen.
      {
        ...manualRetries,
        name: 'C1 proposes "v" twice, and reaches first S1 and then S2; in between, C2 proposes "w" and reaches S3',
        start: { C3: { lastBallot: ballot(5, 'C1') } },
        situations: [
          inOrder(
            'S1, S3 and S2 accepted "v", "w" and "v"',
            { node: 'S1', after: { acceptedV: 'v' } },
            { node: 'S3', after: { acceptedV: 'w' } },
            { node: 'S2', after: { acceptedV: 'v' } },
          ),
        ],
        script: [
          ...acceptedByOne('C1', ask('C1', propose('v')), ['S1', 'S2'], 'S1'),
          ...acceptedByOne('C2', ask('C2', propose('w')), ['S2', 'S3'], 'S3'),
          ...acceptedByOne('C1', timeout('C1', 'retry'), ['S1', 'S2'], 'S2'),
          note('C3 hears S1 and S3'),
          // C1 stays partitioned from S3, because a late accept request would legitimately replace "w" there.
          onlyHears(threeAcceptors, { C1: ['S1', 'S2'], C3: ['S1', 'S3'] }),
          ask('C3', propose('x')),
          learns('C3', 'w'),
          heal,
          ask('C2', propose('y')),
          timeout('C2', 'retry'),
          wait(60),
          timeout('C2', 'retry'),
          learns('C2', 'w'),
        ],
      },
      // A reply must count for the ballot of its request, even if the proposer has started another ballot since.
      {
        ...manualRetries,
        name: "C1's accept requests reach only S1 in its first ballot, and only S2 in its second; the replies arrive late",
        situations: [
          inOrder(
            "S1's acceptance arrived after the retry",
            { node: 'S1', after: { acceptedV: 'v' } },
            { node: 'C1', event: { name: 'retry' } },
            { node: 'C1', event: { from: 'S1' } },
            { node: 'S2', after: { acceptedV: 'v' } },
            { node: 'C1', event: { name: 'retry' } },
          ),
        ],
        script: [
          note('S1 and S2 promise; C1 asks S1 alone to accept "v", and the answer is late'),
          ...hold(['S1', 'S2'], ['C1']),
          onlyHears(threeAcceptors, { C1: ['S1', 'S2'] }),
          ask('C1', propose('v')),
          wait(30),
          sendOnlyTo('C1', 'S1'),
          release,
          ...hold(['S1', 'S2', 'S3'], ['C1']),
          wait(30),
          note('C1 tries again; S2 and S3 promise, and S2 alone is asked to accept'),
          onlyHears(threeAcceptors, { C1: ['S2', 'S3'] }),
          timeout('C1', 'retry'),
          wait(30),
          sendOnlyTo('C1', 'S2'),
          release,
          wait(60),
          heal,
          timeout('C1', 'retry'),
          learns('C1', 'v'),
        ],
      },
    ],
    checkers,
    seeds: 1,
  }));

test('keeps accepted values despite crashes and slow disk writes', async () => {
  await simulateAll({
    scenarios: [
      // S1 has promised 1.C1 and accepts 1.C2 without a prepare. That implies a promise for 1.C2, which must survive
      // the crash.
      {
        ...manualRetries,
        name: 'S1 gets an accept request for a ballot that it had not promised, crashes, and then gets one for a lower ballot',
        start: {
          S1: { promised: ballot(1, 'C1') },
          S2: { promised: ballot(1, 'C2') },
          S3: votedFor(ballot(1, 'C2'), 'b'),
          C3: { lastBallot: ballot(1, 'C2') },
        },
        script: [
          injectAccept('C2', 'S1', ballot(1, 'C2'), 'b'),
          wait(30),
          crash('S1'),
          restart('S1'),
          note('what C1 had sent to S1 arrives'),
          injectAccept('C1', 'S1', ballot(1, 'C1'), 'a'),
          wait(30),
          note('"b" is chosen by S1 and S3; C3 hears S1 and S2'),
          onlyHears(threeAcceptors, { C3: ['S1', 'S2'] }),
          ask('C3', propose('c')),
          learns('C3', 'b'),
        ],
      },
      // Catches code that awaits a lock or a write before accepting, and promises a higher ballot while it waits.
      {
        ...manualRetries,
        name:
          'S1 has a slow disk; it gets accept requests for two ballots that it had not promised, and then a prepare ' +
          'for a third',
        start: {
          S2: { promised: ballot(1, 'C2') },
          S3: votedFor(ballot(1, 'C2'), 'b'),
          C3: { lastBallot: ballot(1, 'C2') },
        },
        situations: [
          inOrder("C3's prepare arrived during S1's write", {
            node: 'S1',
            event: { from: 'C3', message: { type: 'prepare' } },
            isWriting: true,
          }),
        ],
        script: [
          slowDisk('S1', 100),
          injectAccept('C1', 'S1', ballot(1, 'C1'), 'a'),
          wait(15),
          injectAccept('C2', 'S1', ballot(1, 'C2'), 'b'),
          wait(15),
          note('S1 is still writing; C3 hears S1 and S2'),
          onlyHears(threeAcceptors, { C3: ['S1', 'S2'] }),
          ask('C3', propose('c')),
          wait(1000),
        ],
      },
    ],
    checkers,
    seeds: 1,
  });
  // An acceptor replaces its vote, and crashes right after one of its writes. The runs try each write in turn. After
  // the restart, it must not report the new ballot with the old value.
  await crashAfterEachWrite();
});

test('gets a value chosen, and every proposer learns it', async () => {
  // The proposers whose values lose must learn the chosen one too.
  await simulate({
    scenario: {
      ...automaticRetries,
      name: 'three proposers start at the same time, and all must learn the chosen value',
      settleWithinMs: 15_000,
      mustAnswer: true,
      script: [ask('C1', propose('a')), ask('C2', propose('b')), ask('C3', propose(null))],
    },
    checkers,
    seeds: 1,
  });
  // Clusters of one to seven acceptors, with up to five proposers that start up to ten ballots behind.
  await simulateAll(sizedRuns(sizes));
});

test('chooses one value despite crashes, lost messages and other proposers', async () => {
  const values: readonly Plain[] = ['a', 0, null, 'b', '', false];
  const randomFaults: Scenario = {
    name: 'three acceptors and two proposers with random faults',
    servers: 3,
    clients: 2,
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 200 },
    faults: { kinds: ['crash', 'crash', 'client-crash', 'pause', 'slow-disk'], episodes: 5, forMs: 1500 },
    workload: { everyMs: 150, command: (count) => propose(values[count % values.length]) },
    settleWithinMs: 15_000,
    mustAnswer: true,
  };
  // Random faults under a steady load.
  await simulate({ scenario: randomFaults, checkers, seeds: 2 });
  // Writes are slow and retries frequent, so whatever a handler checked before awaiting a write is soon stale.
  await simulateAll({ scenarios: writesOvertaken('retry', propose), checkers, seeds: 4 });
  // Random series of ballots at one proposer, with late and duplicated votes for all of them.
  await sample(learnerTarget(ballotFormats), 100);
  // A write or a message is delayed until a later ballot.
  await simulateAll(outlastingRuns(paxosSpace));
  // Proposers try again and again with changing acceptors, and must succeed with a bare majority.
  await simulate(repeatedRoles(paxosSpace, { servers: 3 }, 30));
  await simulate(repeatedRoles(paxosSpace, { servers: 5 }, 10));
});
