import {
  attacks,
  note,
  pbftRules,
  replicasOf,
  results,
  scenarioOf,
  simulate,
  sizeRow,
  stepsWithin,
  table,
  test,
  thresholdRules,
  type AttackedSizes,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { AttackStep, NodeId, QuorumRange } from '#tasks/task-19-fault-threshold';

// Attacks found by the solution, each run against the PBFT nodes of task 17.

const sizes = (n: number, f: number, quorum: number, because: string): AttackedSizes => ({ n, f, quorum, because });

test('finds an attack on agreement when quorums are too small', () =>
  attacks({
    rule: thresholdRules.attack,
    rows: [
      sizes(
        3,
        1,
        2,
        "The primary can send S2 and S3 different requests. With the primary's vote, each request has a quorum.",
      ),
      sizes(4, 1, 2, 'The primary and any one backup form a quorum.'),
      sizes(
        5,
        1,
        3,
        'The primary forms one quorum with two of the four backups, and another quorum with the other two.',
      ),
      sizes(6, 1, 3, 'The primary and any two backups form a quorum.'),
      sizes(
        6,
        2,
        4,
        'The correct replicas can be split into two pairs. Each pair forms a quorum with the two Byzantine replicas.',
      ),
      sizes(
        7,
        2,
        4,
        'Two Byzantine and two correct replicas form a quorum, and five correct replicas are enough for two such quorums.',
      ),
      sizes(
        8,
        2,
        5,
        'The correct replicas can be split into two groups of three. Each group forms a quorum with the two Byzantine replicas.',
      ),
      sizes(
        9,
        3,
        6,
        'The correct replicas can be split into two groups of three. Each group forms a quorum only if all three Byzantine replicas vote.',
      ),
      sizes(
        11,
        3,
        7,
        'The correct replicas, including S10 and S11, can be split into two groups of four. Each group forms a quorum with the three Byzantine replicas.',
      ),
      sizes(5, 2, 1, 'Each replica is a quorum by itself.'),
      sizes(12, 9, 3, 'Nine Byzantine replicas and any one correct replica are more than a quorum.'),
      sizes(9, 1, 5, 'The primary forms a quorum with each half of the eight correct replicas.'),
      sizes(3, 1, 1, 'Each of the two correct replicas is a quorum by itself.'),
    ],
  }));

test('finds an attack on progress when quorums are too large', () =>
  attacks({
    rule: thresholdRules.attack,
    rows: [
      sizes(3, 1, 3, 'If one replica is silent, the other two are not a quorum.'),
      sizes(4, 1, 4, 'If one replica is silent, the other three are not a quorum.'),
      sizes(6, 1, 6, 'If one replica is silent, the other five are not a quorum.'),
      sizes(5, 2, 4, 'If two replicas are silent, the other three are not a quorum.'),
      sizes(7, 2, 6, 'If two replicas are silent, the other five are not a quorum.'),
      sizes(
        4,
        2,
        3,
        'If two replicas are silent, the other two are not a quorum. Two Byzantine replicas also form a quorum with either correct one.',
      ),
      sizes(13, 10, 12, 'If two replicas are silent, the other eleven are not a quorum.'),
    ],
  }));

test('finds no attack only when quorums are safe and live', () =>
  attacks({
    rule: thresholdRules.attack,
    rows: [
      sizes(4, 1, 3, 'Any two quorums of 3 share a correct replica, and the correct replicas alone can form a quorum.'),
      sizes(5, 1, 4, 'Any two quorums of 4 share a correct replica, and the correct replicas alone can form a quorum.'),
      sizes(6, 1, 4, 'Any two quorums of 4 share a correct replica, and the correct replicas alone can form a quorum.'),
      sizes(6, 1, 5, 'Any two quorums of 5 share a correct replica, and the correct replicas alone can form a quorum.'),
      sizes(7, 2, 5, 'Any two quorums of 5 share a correct replica, and the correct replicas alone can form a quorum.'),
      sizes(8, 2, 6, 'Any two quorums of 6 share a correct replica, and the correct replicas alone can form a quorum.'),
      sizes(
        11,
        1,
        9,
        'Any two quorums of 9 share a correct replica, and the correct replicas alone can form a quorum.',
      ),
      sizes(5, 1, 5, 'If one replica is silent, the other four are not a quorum.'),
    ],
  }));

// The suite's own attacks, run against nodes that use the solution's quorum sizes.

const { until } = stepsWithin(1000);

/** Builds a scenario in which the faulty replicas send request x to half of the correct replicas, and y to the rest. */
function equivocationScenario(n: number, f: number, quorum: number): Scenario {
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

function silentReplicasScenario(n: number, f: number, quorum: number): Scenario {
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

test('chooses quorums that tolerate Byzantine and silent replicas', async () => {
  const clusters = [
    [4, 1],
    [5, 1],
    [6, 1],
    [8, 2],
  ] as const;
  await table({
    rule: thresholdRules.threshold,
    rows: clusters.map(([n, f]) =>
      sizeRow({ n, f, because: 'A quorum size that is both safe and live exists if n > 3f.' }),
    ),
  });
  const ranges = await results({
    rule: thresholdRules.threshold,
    calls: clusters.map((args) => ({ call: 'quorumRange', args })),
  });
  for (const [i, [n, f]] of clusters.entries()) {
    const { least, most } = ranges[i]?.result as QuorumRange;
    await simulate({ scenario: equivocationScenario(n, f, least), checkers: ['BFT-AGREE'], seeds: 1 });
    await simulate({ scenario: silentReplicasScenario(n, f, most), checkers: ['BFT-AGREE'], seeds: 1 });
  }
});
