// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { property, raftRounds, raftRules, raftSpace, sessionDimensions, swarm, table, tagged } from '#harness/suite';
import type { ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import { drawAccessorsRow, drawCompactionRows, drawTrimRow } from './random-log-rows.ts';
import { drawLateReplyRow, drawReceiverRow } from './random-transfer-rows.ts';
import { sizes } from './sizes.ts';

const checkers = [
  'ROLES',
  'MATCH-SOUND',
  'MATCH-MONO',
  'DUR',
  'COMMIT-MONO',
  'SNAPSHOT',
  'CUT-MONO',
  'LM',
  'ONE-VOTE',
  'ES',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
  'ANSWER',
];

export const space: ConfigurationSpace = {
  ...raftSpace,
  faults: [...raftSpace.faults, 'slow-machine'],
  rounds: {
    ...raftRounds,
    holds: [...raftRounds.holds, 'execution'],
    filler: {
      count: 14,
      request: (count) => ({ command: { op: 'put', key: `f${count % 3}`, value: `${count}`.padEnd(100, '.') } }),
    },
  },
  // Enough requests for a server to miss a snapshot during one fault.
  base: { ...raftSpace.base, checkers, mustAnswer: true, everyMs: 30 },
  dimensions: { ...raftSpace.dimensions, ...sessionDimensions },
};

const transferTarget = (
  rule: (typeof raftRules)['installSnapshot' | 'snapshotReply'],
  drawRow: (random: Random) => Promise<Row>,
  weight: number,
): FuzzTarget => ({
  weight,
  check: async (random) => table({ rule, rows: [tagged('generated', await drawRow(random))], once: true }),
});

export const anyLogAccess = property({ rule: raftRules.logWithOffset, row: drawAccessorsRow, weight: 2 });
export const anyTrim = property({ rule: raftRules.logWithOffset, row: drawTrimRow, weight: 2 });
export const anyCompaction: FuzzTarget = {
  weight: 2,
  check: async (random) => {
    // Separate tables, because there is nothing to restore if compaction has failed.
    for (const row of drawCompactionRows(random))
      await table({ rule: raftRules.compaction, rows: [tagged('generated', row)], once: true });
  },
};
export const anyReceiver = transferTarget(raftRules.installSnapshot, drawReceiverRow, 4);
export const anyReply = transferTarget(raftRules.snapshotReply, drawLateReplyRow, 1);

export const targets: readonly FuzzTarget[] = [
  { ...swarm(space, { converges: true, searches: true, outlasts: true, sizes: [sizes] }), weight: 2 },
  anyLogAccess,
  anyTrim,
  anyCompaction,
  anyReceiver,
  anyReply,
];
