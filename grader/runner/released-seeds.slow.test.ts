import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { gradeIn } from '../cli/testing/grade-in.ts';
import type { RunResult } from '../results/model.ts';
import { copyTask } from '../testing/copy-task.ts';
import { emptyWorkbook } from '../testing/workbook.ts';

// Stored reports name seeds, so a seed must keep generating the same runs. New runs may only follow them.
// The counts and digests were recorded with release ea5a8d83, and whole-raft's with de4fee02. Never update them.

const book = emptyWorkbook();
const { grade } = gradeIn(book);

/** Replays the reference. Returns a digest of the trace hashes of the first `count` runs. */
async function digestOfRuns(task: string, count: number, ...flags: readonly string[]): Promise<string> {
  copyTask(book, task);
  const { out } = await grade('replay', task, '--reference', '--whole', '--json', ...flags);
  const runs = (JSON.parse(out) as RunResult).tasks.flatMap(({ tests }) => tests.flatMap(({ told = [] }) => told));
  const text = runs
    .slice(0, count)
    .map(({ hash }) => hash)
    .join('\n');
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

test.each([
  ['task-01-log-replication', 'replicates through loss', 11, '8ab8228ce705d08b'],
  ['task-06-live-commitment', 'goes on through partitions', 6, '05fcc1c195d33f6c'],
  ['task-10-linearizable-kv', 'whatever happens', 5, 'f9c76e08fb71f2bc'],
  ['task-14-multi-paxos', 'agrees through crashes', 12, 'de5f94c0d7eb7d49'],
  ['membership', 'random changes and faults', 4, 'adc93466928ea677'],
  ['viewstamped', 'random crashes', 3, 'f1340b3fe9e561ef'],
  ['whole-raft', 'has one leader per term', 2, '57740ed47d7ca882'],
  ['whole-raft', 'not misled by late', 3, 'dbc54c7a5ea432e8'],
  ['whole-raft', 'keeps every entry that it has', 3, '1f989c726c6caced'],
  ['whole-raft', 'linearizable with retries', 3, 'cdd97422f82f12c3'],
  ['whole-raft', 'linearizable with snapshots', 3, 'dd272b1b541b4170'],
])('a seed of %s generates the released runs in “%s”', async (task, name, count, digest) => {
  expect(await digestOfRuns(task, count, '--seed', '7', '--test', name)).toBe(digest);
});

test.each([
  ['task-06-live-commitment', 8, 'd96618281b614e9f'],
  ['task-14-multi-paxos', 4, '87acf9cd28d56923'],
  ['membership', 4, 'e65e5d9ed0d6de9a'],
  ['viewstamped', 36, '9ef38de6db610925'],
  ['whole-raft', 4, '2ef32e2bf1f56844'],
])('a fuzz seed of %s generates the released run: %i', async (task, seed, digest) => {
  expect(await digestOfRuns(task, 1, '--seed', String(seed), '--fuzz')).toBe(digest);
});

test('the JSON of a replay has each run as lines of text', async () => {
  copyTask(book, 'task-01-log-replication');
  const { out } = await grade(
    'replay',
    '1',
    '--reference',
    '--whole',
    '--json',
    '--seed',
    '7',
    '--test',
    'through loss',
  );
  const [run] = (JSON.parse(out) as RunResult).tasks.flatMap(({ tests }) => tests.flatMap(({ told = [] }) => told));
  expect(run?.lines).toContainEqual(expect.stringMatching(/^ +#1 +\d+ ms {2}\S/));
  expect(run).not.toHaveProperty('entries');
});
