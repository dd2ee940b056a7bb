// Runs the learner's replicas and clients in a cluster with up to f Byzantine replicas. No signature may be forged
// (UNFORGED), and no correct replica may contradict itself (NO-EQUIV). Correct replicas must prepare (PREP-AGREE) and
// execute (BFT-AGREE) the same request at each sequence number, in order and once (EXECUTION). A client may accept only
// a result that a correct replica has computed (BFT-RESULT).

import { inOrder, invoke, pbftSpace, putOp, repeatedRoles, simulate, simulateAll, sizedRuns } from '#harness/suite';
import { test, ask, hold, note, release, say, slowDisk, wait } from '#harness/suite';
import type { Simulated } from '#harness/suite';
import { fourReplicas } from './calls.ts';
import { faultyScenario, mustComplete, primary, puppetScenario, underLoad, untilExecuted, x, y } from './scenarios.ts';
import { sizes } from './sizes.ts';

const checkers = [
  'UNFORGED',
  'NO-EQUIV',
  'PREP-AGREE',
  'BFT-AGREE',
  'EXECUTION',
  'BFT-RESULT',
] as const satisfies Simulated['checkers'];

test('serves clients and executes the same requests on all replicas', () =>
  simulateAll({
    scenarios: [
      // Without a faulty replica, every request must be answered, although messages are reordered and duplicated.
      { ...underLoad, ...mustComplete, name: 'four replicas, two clients', servers: 4 },
      { ...underLoad, ...mustComplete, name: 'seven replicas, one client', servers: 7, clients: 1 },
      // A client needs only f + 1 replies, so this script requires all replicas to execute.
      {
        name: 'five requests, one after the other',
        servers: 4,
        clients: 2,
        script: [
          ...[1, 2, 3, 4, 5].flatMap((n) => [ask(n % 2 === 0 ? 'C2' : 'C1', invoke(putOp('x', n))), wait(100)]),
          untilExecuted(fourReplicas, 5),
        ],
      },
    ],
    checkers,
    seeds: 1,
  }));

test('makes progress while a backup is silent or slow', () =>
  simulateAll({
    scenarios: [
      // The correct replicas must answer every request without waiting for the faulty ones.
      faultyScenario('S4', { do: 'silent' }, mustComplete),
      faultyScenario('S4', { do: 'delay', byMs: 200 }, mustComplete),
    ],
    checkers,
    seeds: 1,
  }));

test('makes progress while a backup is Byzantine', () =>
  simulateAll({
    scenarios: [
      // With any of these behaviours, one backup must neither break an invariant nor leave a request unanswered.
      faultyScenario('S4', { do: 'equivocate', to: ['S2'] }, mustComplete),
      faultyScenario('S4', { do: 'impersonate' }, mustComplete),
      faultyScenario('S4', { do: 'bit-flip' }, mustComplete),
      faultyScenario('S4', { do: 'replay' }, mustComplete),
    ],
    checkers,
    seeds: 1,
  }));

test('keeps replicas in agreement when the primary equivocates', () =>
  simulateAll({
    scenarios: [
      // A Byzantine primary under load. It can prevent progress, so this run checks only the invariants.
      faultyScenario('S1', { do: 'equivocate', to: ['S2'] }),
      // S4 must not prepare its request on the primary's votes, or on the prepares for the other request.
      puppetScenario('the primary proposes one request to S2 and S3, another to S4, and votes for both', [
        ...say(primary, ['S2', 'S3'], x.prePrepare()),
        ...say(primary, ['S4'], y.prePrepare()),
        ...say(
          primary,
          ['S2', 'S3', 'S4'],
          x.prepare(primary),
          y.prepare(primary),
          x.commit(primary),
          y.commit(primary),
        ),
      ]),
      // If S3 also accepted its second pre-prepare, both requests could reach a quorum.
      puppetScenario('the primary proposes one request to S2 and another to S3 and S4, then also the first to S3', [
        ...hold(['S4'], ['S2', 'S3']),
        ...say(primary, ['S2'], x.prePrepare()),
        ...say(primary, ['S3', 'S4'], y.prePrepare()),
        wait(30),
        ...say(primary, ['S3'], x.prePrepare()),
        wait(30),
        ...say(primary, ['S2', 'S3', 'S4'], x.commit(primary), y.commit(primary)),
        wait(30),
        release,
      ]),
      // Two majorities of seven may share only Byzantine replicas, so a quorum must be 2f + 1.
      {
        ...underLoad,
        name: 'seven replicas; the primary sends S2, S3 and S4 conflicting messages, and S7 votes for every proposal',
        servers: 7,
        adversaries: { S1: { do: 'equivocate', to: ['S2', 'S3', 'S4'] }, S7: { do: 'double-vote' } },
      },
      // A quorum must not be so large that the correct replicas can't form it.
      {
        name: 'seven replicas; the primary is correct, and S6 and S7 are silent',
        servers: 7,
        clients: 1,
        adversaries: { S6: { do: 'silent' }, S7: { do: 'silent' } },
        script: [ask('C1', invoke(putOp('x', 1))), untilExecuted([...fourReplicas, 'S5'], 1)],
      },
    ],
    checkers,
    seeds: 2,
  }));

