import {
  addServer,
  connect,
  crash,
  expect,
  foundedBy,
  heal,
  idleRuns,
  inOrder,
  membershipInvariants,
  membershipRules,
  membershipSpace,
  note,
  outlastingRuns,
  put,
  removeServer,
  restart,
  sample,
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
import type { NodeId } from '#tasks/electives/membership';
import { anyChanges } from './fuzz.ts';
import { formatSet, ids } from './query-rows.ts';
import { sizes } from './sizes.ts';

const { until } = stepsWithin(3000);
const checkers = membershipInvariants;

const ask = (node: NodeId, message: object): ScriptStep => ({ do: 'ask', node, message });

const timeout = (node: NodeId): ScriptStep => ({ do: 'timeout', node, timer: 'election' });

/** Elects `node`. Waits first, because a server ignores vote requests shortly after it has heard from a leader. */
const elect = (node: NodeId): readonly ScriptStep[] => [
  wait(200),
  timeout(node),
  until([{ node, field: 'role', is: 'leader' }], `${node} must start an election and win it`, membershipRules.progress),
];

const untilCommitted = (node: NodeId, index: number): ScriptStep =>
  until(
    [{ node, field: 'commitIndex', atLeast: index }],
    `${node} must commit the entries up to ${index}`,
    membershipRules.progress,
  );

const untilConfiguration = (nodes: readonly NodeId[], members: readonly NodeId[]): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'configuration.servers', is: members })),
    `${nodes.join(', ')} must use the configuration ${formatSet(members)}`,
    membershipRules.progress,
  );

const untilSteppedDown = (node: NodeId): ScriptStep =>
  until(
    [{ node, field: 'role', is: 'follower' }],
    `${node} must commit its own removal, and then step down`,
    membershipRules.removedServer,
  );

const puts = (node: NodeId, count: number): ScriptStep[] =>
  Array.from({ length: count }, (_, i) => ask(node, put(`x${i}`)));

/** Builds a scenario in which S1 leads term 1 and has committed entry 1. The script controls all elections. */
function ledByS1(name: string, cluster: ReturnType<typeof foundedBy>, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    ...cluster,
    manualTimers: ['election'],
    script: [...elect('S1'), untilCommitted('S1', 1), wait(60), ...script, { do: 'free-timers' }],
    settleWithinMs: 10_000,
    mustAnswer: true,
  };
}

test('grows a one-server cluster and removes the original server', () =>
  simulateAll({
    checkers,
    seeds: 3,
    scenarios: [
      {
        ...ledByS1('S1 adds S2 and S3, then removes itself', foundedBy(1, 2), [
          ask('S1', addServer('S2')),
          untilCommitted('S1', 2),
          ...puts('S1', 6),
          untilCommitted('S1', 8),
          note('S3 needs the snapshot'),
          ask('S1', addServer('S3')),
          untilCommitted('S1', 9),
          ask('S1', removeServer('S1')),
          untilSteppedDown('S1'),
          crash('S1'),
          ...elect('S3'),
          untilCommitted('S3', 11),
          untilConfiguration(ids(2, 3), ids(2, 3)),
        ]),
        situations: [inOrder('S3 got a snapshot', { node: 'S3', event: { message: { type: 'InstallSnapshot' } } })],
      },
      ledByS1('S3 has failed, and the server to be added is unreachable', foundedBy(3, 1), [
        connect(ids(1, 2)),
        ask('S1', addServer('S4')),
        ask('S1', put('x')),
        untilCommitted('S1', 2),
        wait(2200),
        note('S4 becomes reachable, and the administrator tries again'),
        connect(ids(1, 2, 4)),
        ask('S1', addServer('S4')),
        untilCommitted('S1', 3),
        ask('S1', removeServer('S3')),
        untilCommitted('S1', 4),
      ]),
      {
        ...ledByS1('S1 removes itself from a two-server cluster, and restarts before S2 has the entry', foundedBy(2), [
          connect(ids(1)),
          ask('S1', removeServer('S1')),
          wait(30),
          crash('S1'),
          restart('S1'),
          heal,
          ...elect('S1'),
          untilSteppedDown('S1'),
          ...elect('S2'),
        ]),
        situations: [
          inOrder(
            'S1 crashed in the new configuration',
            { node: 'S1', after: { configuration: { servers: { length: 1 } } } },
            { node: 'S1', kind: 'crash' },
          ),
        ],
      },
    ],
  }));

