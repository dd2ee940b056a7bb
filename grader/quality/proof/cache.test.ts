import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { gradingInputs, checkInputs } from './cache.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

test.each([
  ['grader/runner/run-once.ts', gradingInputs],
  ['grader/api/suite.ts', gradingInputs],
  ['grader/diagnosis/diagnose.ts', checkInputs],
  ['grader/authoring/prepare-check.ts', checkInputs],
])(
  'the cache key covers every file outside the protocols that %s imports',
  { timeout: 30_000 },
  async (entry, readKey) => {
    const { metafile } = buildSync({
      absWorkingDir: root,
      entryPoints: [entry],
      bundle: true,
      platform: 'node',
      format: 'esm',
      packages: 'external',
      write: false,
      metafile: true,
    });
    const lines = new Set((await readKey(root, 'task-03-commitment')).split('\n'));
    expect(
      Object.keys(metafile.inputs).filter((file) => !lines.has(file) && !/^grader\/protocols\/.+\//.test(file)),
    ).toEqual([]);
  },
);

test.each([
  {
    task: 'task-03-commitment',
    used: [
      'grader/protocols/raft/checkers/index.ts',
      'solutions/task-01-log-replication/log-replication.ts',
      'solutions/task-03-commitment/mutants.ts',
    ],
    unused: /^(?:grader\/protocols\/tendermint|solutions\/task-13|solutions\/task-01-log-replication\/accepted)/,
  },
  {
    task: 'task-10-linearizable-kv',
    used: ['solutions/task-03-commitment/accepted/ascending-scan.ts', 'tasks/task-03-commitment/hidden/unit.test.ts'],
    unused: /^solutions\/task-03-commitment\/mutants/,
  },
  {
    task: 'task-15-raft-vs-multi-paxos',
    used: [
      'grader/protocols/raft/index.ts',
      'grader/protocols/multi-paxos/index.ts',
      'solutions/task-14-multi-paxos/multi-paxos.ts',
    ],
    unused: /^solutions\/task-17/,
  },
])('the cache key of $task has the protocols and parts that it uses', async ({ task, used, unused }) => {
  const lines = (await checkInputs(root, task)).split('\n');
  expect(used.filter((file) => !lines.includes(file))).toEqual([]);
  expect(lines.filter((line) => unused.test(line))).toEqual([]);
});