test('executes in the same order on all replicas despite late messages', async () => {
  await simulateAll({
    scenarios: [
      // S3 can commit sequence number 2 first, but must execute 1 first.
      {
        name: 'S3 receives the messages for sequence number 2 before those for 1',
        servers: 4,
        clients: 2,
        script: [
          ...hold(['S1', 'S2', 'S4'], ['S3']),
          ask('C1', invoke(putOp('x', 'a'))),
          untilExecuted(['S1', 'S2', 'S4'], 1),
          ask('C2', invoke(putOp('x', 'b'))),
          untilExecuted(['S1', 'S2', 'S4'], 2),
          wait(30),
          note('what was sent last arrives first'),
          { do: 'release', order: 'newest-first' },
          untilExecuted(fourReplicas, 2),
          wait(50),
        ],
      },
      // Random reordering while four clients write to one key.
      {
        ...underLoad,
        ...mustComplete,
        name: 'four replicas; long delays reorder the messages',
        servers: 4,
        network: { duplication: 0.3, late: 0.5, lateMsMax: 600 },
        workload: { everyMs: 40, command: (count) => invoke(putOp('x', count)) },
        clients: 4,
      },
    ],
    checkers,
    seeds: 1,
  });
  // Replicas are paused in turn, old messages arrive again, and any 2f + 1 replicas must serve the clients.
  await simulate(repeatedRoles(pbftSpace, { servers: 4, levels: ['reads and writes'] }, 10));
  // Four or seven replicas, up to ten clients at once, and a backup that is up to 40 sequence numbers behind.
  await simulateAll(sizedRuns(sizes));
});

test("never lets a client accept a Byzantine replica's false result", () =>
  simulateAll({
    scenarios: [
      // For 200 ms, the false result is the only one that C1 has.
      {
        name: 'the Byzantine replica replies at once, and the correct replicas reply late',
        situations: [
          inOrder(
            "S4's reply arrived before C1 finished its first request",
            { node: 'C1', event: { from: 'S4' } },
            { node: 'C1', departure: { kind: 'answer' } },
            { node: 'C1', event: { kind: 'client' } },
          ),
        ],
        servers: 4,
        clients: 1,
        adversaries: { S4: { do: 'forge-ack' } },
        script: [
          ...hold(['S1', 'S2', 'S3'], ['C1']),
          ask('C1', invoke(putOp('x', 1))),
          wait(200),
          note('S4 has replied, nobody else'),
          release,
          wait(100),
          ask('C1', invoke(putOp('x', 2))),
          wait(100),
        ],
        ...mustComplete,
      },
      // Catches a client that awaits between checking a reply's timestamp and counting it, and so counts old replies
      // for its next request.
      {
        name: 'all replies arrive at once at a client with a slow disk, which then sends its next request',
        situations: [
          inOrder(
            'C1 began its second request',
            { node: 'C1', event: { kind: 'client' } },
            { node: 'C1', event: { kind: 'client' } },
          ),
        ],
        servers: 4,
        clients: 1,
        script: [
          ...hold(fourReplicas, ['C1']),
          ask('C1', invoke(putOp('x', 1))),
          untilExecuted(fourReplicas, 1),
          wait(30),
          slowDisk('C1', 20),
          release,
          wait(50),
          ask('C1', invoke(putOp('x', 2))),
          wait(200),
        ],
      },
    ],
    checkers,
    seeds: 1,
  }));
