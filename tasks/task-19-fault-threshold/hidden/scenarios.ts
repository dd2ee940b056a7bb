import { note, pbftRules, replicasOf, scenarioOf, stepsWithin, type Scenario, type ScriptStep } from '#harness/suite';
import type { AttackStep, NodeId } from '#tasks/task-19-fault-threshold';

const { until } = stepsWithin(1000);

/** Builds a scenario in which the faulty replicas send request x to half of the correct replicas, and y to the rest. */
export function equivocationScenario(n: number, f: number, quorum: number): Scenario {
  const all = replicasOf(n);
  const [faulty, correct] = [all.slice(0, f), all.slice(f)];
  const half = correct.length >> 1;
  const sendAllPhases = (request: 'x' | 'y', to: readonly NodeId[]): readonly AttackStep[] =>
    (['pre-prepare', 'prepare', 'commit'] as const).flatMap((says) =>
      faulty.map((liar): AttackStep => ({ liar, says, request, to })),
    );
  return scenarioOf(
    { faulty, steps: [...sendAllPhases('x', correct.slice(0, half)), ...sendAllPhases('y', correct.slice(half))] },
    { n, f, quorum },
    `${n} replicas with quorums of ${quorum}; the faulty replicas send request x to ${correct.slice(0, half).join(' and ')}, and request y to the others`,
  );
}

/** Builds a scenario in which the last f replicas are silent, and the others must still execute both requests. */
export function silentReplicasScenario(n: number, f: number, quorum: number): Scenario {
  const all = replicasOf(n);
  const faulty = all.slice(n - f);
  const base = scenarioOf(
    { faulty, steps: [] },
    { n, f, quorum },
    `${n} replicas with quorums of ${quorum}; no messages arrive from ${faulty.join(' and ')}`,
  );
  const untilExecuted = until(
    all.slice(0, n - f).map((node) => ({ node, field: 'lastExecuted', is: 2 })),
    'The correct replicas must execute both requests while f replicas are silent',
    pbftRules.progress,
  );
  return {
    ...base,
    script: [
      note(`all but ${faulty.join(' and ')} are correct, and hear each other`),
      ...(base.script ?? []).filter((step: ScriptStep) => step.do === 'ask'),
      untilExecuted,
    ],
  };
}
