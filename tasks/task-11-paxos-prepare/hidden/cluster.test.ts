// Runs the learner's phase 1 in a cluster whose phase 2 is the reference. No ballot may be used twice (BALLOT-UNIQUE),
// and an acceptor must persist and keep its promises (PAXOS-DUR, PROMISE-MONO). Each ballot may propose one value
// (ONE-VALUE) that a majority's promises allow (P2C), and only one value may be chosen (AGREE).

import { inOrder, learns, onlyHears, outlastingRuns, paxosSpace, propose, repeatedRoles } from '#harness/suite';
import { simulate, simulateAll, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, crash, heal, hold, note, release, restart, slowDisk, timeout, wait } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import { threeAcceptors } from './calls.ts';
import { crashAcceptorAfterEachWrite, crashProposerAfterEachWrite } from './last-write-scenarios.ts';
import { expectRandomWaits, rejectionsUntilRetry, simultaneousRejections } from './random-wait-scenarios.ts';
import { automaticRetries, checkers, checkersWithoutDurability, crashWhilePromising } from './scenarios.ts';
import { crashWhileProposing, duplicatePromise, initiallyIsolated, manualRetries } from './scenarios.ts';
import { preparesDuringWrite } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('never reuses a ballot, even after a crash', async () => {
  await simulateAll({
    scenarios: [
      // Neither proposer has seen a ballot, so only their names can make their first ballots differ.
      {
        ...automaticRetries,
        name: 'C1 and C2 start at the same time',
        script: [ask('C1', propose('a')), ask('C2', propose('b')), wait(100)],
      },
      // C1 crashes at successive points of its first attempt, and then proposes another value.
      ...[0, 1, 2, 3, 4, 5].map(crashWhileProposing),
      // Catches a nack handler that compares ballots before a write and acts on the stale result afterwards.
      {
        ...manualRetries,
        name: 'C1 competes with C2, is told to retry several times with a slow disk, crashes, and then gets another value to propose',
        situations: [
          inOrder(
            "S1 got C1's prepare after C2's, and before the retries",
            { node: 'S1', event: { from: 'C2', message: { type: 'prepare' } } },
            { node: 'S1', event: { from: 'C1', message: { type: 'prepare' } } },
            { node: 'C1', event: { name: 'retry' } },
          ),
        ],
        script: [
          onlyHears(threeAcceptors, { C1: ['S1'], C2: ['S1'] }),
          ask('C2', propose('b')),
          wait(30),
          ...hold(['S1'], ['C1']),
          ask('C1', propose('a')),
          wait(30),
          slowDisk('C1', 50),
          release,
          wait(5),
          timeout('C1', 'retry'),
          timeout('C1', 'retry'),
          wait(200),
          timeout('C1', 'retry'),
          wait(100),
          crash('C1'),
          restart('C1'),
          ask('C1', propose('c')),
          wait(100),
        ],
      },
      // Catches code that records a new ballot only after a write, lowering lastBallot if a nack has raised it
      // meanwhile.
      {
        ...manualRetries,
        name: 'C1 has a slow disk, and gets a late reply between several retries; it crashes, and then gets another value',
        situations: [
          inOrder(
            'C1 retried during a write',
            { node: 'S1', event: { from: 'C1', message: { type: 'prepare' } } },
            { node: 'C1', event: { name: 'retry' }, isWriting: true },
          ),
        ],
        script: [
          onlyHears(threeAcceptors, { C1: ['S1'], C2: ['S1'] }),
          ask('C2', propose('b')),
          ...[1, 2].flatMap(() => [wait(30), timeout('C2', 'retry')]),
          wait(30),
          ...hold(['S1'], ['C1']),
          ask('C1', propose('a')),
          wait(30),
          note('the refusal of S1 is the last that C1 hears'),
          slowDisk('C1', 50),
          timeout('C1', 'retry'),
          release,
          wait(15),
          onlyHears(threeAcceptors, { C1: [] }),
          timeout('C1', 'retry'),
          wait(55),
          timeout('C1', 'retry'),
          wait(400),
          crash('C1'),
          restart('C1'),
          ask('C1', propose('c')),
          ...[1, 2].flatMap(() => [wait(150), timeout('C1', 'retry')]),
          wait(150),
        ],
      },
    ],
    checkers: checkersWithoutDurability,
    seeds: 1,
  });
  // C1 competes with another proposer, and crashes right after one of its writes. The runs try each write in turn.
  await crashProposerAfterEachWrite(checkersWithoutDurability);
});

