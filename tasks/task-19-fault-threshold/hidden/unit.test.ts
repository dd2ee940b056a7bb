// Calls `maxFaults`, `quorumRange`, `verify` and `needsThirds` directly. Among n replicas with f faulty ones, a quorum
// size is safe if any two quorums share a correct replica, and live if the n − f correct replicas can form a quorum.

import { sample, table, test, thresholdRules } from '#harness/suite';
import { livenessTarget, maxFaultsTarget, safetyTarget } from './fuzz.ts';
import { livenessRow, maxFaultsRow, modelRow, quorumRangeRow, safetyRow } from './rows.ts';

test('computes how many faults n replicas tolerate', async () => {
  // The answer rises at n = 3f + 1, so the rows have sizes on both sides of each step.
  await table({
    rule: thresholdRules.threshold,
    rows: [
      maxFaultsRow(1, 0, 'A single replica tolerates no faults.'),
      maxFaultsRow(3, 0, 'Tolerating one fault requires 3f + 1 = 4 replicas, so three tolerate none.'),
      maxFaultsRow(4, 1, 'Four replicas tolerate one fault: 4 = 3 · 1 + 1.'),
      maxFaultsRow(5, 1, 'Tolerating a second fault requires seven replicas.'),
      maxFaultsRow(6, 1, 'Tolerating two faults requires 3f + 1 = 7 replicas, so six tolerate one.'),
      maxFaultsRow(7, 2, 'Seven replicas tolerate two faults: 7 = 3 · 2 + 1.'),
      maxFaultsRow(9, 2, 'Tolerating three faults requires 3f + 1 = 10 replicas, so nine tolerate two.'),
      maxFaultsRow(10, 3, 'Ten replicas tolerate three faults: 10 = 3 · 3 + 1.'),
      maxFaultsRow(12, 3, 'Tolerating four faults requires 3f + 1 = 13 replicas, so twelve tolerate three.'),
      maxFaultsRow(13, 4, 'Thirteen replicas tolerate four faults: 13 = 3 · 4 + 1.'),
    ],
  });
  // Random clusters of up to 13 replicas.
  await sample(maxFaultsTarget, 100);
});

test('computes the range of safe and live quorum sizes', () =>
  table({
    rule: thresholdRules.overlap,
    rows: [
      quorumRangeRow(
        4,
        1,
        'Two quorums of 3 share at least two replicas, and at least one of the two is correct. Three replicas remain if one is silent.',
      ),
      quorumRangeRow(5, 1, 'Two quorums of 3 may share only one of the five replicas, and it may be Byzantine.'),
      quorumRangeRow(
        6,
        1,
        'Two quorums of 4 share at least two replicas. Five replicas remain if one is silent, so a quorum size of 5 also works.',
      ),
      quorumRangeRow(7, 1, 'Two quorums of 4 may share only one of the seven replicas, and it may be Byzantine.'),
      quorumRangeRow(7, 2, 'Two quorums of 5 share at least three of the seven replicas.'),
      quorumRangeRow(8, 2, 'Two quorums of 5 may share only two of the eight replicas, and both may be Byzantine.'),
      quorumRangeRow(
        9,
        1,
        'Two quorums of 6 share at least three replicas; quorums of 5 may share only one. Eight remain if one is silent.',
      ),
      quorumRangeRow(10, 2, 'Two quorums of 7 share at least four replicas; quorums of 6 may share only two.'),
      quorumRangeRow(10, 3, 'Two quorums of 7 share at least four of the ten replicas.'),
      quorumRangeRow(3, 0, 'With no faulty replicas, every size from a majority up to n works.'),
      quorumRangeRow(
        12,
        3,
        'Two quorums of 8 share at least four replicas; quorums of 7 may share only two. Nine remain if three are silent.',
      ),
      quorumRangeRow(13, 4, 'Two quorums of 9 share at least five of the 13 replicas.'),
    ],
  }));

test('returns null only when no quorum size is both safe and live', () =>
  table({
    rule: thresholdRules.threshold,
    rows: [
      quorumRangeRow(
        3,
        1,
        'Two replicas remain if one is silent, but two quorums of 2 may share only the Byzantine replica.',
      ),
      quorumRangeRow(2, 1, 'One replica remains if one is silent, but two quorums of 1 need not overlap.'),
      quorumRangeRow(
        5,
        2,
        'Three replicas remain if two are silent, but two quorums of 3 may share only a Byzantine replica.',
      ),
      quorumRangeRow(
        6,
        2,
        'Four replicas remain if two are silent, but two quorums of 4 may share only the two Byzantine replicas.',
      ),
      quorumRangeRow(
        9,
        3,
        'Six replicas remain if three are silent, but two quorums of 6 may share only the three Byzantine replicas.',
      ),
      quorumRangeRow(
        12,
        4,
        'Eight replicas remain if four are silent, but two quorums of 8 may share only the four Byzantine replicas.',
      ),
      quorumRangeRow(4, 1, 'With one replica more than 3f, quorums of 3 are both safe and live.'),
    ],
  }));

