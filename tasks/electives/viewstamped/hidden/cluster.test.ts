// Runs a cluster of the learner's replicas through view changes and restarts. A committed operation must keep its
// position in every later view (OPERATION-KEPT), and the cluster must then serve requests again. The random runs also
// forbid a recovering replica to take part in the protocol (RECOVER-FIRST).

import { idleRuns, inOrder, outlastingRuns, put, repeatedRoles, simulate, simulateAll } from '#harness/suite';
import { simulationOf, sizedRuns, test, vrSpace, ask, connect, crash, timeout, wait } from '#harness/suite';
import { checkers, partitionedViewChanges, reboot, scripted, untilCommitted, untilNormal } from './scenarios.ts';
import { sizes } from './sizes.ts';

/** A copy of S1's response to S3's first recovery. */
const earlierResponse = {
  type: 'RecoveryResponse',
  view: 0,
  nonce: 1,
  log: [],
  commitNumber: 0,
  crashVector: { S3: 1 },
};

test('keeps committed operations through view changes and restarts', () =>
  simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      // View 1 cannot start, so the replicas must time out again during the view change.
      {
        name: 'the primaries of views 0 and 1 are down',
        servers: 5,
        script: [ask('S1', put('a')), untilCommitted('S1', 1), crash('S1'), crash('S2'), untilNormal('S5', 2)],
        settleWithinMs: 10_000,
      },
      // View changes in which the most recent log is not the longest, or in which a replica has missed a view.
      ...partitionedViewChanges,
    ],
  }));

test('recovers without losing operations that it acknowledged', () =>
  simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      // Each replica loses its memory once, including the primary, so the operation survives only through recovery.
      {
        name: 'every replica restarts in turn',
        servers: 3,
        settleWithinMs: 10_000,
        script: [
          ask('S1', put('a')),
          untilCommitted('S1', 1),
          ...['S3', 'S1', 'S2'].flatMap((node) => [...reboot(node), untilNormal(node, 0), wait(100)]),
        ],
      },
      // If S3's empty log counted in the view change, view 1 would start without the committed operation.
      {
        ...scripted('the only backup that holds an operation restarts during a view change', [
          connect(['S1', 'S3']),
          ask('S1', put('a')),
          untilCommitted('S1', 1),
          connect(['S2', 'S3']),
          ...reboot('S3'),
          timeout('S2', 'view'),
          wait(60),
        ]),
        situations: [
          inOrder('the view change reached S3 during its recovery', {
            node: 'S3',
            event: { from: 'S2', message: { type: 'StartViewChange' } },
            before: { status: 'recovering' },
          }),
        ],
      },
      // If S3 accepted the old response, it would recover with an empty log, and view 1 would lose the operation.
      {
        ...scripted('a response to an earlier recovery arrives late', [
          ...reboot('S3'),
          untilNormal('S3', 0),
          connect(['S1', 'S3']),
          ask('S1', put('a')),
          untilCommitted('S1', 1),
          connect(['S2', 'S3']),
          ...reboot('S3'),
          { do: 'inject', from: 'S1', to: 'S3', message: earlierResponse },
          wait(30),
          timeout('S2', 'view'),
          wait(60),
        ]),
        situations: [
          inOrder(
            'the response reached S3 during its second recovery',
            { node: 'S3', kind: 'crash' },
            { node: 'S3', kind: 'crash' },
            { node: 'S3', event: { from: 'S1', message: { nonce: 1 } }, before: { status: 'recovering' } },
          ),
        ],
      },
    ],
  }));

test('stays correct under random crashes and partitions', async () => {
  // Five replicas crash and are partitioned, over unreliable links.
  await simulate({
    ...simulationOf(vrSpace, { servers: 5, faults: ['crash', 'split', 'isolate'], levels: ['unreliable links'] }),
    seeds: 3,
  });
  // Every replica must execute the last operation, although no further request arrives.
  await simulateAll(idleRuns(vrSpace));
  // A message or a timer is delayed until a later view.
  await simulateAll(outlastingRuns(vrSpace));
  // The same servers have the same roles in several views, and bare majorities must make progress.
  await simulate(repeatedRoles(vrSpace, { servers: 3 }, 8));
  await simulate(repeatedRoles(vrSpace, { servers: 5 }, 4));
  // Clusters of three, five and seven replicas, with up to 1,100 operations.
  await simulateAll(sizedRuns(sizes));
});
