// Checks the learner's bounds and verdicts for every small cluster with up to three faulty replicas, and then explores
// PBFT with the learner's smallest quorum. Whichever of two requests a Byzantine primary sends to S2 and S3, they must
// not prepare (PREP-AGREE) or execute (BFT-AGREE) different requests at one sequence number.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { configured, explore, forgeriesOf, pbftMessages, pbftRules, rangeRow, requestOf } from '#harness/suite';
import { results, sample, sizeRow, table, test, thresholdRules, verdictsRow } from '#harness/suite';
import type { QuorumRange } from '#tasks/task-19-fault-threshold';
import { quorumRangeTarget } from './fuzz.ts';
import { clustersUpTo } from './rows.ts';

test('computes the right bounds for every cluster of up to 13 replicas', async () => {
  // Each number of replicas, with zero to three faulty ones.
  await table({
    rule: thresholdRules.threshold,
    rows: clustersUpTo(13).map(({ n, f }) =>
      rangeRow({
        n,
        f,
        because: 'Any two quorums must share at least f + 1 replicas, and n - f replicas must be enough for a quorum.',
      }),
    ),
  });
  // Random clusters, in which more than three replicas may be faulty.
  await sample(quorumRangeTarget, 100);
});

test('verifies every quorum size for clusters of up to eight replicas', () =>
  table({
    rule: thresholdRules.overlap,
    rows: clustersUpTo(8).flatMap(({ n, f }) => [
      verdictsRow({ n, f, looksAt: 'safe', because: 'Quorums are safe if any two share at least f + 1 replicas.' }),
      verdictsRow({ n, f, looksAt: 'live', because: 'Quorums are live if n - f replicas are enough to form one.' }),
    ]),
    once: true,
  }));

test('chooses a quorum that is safe against every attack by the primary', async () => {
  const [n, f] = [4, 1];
  // The model below needs a size between 1 and n.
  await table({
    rule: thresholdRules.threshold,
    rows: [sizeRow({ n, f, because: 'A quorum size that is both safe and live exists if n > 3f.' })],
  });
  const [range] = await results({ rule: thresholdRules.threshold, calls: [{ call: 'quorumRange', args: [n, f] }] });
  const quorum = (range?.result as QuorumRange).least;
  // The primary may send S2 and S3 either request, and S4 is down. Each of the two must execute one in some order.
  await explore({
    name: `four replicas with quorums of ${quorum}; the primary sends arbitrary messages to S2 and S3; S4 is silent; messages may be reordered, duplicated or lost`,
    servers: n,
    clients: 2,
    f,
    adversaries: { S1: { do: 'puppet' } },
    network: 'reordering',
    start: configured({ n, f, quorum }),
    setup: [{ do: 'crash', node: 'S4' }],
    may: [],
    // A primary sends no prepares.
    lies: forgeriesOf('S1', [pbftMessages(requestOf('C1', 1)), pbftMessages(requestOf('C2', 1))], {
      to: ['S2', 'S3'],
      kinds: ['pre-prepare', 'commit'],
    }),
    goals: ['S2', 'S3'].map((node) => ({
      node,
      when: [{ field: 'lastExecuted', is: 1 }],
      otherwise: `${node} never reaches lastExecuted = 1`,
      rule: pbftRules.progress,
    })),
    checkers: ['PREP-AGREE', 'BFT-AGREE'],
    statesMax: 100_000,
  });
  // A constant would be right for four replicas.
  await table({
    rule: thresholdRules.overlap,
    rows: [rangeRow({ n: 7, f: 2, because: 'Two quorums of 5 share at least three of the seven replicas.' })],
  });
});
