import {
  connect,
  crash,
  idleRuns,
  note,
  put,
  restart,
  simulate,
  simulateAll,
  simulationOf,
  stepsWithin,
  test,
  vrRules,
  vrSpace,
  wait,
  type Configuration,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/viewstamped';

/** The scripts check only for lost operations, so that a failing run continues until it shows the bug's consequence. */
const checkers = ['OPERATION-KEPT'];
const { until } = stepsWithin(3000);

const ask = (node: NodeId, key: string): ScriptStep => ({ do: 'ask', node, message: put(key) });
const timeout = (node: NodeId): ScriptStep => ({ do: 'timeout', node, timer: 'view' });
const reboot = (node: NodeId): ScriptStep[] => [crash(node), restart(node)];

const untilCommitted = (node: NodeId, count: number): ScriptStep =>
  until([{ node, field: 'commitNumber', atLeast: count }], `${node} must commit operation ${count}`, vrRules.progress);

const untilNormal = (node: NodeId, view: number): ScriptStep =>
  until(
    [
      { node, field: 'status', is: 'normal' },
      { node, field: 'view', atLeast: view },
    ],
    `${node} must resume normal operation${view > 0 ? ` in view ${view} or later` : ''}`,
    vrRules.progress,
  );

/** A copy of S1's response to S3's first recovery. */
const earlierResponse = {
  type: 'RecoveryResponse',
  view: 0,
  nonce: 1,
  log: [],
  commitNumber: 0,
  crashVector: { S3: 1 },
};

function scripted(name: string, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    servers: 3,
    manualTimers: ['view'],
    script: [...script, { do: 'free-timers' }],
    settleWithinMs: 10_000,
  };
}

test('keeps committed operations through view changes', () =>
  simulateAll({
    checkers,
    seeds: 4,
    scenarios: [
      {
        name: 'the primaries of views 0 and 1 are down',
        servers: 5,
        script: [ask('S1', 'a'), untilCommitted('S1', 1), crash('S1'), crash('S2'), untilNormal('S5', 2)],
        settleWithinMs: 10_000,
      },
      scripted('a deposed primary has the longest log', [
        connect(['S2', 'S3']),
        ask('S1', 'b'),
        ask('S1', 'c'),
        timeout('S3'),
        untilNormal('S3', 1),
        ask('S2', 'x'),
        untilCommitted('S2', 1),
        connect(['S1', 'S3']),
        timeout('S3'),
        untilNormal('S1', 2),
      ]),
      scripted('a view change interrupts a state transfer', [
        note('S2 starts view 1 without S3, and commits a with S1'),
        connect(['S1', 'S2']),
        timeout('S2'),
        untilNormal('S1', 1),
        ask('S2', 'a'),
        untilCommitted('S2', 1),
        note('S3 starts view 2 with S2, but its StartView is lost'),
        connect(['S2', 'S3']),
        timeout('S3'),
        timeout('S3'),
        untilNormal('S3', 2),
        connect(['S1']),
        wait(20),
        note('S1 hears of view 2, but its GetState is lost'),
        {
          do: 'cut',
          links: [
            ['S1', 'S3'],
            ['S3', 'S2'],
          ],
        },
        wait(70),
        connect(['S1', 'S2']),
        timeout('S2'),
        untilNormal('S2', 3),
      ]),
    ],
  }));

test('recovers without losing operations that it acknowledged', () =>
  simulateAll({
    checkers,
    seeds: 4,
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
      scripted('the only backup that holds an operation restarts during a view change', [
        connect(['S1', 'S3']),
        ask('S1', 'a'),
        untilCommitted('S1', 1),
        connect(['S2', 'S3']),
        ...reboot('S3'),
        timeout('S2'),
        wait(60),
      ]),
      scripted('a response to an earlier recovery arrives late', [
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
    ],
  }));

const configurations: readonly Configuration[] = [
  { servers: 3, faults: ['isolate', 'one-way'], levels: ['very late messages'] },
  { servers: 3, faults: ['reboot', 'pause'], levels: ['many duplicates', 'lasting faults'] },
  { servers: 5, faults: ['crash', 'split', 'isolate'], levels: ['unreliable links'] },
];

test('stays correct under random crashes and partitions', async () => {
  for (const configuration of configurations) await simulate({ ...simulationOf(vrSpace, configuration), seeds: 6 });
  await simulateAll(idleRuns(vrSpace));
});
