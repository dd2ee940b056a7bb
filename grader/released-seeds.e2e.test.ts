import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { gradeIn } from './cli/testing/grade-in.ts';
import type { RunResult } from './results/model.ts';
import { copyTask } from './testing/copy-task.ts';
import { sample } from './testing/sample.ts';
import { emptyWorkbook } from './testing/workbook.ts';

// Stored reports name seeds, so a seed must keep generating the same runs. New runs may only follow them.
// The counts and digests were recorded with the first release, and must never be updated.

const book = emptyWorkbook();
const { grade } = gradeIn(book);

/** Replays the reference. Returns a digest of the names and trace hashes of the first `count` runs. */
async function digestOfRuns(task: string, count: number, ...flags: readonly string[]): Promise<string> {
  copyTask(book, task);
  const { out } = await grade('replay', task, '--reference', '--whole', '--json', ...flags);
  const runs = (JSON.parse(out) as RunResult).tasks.flatMap(({ tests }) => tests.flatMap(({ told = [] }) => told));
  const text = runs
    .slice(0, count)
    .map(({ during, hash }) => `${during}: ${hash}`)
    .join('\n');
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

test.each(
  sample([
    ['task-01-log-replication', 'replicates through loss', 11, '9885b164b0ef49a3'],
    ['task-06-live-commitment', 'goes on through partitions', 6, '0043603f523cb2fd'],
    ['task-10-linearizable-kv', 'whatever happens', 5, '37551b16428ea507'],
    ['task-14-multi-paxos', 'agrees through crashes', 12, '30deebe98b472a25'],
    ['membership', 'random changes and faults', 4, 'c200178c8ac08236'],
    ['viewstamped', 'random crashes', 3, 'a18edfc1b2c38851'],
  ]),
)('a seed of %s generates the released runs in “%s”', async (task, name, count, digest) => {
  expect(await digestOfRuns(task, count, '--seed', '7', '--test', name)).toBe(digest);
});

test.each(
  sample([
    ['task-06-live-commitment', 8, '79c62dfc4d2d2dbf'],
    ['task-14-multi-paxos', 4, 'f638284ece142fce'],
    ['membership', 4, '11c2e9d72e620171'],
    ['viewstamped', 36, '17e79365ca7428c8'],
  ]),
)('a fuzz seed of %s generates the released run: %i', async (task, seed, digest) => {
  expect(await digestOfRuns(task, 1, '--seed', String(seed), '--fuzz')).toBe(digest);
});
