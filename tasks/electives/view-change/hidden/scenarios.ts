import { ask, invoke, stepsWithin, timeout, viewChangeRules, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/electives/view-change';
import { A, B } from './calls.ts';

const { until } = stepsWithin(10_000);

/** Ends a run: all faults heal, and every client must get its result. */
export const mustComplete = { settleWithinMs: 30_000, mustAnswer: true };

export const viewTimeouts = (...nodes: readonly NodeId[]): ScriptStep[] => nodes.map((node) => timeout(node, 'view'));

export const untilExecuted = (node: NodeId, seq: number): ScriptStep =>
  until(
    [{ node, field: 'lastExecuted', atLeast: seq }],
    `${node} must execute the requests up to sequence number ${seq}`,
    viewChangeRules.progress,
  );

/**
 * Builds a scenario in which C1 has sent request A, and C2 has sent request B. The script sends the faulty replica's
 * messages and fires the view timers.
 */
export function withTwoRequests(name: string, faulty: NodeId, script: readonly ScriptStep[]): Scenario {
  return {
    name,
    servers: 4,
    clients: 2,
    adversaries: { [faulty]: { do: 'puppet' } },
    manualTimers: ['view'],
    script: [ask('C1', invoke(A.op)), wait(15), ask('C2', invoke(B.op)), wait(60), ...script],
  };
}