test('keeps the right configuration after truncation, snapshots and restarts', () =>
  simulateAll({
    checkers,
    seeds: 3,
    scenarios: [
      ledByS1('a new leader overwrites a configuration', foundedBy(3), [
        connect(ids(1), ids(2, 3)),
        ask('S1', removeServer('S3')),
        untilConfiguration(ids(1), ids(1, 2)),
        ...elect('S2'),
        untilCommitted('S2', 2),
        heal,
        untilConfiguration(ids(1), ids(1, 2, 3)),
      ]),
      {
        ...ledByS1('a change reaches S3 only in a snapshot, then all restart', foundedBy(4), [
          crash('S3'),
          ask('S1', removeServer('S4')),
          ...puts('S1', 10),
          untilCommitted('S1', 12),
          restart('S3'),
          untilCommitted('S3', 12),
          wait(20),
          ...ids(1, 2, 3).flatMap((node) => [crash(node), restart(node)]),
          untilConfiguration(ids(1, 2, 3), ids(1, 2, 3)),
        ]),
        situations: [inOrder('S3 got a snapshot', { node: 'S3', event: { message: { type: 'InstallSnapshot' } } })],
      },
    ],
  }));

test('denies votes to a removed server, but votes for a new member', () =>
  simulateAll({
    checkers,
    seeds: 3,
    scenarios: [
      {
        ...ledByS1('S4 never learns that it was removed', foundedBy(4), [
          connect(ids(1, 2, 3)),
          ask('S1', removeServer('S4')),
          untilCommitted('S1', 2),
          wait(60),
          heal,
          { do: 'free-timers' },
          wait(700),
          expect(
            [{ node: 'S1', field: 'currentTerm', is: 1 }],
            'S1 must stay in term 1, even if the removed server S4 requests votes',
            membershipRules.disruption,
          ),
        ]),
        situations: [
          inOrder('S4 requested a vote', { node: 'S2', event: { from: 'S4', message: { type: 'RequestVote' } } }),
        ],
      },
      ledByS1("only the new member S4 can win, and the voters don't know that it is a member", foundedBy(3, 1), [
        connect(ids(1, 4), ids(2, 3)),
        ask('S1', addServer('S4')),
        untilConfiguration(ids(4), ids(1, 2, 3, 4)),
        crash('S1'),
        heal,
        ...elect('S4'),
        untilCommitted('S4', 3),
      ]),
    ],
  }));

test('loses no committed entry when two leaders start different changes', async () => {
  await simulate({
    // Check only for lost entries, so that a failing run continues until it shows the bug's consequence.
    checkers: ['LC', 'SMS'],
    seeds: 2,
    scenario: {
      ...ledByS1('the bug published in 2015: S1 and S2 try to remove each other', foundedBy(4), [
        connect(ids(1), ids(2, 3, 4)),
        ask('S1', removeServer('S2')),
        wait(20),
        crash('S1'),
        restart('S1'),
        ...elect('S2'),
        note("S2 reaches only S4, so it can't commit its no-op on three of four"),
        connect(ids(1, 3), ids(2, 4)),
        ask('S2', removeServer('S1')),
        wait(200),
        timeout('S1'),
        ...elect('S1'),
      ]),
      disk: { writeMsMin: 2, writeMsMax: 2 },
    },
  });
  // Code that rejects every change loses no entry either.
  await simulate({
    checkers,
    seeds: 1,
    scenario: ledByS1('S1 removes S3 without a rival', foundedBy(3), [
      ask('S1', removeServer('S3')),
      untilCommitted('S1', 2),
    ]),
  });
});

const configurations: readonly Configuration[] = [
  { servers: 4, faults: ['crash', 'reboot', 'isolate'] },
  { servers: 5, faults: ['split', 'election'], levels: ['only changes', 'unreliable links'], variant: 1 },
  { servers: 3, faults: ['power-cut', 'pause'], levels: ['a single founder', 'heavy load'], variant: 2 },
  {
    servers: 5,
    faults: ['one-way', 'reboot'],
    levels: ['a shrinking cluster', 'slow disks', 'bursts of requests'],
    variant: 3,
  },
];

test('stays correct under random membership changes and faults', async () => {
  for (const configuration of configurations)
    await simulate({ ...simulationOf(membershipSpace, configuration), seeds: 2 });
  await simulateAll(idleRuns(membershipSpace, { servers: 4 }));
  await sample(anyChanges, 12);
  await simulateAll(outlastingRuns(membershipSpace, { servers: 4 }));
  await simulateAll(sizedRuns(sizes));
});
