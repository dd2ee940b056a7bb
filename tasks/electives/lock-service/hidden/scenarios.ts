import { ask, increment, lockRules, stepsWithin, wait, type Scenario, type ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/electives/lock-service';

const { until, elect } = stepsWithin(5000);

/** The client acquires the lock `a`, reads the counter, renews its lease, writes and releases the lock. */
export const startIncrement = (node: NodeId): ScriptStep => ask(node, increment('a'));

export const untilPhase = (node: NodeId, phase: string): ScriptStep =>
  until(
    [{ node, field: 'lockPhase', is: phase }],
    `${node} must ${phase === 'idle' ? 'finish its increment' : `reach its ${phase} step`}`,
    lockRules.progress,
  );

/** Builds a scenario with three replicas, led by S1, and the storage server S4. */
export function ledByS1(name: string, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    servers: 4,
    clients: 2,
    script: [...elect('S1', 1), wait(30), ...script],
    settleWithinMs: 10_000,
    mustAnswer: true,
  };
}
