import { ask, foundedBy, membershipRules, put, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/electives/membership';
import { formatSet } from './calls.ts';

export const { until } = stepsWithin(3000);

/** Elects `node`. Waits first, because a server ignores vote requests shortly after it has heard from a leader. */
export const waitAndElect = (node: NodeId): readonly ScriptStep[] => [
  wait(200),
  timeout(node, 'election'),
  until([{ node, field: 'role', is: 'leader' }], `${node} must start an election and win it`, membershipRules.progress),
];

export const untilCommitted = (node: NodeId, index: number): ScriptStep =>
  until(
    [{ node, field: 'commitIndex', atLeast: index }],
    `${node} must commit the entries up to ${index}`,
    membershipRules.progress,
  );

export const untilConfiguration = (nodes: readonly NodeId[], members: readonly NodeId[]): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'configuration.servers', is: members })),
    `${nodes.join(', ')} must use the configuration ${formatSet(members)}`,
    membershipRules.progress,
  );

export const untilSteppedDown = (node: NodeId): ScriptStep =>
  until(
    [{ node, field: 'role', is: 'follower' }],
    `${node} must commit its own removal, and then step down`,
    membershipRules.removedServer,
  );

export const puts = (node: NodeId, count: number): ScriptStep[] =>
  Array.from({ length: count }, (_, i) => ask(node, put(`x${i}`)));

/** Builds a scenario in which S1 leads term 1 and has committed entry 1. The script controls all elections. */
export function ledByS1(name: string, cluster: ReturnType<typeof foundedBy>, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    ...cluster,
    manualTimers: ['election'],
    script: [...waitAndElect('S1'), untilCommitted('S1', 1), wait(60), ...script, { do: 'free-timers' }],
    settleWithinMs: 10_000,
    mustAnswer: true,
  };
}
