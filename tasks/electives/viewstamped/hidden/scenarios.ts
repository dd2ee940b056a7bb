import { ask, connect, crash, note, put, restart, stepsWithin, timeout, vrRules, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/electives/viewstamped';

/** The scripts check only for lost operations, so that a failing run continues until it shows the bug's consequence. */
export const checkers = ['OPERATION-KEPT'];
const { until } = stepsWithin(3000);

export const reboot = (node: NodeId): ScriptStep[] => [crash(node), restart(node)];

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

/** Three replicas time out only when the script says so. Afterwards, the timers run, and the cluster must settle. */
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
  // S1 holds two uncommitted operations of view 0, and view 1 commits another. View 2 must keep the shorter log.
  scripted('a deposed primary has the longest log', [
    connect(['S2', 'S3']),
    ask('S1', put('b')),
    ask('S1', put('c')),
    timeout('S3', 'view'),
    untilNormal('S3', 1),
    ask('S2', put('x')),
    untilCommitted('S2', 1),
    connect(['S1', 'S3']),
    timeout('S3', 'view'),
    untilNormal('S1', 2),
  ]),
  // S1 has missed view 2, and must keep its log while it waits, because view 3 may need it.
  scripted('a view change interrupts a state transfer', [
    note('S2 starts view 1 without S3, and commits a with S1'),
    connect(['S1', 'S2']),
    timeout('S2', 'view'),
    untilNormal('S1', 1),
    ask('S2', put('a')),
    untilCommitted('S2', 1),
    note('S3 starts view 2 with S2, but its StartView is lost'),
    connect(['S2', 'S3']),
    timeout('S3', 'view'),
    timeout('S3', 'view'),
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
    timeout('S2', 'view'),
    untilNormal('S2', 3),
  ]),
];