test('checks that a quorum size is safe, or gives a counterexample', async () => {
  // Sizes on both sides of the bound, and clusters with no faulty replica or with mostly faulty ones.
  await table({
    rule: thresholdRules.overlap,
    rows: [
      safetyRow(4, 1, 3, 'Two quorums of 3 share at least two replicas, and at most one is Byzantine.'),
      safetyRow(4, 1, 2, "The quorums {S1, S2} and {S3, S4} don't overlap."),
      safetyRow(5, 1, 3, 'Two quorums of 3 may share only one replica, and it may be Byzantine.'),
      safetyRow(5, 1, 4, 'Two quorums of 4 share at least three of the five replicas.'),
      safetyRow(3, 1, 2, 'Two quorums of 2 may share only one replica, and it may be Byzantine.'),
      safetyRow(3, 1, 3, 'Each quorum contains all three replicas, and two of them are correct.'),
      safetyRow(7, 2, 4, 'Two quorums of 4 may share only one replica, and it may be Byzantine.'),
      safetyRow(7, 2, 5, 'Two quorums of 5 share at least three replicas, and at most two are Byzantine.'),
      safetyRow(6, 2, 4, 'Two quorums of 4 may share only two replicas, and both may be Byzantine.'),
      safetyRow(8, 2, 5, 'Two quorums of 5 may share only two replicas, and both may be Byzantine.'),
      safetyRow(5, 0, 3, 'With no faulty replicas, an overlap of one replica is enough.'),
      safetyRow(4, 0, 2, 'Quorums must overlap even if no replica is faulty.'),
      safetyRow(11, 9, 10, 'Two quorums of 10 may share only nine replicas, and all nine may be Byzantine.'),
      safetyRow(11, 0, 2, 'No replica is faulty, but two quorums of 2 need not overlap.'),
      safetyRow(10, 2, 10, 'Each quorum contains all ten replicas, and eight of them are correct.'),
    ],
  });
  // Random clusters of up to 13 replicas, with extra weight on the quorum sizes near a bound.
  await sample(safetyTarget, 100);
});

test('checks that a quorum size is live, or gives a counterexample', async () => {
  // Sizes on both sides of the bound n − f.
  await table({
    rule: thresholdRules.availability,
    rows: [
      livenessRow(4, 1, 3, 'Three replicas remain if any one is silent.'),
      livenessRow(4, 1, 4, 'The quorum needs every replica, so one silent replica blocks it.'),
      livenessRow(3, 1, 3, 'The quorum needs every replica, so one silent replica blocks it.'),
      livenessRow(3, 1, 2, 'Two replicas remain if one is silent.'),
      livenessRow(7, 2, 5, 'Five replicas remain if two are silent.'),
      livenessRow(7, 2, 6, 'If two replicas are silent, the other five are not a quorum.'),
      livenessRow(6, 1, 5, 'Five replicas remain if one is silent.'),
      livenessRow(6, 2, 5, 'Four replicas remain if two are silent.'),
      livenessRow(4, 0, 4, 'With f = 0, every replica responds.'),
      livenessRow(10, 2, 1, 'Eight replicas remain if two are silent, and each is a quorum by itself.'),
      livenessRow(11, 1, 9, 'Ten replicas remain if one is silent.'),
    ],
  });
  // Random clusters of up to 13 replicas, with extra weight on the quorum sizes near a bound.
  await sample(livenessTarget, 100);
});

test('knows which system models require 3f + 1 replicas', () =>
  table({
    rule: thresholdRules.model,
    rows: [
      modelRow({
        name: 'synchronous, unsigned',
        tags: ['bound-holds'],
        model: { isSynchronous: true, isSigned: false },
        returns: true,
        because:
          "Without signatures, a replica can't prove what another replica sent. This is the model of Pease, Shostak & Lamport.",
      }),
      modelRow({
        name: 'partially synchronous, unsigned',
        tags: ['bound-holds'],
        model: { isSynchronous: false, isSigned: false },
        returns: true,
        because:
          'Without signatures, even a synchronous system needs 3f + 1 replicas. So does a system with late messages.',
      }),
      modelRow({
        name: 'partially synchronous, signed',
        tags: ['bound-holds'],
        model: { isSynchronous: false, isSigned: true },
        returns: true,
        because:
          'A slow replica looks like a silent one, so the others must proceed without f replicas. Another f replicas may be Byzantine, even with signatures.',
      }),
      modelRow({
        name: 'synchronous, signed',
        tags: ['bound-lifted'],
        model: { isSynchronous: true, isSigned: true },
        returns: false,
        because:
          'A silent replica is known to be faulty, and signed messages can be shown to others. So more than a third may be faulty.',
      }),
    ],
  }));
