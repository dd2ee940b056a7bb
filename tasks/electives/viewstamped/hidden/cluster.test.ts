import {
  connect,
  crash,
  idleRuns,
  inOrder,
  outlastingRuns,
  restart,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  test,
  vrSpace,
  wait,
  type Configuration,
  type ScriptStep,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/viewstamped';
import { ask, checkers, partitionedViewChanges, scripted, timeout, untilCommitted, untilNormal } from './scenarios.ts';
import { sizes } from './sizes.ts';

const reboot = (node: NodeId): ScriptStep[] => [crash(node), restart(node)];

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
    seeds: 2,
    scenarios: [
      {
        name: 'the primaries of views 0 and 1 are down',
        servers: 5,
        script: [ask('S1', 'a'), untilCommitted('S1', 1), crash('S1'), crash('S2'), untilNormal('S5', 2)],
        settleWithinMs: 10_000,
      },
      ...partitionedViewChanges,
    ],
  }));

test('recovers without losing operations that it acknowledged', () =>
  simulateAll({
    checkers,
    seeds: 2,
    scenarios: [
      {
        name: 'every replica restarts in turn',
        servers: 3,
        settleWithinMs: 10_000,
        script: [
          ask('S1', 'a'),
          untilCommitted('S1', 1),
          ...['S3', 'S1', 'S2'].flatMap((node) => [...reboot(node), untilNormal(node, 0), wait(100)]),
        ],
      },
      {
        ...scripted('the only backup that holds an operation restarts during a view change', [
          connect(['S1', 'S3']),
          ask('S1', 'a'),
          untilCommitted('S1', 1),
          connect(['S2', 'S3']),
          ...reboot('S3'),
          timeout('S2'),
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
      {
        ...scripted('a response to an earlier recovery arrives late', [
          ...reboot('S3'),
          untilNormal('S3', 0),
          connect(['S1', 'S3']),
          ask('S1', 'a'),
          untilCommitted('S1', 1),
          connect(['S2', 'S3']),
          ...reboot('S3'),
          { do: 'inject', from: 'S1', to: 'S3', message: earlierResponse },
          wait(30),
          timeout('S2'),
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

const configurations: readonly Configuration[] = [
  { servers: 3, faults: ['isolate', 'one-way'], levels: ['very late messages'] },
  { servers: 3, faults: ['reboot', 'pause'], levels: ['many duplicates', 'lasting faults'] },
  { servers: 5, faults: ['crash', 'split', 'isolate'], levels: ['unreliable links'] },
];

test('stays correct under random crashes and partitions', async () => {
  for (const configuration of configurations) await simulate({ ...simulationOf(vrSpace, configuration), seeds: 4 });
  await simulateAll(idleRuns(vrSpace));
  await simulateAll(outlastingRuns(vrSpace));
  await simulateAll(sizedRuns(sizes));
});
