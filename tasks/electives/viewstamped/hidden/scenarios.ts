import { connect, note, put, stepsWithin, vrRules, wait, type Scenario, type ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/electives/viewstamped';

/** The scripts check only for lost operations, so that a failing run continues until it shows the bug's consequence. */
export const checkers = ['OPERATION-KEPT'];
const { until } = stepsWithin(3000);

export const ask = (node: NodeId, key: string): ScriptStep => ({ do: 'ask', node, message: put(key) });
export const timeout = (node: NodeId): ScriptStep => ({ do: 'timeout', node, timer: 'view' });

export const untilCommitted = (node: NodeId, count: number): ScriptStep =>
  until([{ node, field: 'commitNumber', atLeast: count }], `${node} must commit operation ${count}`, vrRules.progress);

export const untilNormal = (node: NodeId, view: number): ScriptStep =>
  until(
    [
      { node, field: 'status', is: 'normal' },
      { node, field: 'view', atLeast: view },
    ],
    `${node} must resume normal operation${view > 0 ? ` in view ${view} or later` : ''}`,
    vrRules.progress,
  );

export function scripted(name: string, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    servers: 3,
    manualTimers: ['view'],
    script: [...script, { do: 'free-timers' }],
    settleWithinMs: 10_000,
  };
}

/** No replica crashes in these runs, so they need no recovery. */
export const partitionedViewChanges: readonly Scenario[] = [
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
];

export const unreachablePrimaries: Scenario = {
  name: 'the primaries of views 0 and 1 are unreachable',
  servers: 5,
  script: [ask('S1', 'a'), untilCommitted('S1', 1), connect(['S3', 'S4', 'S5']), untilNormal('S5', 2)],
  settleWithinMs: 10_000,
};
