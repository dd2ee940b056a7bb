import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { hintsFigures } from './hints.ts';
import { pageOf } from './page.ts';
import { recordTallies } from './tallies.ts';

test('one task is measured again, and the page still has the figures of the other', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/quality'), { recursive: true });
  const old = { found: 7, correct: 2, gaps: [], disputed: [] };
  const designs = { designs: 3, tests: 40, runs: 600, failed: [] };
  writeFileSync(
    join(root, 'grader/quality/tallies.json'),
    JSON.stringify({ suites: {}, slips: { 'task-01-a': old, 'task-02-b': old }, designs: { 'task-01-a': designs } }),
  );
  const change = { design: 'sorted', line: 3, in: 'last', at: 'return a > b;', change: 'a > b → compared as text' };
  const slips = { found: [change, change, change], survivors: [change], correct: [], gaps: [change], disputed: [] };
  const tasks = [
    { id: 'task-01-a', title: 'A' },
    { id: 'task-02-b', title: 'B' },
    { id: 'task-03-c', title: 'C' },
  ];
  recordTallies(root, [
    { id: 'task-02-b', slips, designs: { ...designs, failed: ['sorted fails with seed 7'] }, idle: designs },
  ]);

  const page = pageOf({ tasks, tallies: recordTallies(root, tasks), scripts: {} });
  expect(page).toContain(
    '| task-01 A | 9 | 2 | 7 | 0 | 100 % |\n| task-02 B | 4 | 0 | 3 | 1 | 75 % |\n| **all** | 13 | 2 | 10 | 1 | 90.9 % |',
  );
  expect(page).toContain('- task-02, in `last` of sorted: `` a > b → compared as text ``');
  expect(page).toContain('Not there yet: task-02, task-03.');
  expect(page).toContain(
    '| busy | 6 | 80 | 1,200 | 1 |\n| idle | 3 | 40 | 600 | 0 |\n\nNot measured yet: task-01, task-03.\n\n- task-02, busy: sorted fails with seed 7',
  );
});

test('hints, causes and speeds that are measured on different days add up', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/quality'), { recursive: true });
  writeFileSync(join(root, 'grader/quality/tallies.json'), '{}');
  const tasks = [
    { id: 'task-01-a', title: 'A' },
    { id: 'task-02-b', title: 'B' },
    { id: 'task-03-c', title: 'C' },
  ];
  const designs = [{ design: 'reference', points: 20, maxPoints: 20 }];
  const planted = { design: 'reference', second: false, killedBy: [] };
  const first = hintsFigures(
    { designs, mutants: [{ ...planted, mistake: 'X', alone: null, withCode: 'X', second: true }] },
    [{ planted: ['X', 'Y'], named: ['Z', 'Y'] }],
  );
  const second = hintsFigures({ designs, mutants: [{ ...planted, mistake: 'Y', alone: 'Y', withCode: 'Z' }] }, [
    { planted: ['Y', 'Z'], named: ['Z'] },
  ]);
  recordTallies(root, [{ id: 'task-01-a', hints: first, causes: { right: 3, wrong: 1, silent: 0 } }], {
    kernel: ['slow'],
    explore: ['deep'],
  });
  const tallies = recordTallies(root, [{ id: 'task-02-b', hints: second }], { kernel: ['fast'] });

  const page = pageOf({ tasks, tallies, scripts: {} });
  expect(page).toContain(
    '| tests and runs | 2 | 1 (50 %) | 0 (0 %) | 1 (50 %) |\n| tests, runs and the code | 2 | 1 (50 %) | 1 (50 %) | 0 (0 %) |',
  );
  expect(page).toContain('would have made it | 1 | 1 (100 %) | 0 (0 %) | 0 (0 %) |\n\nNot measured yet: task-03.');
  expect(page).toContain('named first in 1 (50 %), and among the at most three that are named in 2 (100 %)');
  expect(page).toContain('- task-02: Y is taken for Z');
  expect(page).toContain('| **all** | 4 | 3 (75 %) | 1 (25 %) | 0 (0 %) |\n\nNot measured yet: task-02, task-03.');
  expect([...page.matchAll(/```\n(.*)\n```/g)].map(([, printed]) => printed)).toEqual([
    'Not measured yet.',
    'fast',
    'Not measured yet.',
    'deep',
  ]);
});