test('keeps its promise despite crashes and slow disk writes', async () => {
  await simulateAll({
    scenarios: [
      // S2 crashes at successive points of its promise to C2, and then gets C1's lower ballot.
      ...[0, 1, 2, 3, 4].map(crashWhilePromising),
      // A higher or a lower prepare reaches S2 while it is writing a promise.
      preparesDuringWrite('C1', 'C2'),
      preparesDuringWrite('C2', 'C1'),
      // If prepares are queued, an accept can overtake one. The promise must then report the accepted value.
      {
        ...manualRetries,
        name: "S2 has a slow disk; C1 and then C2 get a value to propose, and S1's reply reaches C1 late",
        situations: [
          inOrder(
            "C1's accept request followed C2's prepare during S2's write",
            { node: 'S2', event: { from: 'C2', message: { type: 'prepare' } } },
            { node: 'S2', event: { from: 'C1', message: { type: 'accept' } }, isWriting: true },
          ),
        ],
        script: [
          slowDisk('S2', 100),
          onlyHears(threeAcceptors, { C1: threeAcceptors, C2: ['S2', 'S3'] }),
          ...hold(['S1'], ['C1']),
          ask('C1', propose('a')),
          wait(30),
          ask('C2', propose('b')),
          wait(30),
          release,
          wait(1000),
        ],
      },
    ],
    checkers,
    seeds: 1,
  });
  // The one acceptor that all proposers share crashes right after one of its writes. The runs try each write in turn.
  await crashAcceptorAfterEachWrite(checkers);
});

