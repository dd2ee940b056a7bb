// Replays the attacks that the learner finds against the PBFT replicas of task 17. Then the suite's own attacks run
// against replicas that use the learner's quorum sizes. There, correct replicas must execute the same request at each
// sequence number (BFT-AGREE), and must make progress while f replicas are silent.

import { attacks, results, simulate, sizeRow, table, test, thresholdRules } from '#harness/suite';
import type { QuorumRange } from '#tasks/task-19-fault-threshold';
import { attackRow, noAttackRow } from './rows.ts';
import { equivocationScenario, silentReplicasScenario } from './scenarios.ts';

test('finds an attack on agreement when quorums are too small', () =>
  attacks({
    rule: thresholdRules.attack,
    rows: [
      attackRow(
        3,
        1,
        2,
        'The primary can send S2 and S3 different requests. Each of them can then reach a quorum in both phases with the primary alone.',
      ),
      attackRow(4, 1, 2, 'The primary and any one backup can form a quorum.'),
      attackRow(
        5,
        1,
        3,
        'The primary can form one quorum with two of the four backups, and another quorum with the other two.',
      ),
      attackRow(6, 1, 3, 'The primary and any two backups can form a quorum.'),
      attackRow(
        6,
        2,
        4,
        'The correct replicas can be split into two pairs. Each pair can form a quorum with the two Byzantine replicas.',
      ),
      attackRow(
        7,
        2,
        4,
        'Two Byzantine and two correct replicas can form a quorum, and five correct replicas are enough for two such quorums.',
      ),
      attackRow(
        8,
        2,
        5,
        'The correct replicas can be split into two groups of three. Each group can form a quorum with the two Byzantine replicas.',
      ),
      attackRow(
        9,
        3,
        6,
        'The correct replicas can be split into two groups of three. Each group can form a quorum only if all three Byzantine replicas vote.',
      ),
      attackRow(
        11,
        3,
        7,
        'The correct replicas, including S10 and S11, can be split into two groups of four. Each group can form a quorum with the three Byzantine replicas.',
      ),
      attackRow(5, 2, 1, 'Each replica is a quorum by itself.'),
      attackRow(12, 9, 3, 'Nine Byzantine replicas and any one correct replica are more than a quorum.'),
      attackRow(9, 1, 5, 'The primary can form a quorum with each half of the eight correct replicas.'),
      attackRow(3, 1, 1, 'Each of the two correct replicas is a quorum by itself.'),
    ],
  }));

test('finds an attack on progress when quorums are too large', () =>
  attacks({
    rule: thresholdRules.attack,
    rows: [
      attackRow(3, 1, 3, 'If one replica is silent, the other two are not a quorum.'),
      attackRow(4, 1, 4, 'If one replica is silent, the other three are not a quorum.'),
      attackRow(6, 1, 6, 'If one replica is silent, the other five are not a quorum.'),
      attackRow(5, 2, 4, 'If two replicas are silent, the other three are not a quorum.'),
      attackRow(7, 2, 6, 'If two replicas are silent, the other five are not a quorum.'),
      attackRow(
        4,
        2,
        3,
        'If two replicas are silent, the other two are not a quorum. Two Byzantine replicas can also form a quorum with either correct one.',
      ),
      attackRow(13, 10, 12, 'If two replicas are silent, the other eleven are not a quorum.'),
    ],
  }));

test('finds no attack only when quorums are safe and live', () =>
  attacks({
    rule: thresholdRules.attack,
    rows: [
      noAttackRow(4, 1, 3),
      noAttackRow(5, 1, 4),
      noAttackRow(6, 1, 4),
      noAttackRow(6, 1, 5),
      noAttackRow(7, 2, 5),
      noAttackRow(8, 2, 6),
      noAttackRow(11, 1, 9),
      attackRow(5, 1, 5, 'If one replica is silent, the other four are not a quorum.'),
    ],
  }));

test('chooses quorums that tolerate Byzantine and silent replicas', async () => {
  const clusters = [
    [4, 1],
    [5, 1],
    [6, 1],
    [8, 2],
  ] as const;
  // The runs below need sizes between 1 and n.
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
    // The smallest size is the likeliest to be unsafe.
    await simulate({ scenario: equivocationScenario(n, f, least), checkers: ['BFT-AGREE'], seeds: 1 });
    // The largest size is the likeliest to need a silent replica.
    await simulate({ scenario: silentReplicasScenario(n, f, most), checkers: ['BFT-AGREE'], seeds: 1 });
  }
});
