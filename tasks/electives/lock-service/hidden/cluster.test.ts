import {
  ask,
  crash,
  hold,
  increment,
  inOrder,
  lockInvariants,
  lockRules,
  lockSpace,
  note,
  release,
  restart,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  stepsWithin,
  test,
  wait,
  type Configuration,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { NodeId } from '#tasks/electives/lock-service';
import { sizes } from './sizes.ts';

const { until, elect } = stepsWithin(5000);

const startIncrement = (node: NodeId): ScriptStep => ask(node, increment('a'));

const untilPhase = (node: NodeId, phase: string): ScriptStep =>
  until(
    [{ node, field: 'lockPhase', is: phase }],
    `${node} must ${phase === 'idle' ? 'finish its increment' : `reach its ${phase} step`}`,
    lockRules.progress,
  );

/** Builds a scenario with three replicas, led by S1, and the storage server S4. */
function scripted(name: string, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    servers: 4,
    clients: 2,
    script: [...elect('S1', 1), wait(30), ...script],
    settleWithinMs: 10_000,
    mustAnswer: true,
  };
}

test('loses no update when a lock holder pauses', () => {
  const pauseHolder: ScriptStep[] = [
    startIncrement('C1'),
    untilPhase('C1', 'renew'),
    { do: 'pause', node: 'C1' },
    note('C1 is paused until its lease has expired'),
    startIncrement('C2'),
  ];
  const resumeHolder: ScriptStep[] = [{ do: 'resume', node: 'C1' }, untilPhase('C1', 'idle')];
  return simulateAll({
    // Check only for lost updates, so that a failing run continues until it shows the bug's consequence.
    checkers: ['NO-LOST-UPDATE'],
    seeds: 1,
    scenarios: [
      scripted('C1 writes after C2 has finished', [...pauseHolder, untilPhase('C2', 'idle'), ...resumeHolder]),
      scripted("C1 writes between C2's read and write", [...pauseHolder, untilPhase('C2', 'renew'), ...resumeHolder]),
      scripted('the storage server restarts before C1 writes', [
        ...pauseHolder,
        untilPhase('C2', 'renew'),
        crash('S4'),
        restart('S4'),
        ...resumeHolder,
      ]),
    ],
  });
});

test('handles lost replies, crashed lock holders and leader changes', () => {
  const replicas = ['S1', 'S2', 'S3'];
  return simulateAll({
    checkers: lockInvariants,
    seeds: 1,
    scenarios: [
      {
        ...scripted('C1 retries its acquire, and renews too late', [
          ...hold(['S1'], ['C1']),
          startIncrement('C1'),
          wait(600),
          release,
          untilPhase('C1', 'idle'),
        ]),
        situations: [
          inOrder(
            'S1 got a retry while its reply was held back',
            { what: 'held', from: 'S1', to: 'C1' },
            { node: 'S1', event: { from: 'C1', kind: 'message' } },
            { what: 'held', from: 'S1', to: 'C1' },
          ),
        ],
      },
      scripted('the holder and the leader crash', [
        startIncrement('C1'),
        untilPhase('C1', 'read'),
        crash('C1'),
        crash('S1'),
        startIncrement('C2'),
        untilPhase('C2', 'idle'),
      ]),
      scripted("all replicas restart from a snapshot that contains a crashed client's lease", [
        startIncrement('C2'),
        untilPhase('C2', 'idle'),
        startIncrement('C1'),
        untilPhase('C1', 'read'),
        crash('C1'),
        wait(70),
        ...replicas.map(crash),
        ...replicas.map(restart),
        startIncrement('C2'),
        untilPhase('C2', 'idle'),
      ]),
    ],
  });
});

const configurations: readonly Configuration[] = [
  { servers: 4, faults: ['isolate', 'crash', 'client-crash'], levels: ['drifting clocks', 'two locks'] },
  { servers: 4, faults: ['pause', 'reboot', 'retry'], levels: ['very late messages'] },
  { servers: 2, faults: ['power-cut', 'random-links'], levels: ['four clients', 'slow disks'] },
];

test('keeps the lock service correct under random faults', async () => {
  for (const configuration of configurations) await simulate({ ...simulationOf(lockSpace, configuration), seeds: 3 });
  await simulateAll(sizedRuns(sizes));
});