test('retries until a majority promises, and never replaces a chosen value', () =>
  simulateAll({
    scenarios: [
      // C2 reaches only a minority that has not voted for the chosen value, and gets each of its promises twice.
      duplicatePromise,
      // Only S1 has promised the second ballot, so the promises for the first must not count.
      {
        ...manualRetries,
        name: "the replies to C1's first attempt arrive after its retry",
        situations: [
          inOrder(
            "S2's reply arrived after the retry",
            { what: 'held', from: 'S2', to: 'C1' },
            { node: 'C1', event: { name: 'retry' } },
            { node: 'C1', event: { from: 'S2' } },
          ),
        ],
        script: [
          note('the answers of S2 and S3 to C1 are held back'),
          ...hold(['S2', 'S3'], ['C1']),
          onlyHears(threeAcceptors, { C1: threeAcceptors }),
          ask('C1', propose('a')),
          wait(30),
          note('C1 tries again; only S1 hears of that'),
          onlyHears(threeAcceptors, { C1: ['S1'] }),
          timeout('C1', 'retry'),
          wait(30),
          onlyHears(threeAcceptors, { C1: threeAcceptors }),
          release,
          wait(30),
        ],
      },
      // C2's majority contains only one acceptor that holds the chosen value.
      {
        ...manualRetries,
        name: 'C1 proposes "a" to S1 and S2; then C2 proposes "b" to S2 and S3',
        situations: [inOrder('C2 reached phase 2', { node: 'C2', departure: { message: { type: 'accept' } } })],
        script: [
          onlyHears(threeAcceptors, { C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
          ask('C1', propose('a')),
          learns('C1', 'a'),
          ask('C2', propose('b')),
          wait(60),
          timeout('C2', 'retry'),
          wait(60),
          timeout('C2', 'retry'),
          wait(60),
        ],
      },
      // The second request starts no ballot, because a value is already chosen. It does change `proposal`, which must
      // not affect the existing ballot.
      {
        ...manualRetries,
        name: 'C1 is asked to propose "a" and later "b"; duplicates of all messages arrive late',
        network: { duplication: 1, lateMsMax: 300 },
        script: [
          onlyHears(threeAcceptors, { C1: ['S1', 'S2'] }),
          ask('C1', propose('a')),
          learns('C1', 'a'),
          ask('C1', propose('b')),
          wait(400),
        ],
      },
      // C1 must retry although it has received no reply.
      initiallyIsolated,
      // C1 must also retry if its attempt fails in phase 2.
      {
        ...automaticRetries,
        name: 'C1 gets its promises, but its next messages are lost; then the network heals',
        situations: [inOrder('an accept request was lost', { what: 'cut', from: 'C1', message: 'accept' })],
        script: [
          ...hold(threeAcceptors, ['C1']),
          ask('C1', propose('a')),
          wait(30),
          { do: 'cut', links: threeAcceptors.map((to) => ['C1', to] as const) },
          release,
          wait(50),
          heal,
          learns('C1', 'a'),
        ],
      },
      // Neither the promises nor the nacks for C1's first ballot make a majority.
      {
        ...automaticRetries,
        name: "S1 is down, and only S2 has promised C2's ballot; C2 crashes, and then C1 proposes",
        script: [
          crash('S1'),
          onlyHears(threeAcceptors, { C1: threeAcceptors, C2: ['S2'] }),
          ask('C2', propose('b')),
          wait(50),
          crash('C2'),
          ask('C1', propose('a')),
          learns('C1', 'a'),
        ],
      },
    ],
    checkers: checkersWithoutDurability,
    seeds: 1,
  }));

test('gets a value chosen despite rejections and lost messages', async () => {
  await simulateAll({
    scenarios: [
      // C1 needs a retry after silence.
      initiallyIsolated,
      // Rivals must not preempt each other forever.
      {
        ...automaticRetries,
        name: 'C1 and C2 start at the same time, and both must learn the chosen value',
        settleWithinMs: 10_000,
        mustAnswer: true,
        script: [ask('C1', propose('a')), ask('C2', propose('b'))],
      },
    ],
    checkers,
    seeds: 1,
  });
  // Of 22 proposers, 21 are rejected at once. They must not all retry at the same moment (RANDOM-WAIT).
  await expectRandomWaits(simultaneousRejections);
  // That run ends after 600 ms, so it would miss a longer fixed wait.
  await expectRandomWaits(rejectionsUntilRetry);
  // Clusters of one to seven acceptors, with up to five proposers that start up to 130 ballots behind.
  await simulateAll(sizedRuns(sizes));
});

test('chooses one value despite crashes, lost messages and other proposers', async () => {
  const randomFaults: Scenario = {
    name: 'three acceptors and two proposers with random faults',
    servers: 3,
    clients: 2,
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 200 },
    faults: { kinds: ['crash', 'crash', 'client-crash', 'pause', 'slow-disk'], episodes: 5, forMs: 1500 },
    workload: { everyMs: 150, command: (count) => propose(count % 5 === 0 ? null : count) },
    settleWithinMs: 10_000,
    mustAnswer: true,
  };
  // Random faults under a steady load.
  await simulate({ scenario: randomFaults, checkers, seeds: 2 });
  // Writes are slow and retries frequent, so whatever a handler checked before awaiting a write is soon stale.
  await simulateAll({ scenarios: writesOvertaken('retry', propose), checkers, seeds: 8 });
  // A write or a message is delayed until a later ballot.
  await simulateAll(outlastingRuns(paxosSpace));
  // Proposers try again and again with changing acceptors, and must succeed with a bare majority.
  await simulate(repeatedRoles(paxosSpace, { servers: 3 }, 30));
  await simulate(repeatedRoles(paxosSpace, { servers: 5 }, 10));
});
