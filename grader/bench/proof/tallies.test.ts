import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../pipeline/testing/scratch.ts';
import { pageOf } from './page.ts';
import { recordTallies } from './tallies.ts';

test('one task is measured again, and the page still has the figures of the other', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/bench/proof'), { recursive: true });
  const old = { found: 7, correct: 2, gaps: [], disputed: [] };
  const designs = { designs: 3, tests: 40, runs: 600, failed: [] };
  writeFileSync(join(root, 'grader/bench/proof/tallies.json'), JSON.stringify({ suites: {}, slips: { 'task-01-a': old, 'task-02-b': old }, designs: { 'task-01-a': designs } }));
  const change = { design: 'sorted', line: 3, in: 'last', at: 'return a > b;', change: 'a > b → compared as text' };
  const slips = { found: [change, change, change], survivors: [change], correct: [], gaps: [change], disputed: [] };
  const tasks = [{ id: 'task-01-a', title: 'A' }, { id: 'task-02-b', title: 'B' }, { id: 'task-03-c', title: 'C' }];
  recordTallies(root, [{ id: 'task-02-b', slips, designs: { ...designs, failed: ['sorted fails with seed 7'] } }]);

  const page = pageOf({ tasks, tallies: recordTallies(root, tasks), scripts: {}, speed: [] }, '');
  expect(page).toContain('| task-01 A | 9 | 2 | 7 | 0 | 100 % |\n| task-02 B | 4 | 0 | 3 | 1 | 75 % |\n| **all** | 13 | 2 | 10 | 1 | 90.9 % |');
  expect(page).toContain('- task-02, in `last` of sorted: `` a > b → compared as text ``');
  expect(page).toContain('Not there yet: task-02, task-03.');
  expect(page).toContain('| 6 | 80 | 1,200 | 1 |\n\nNot measured yet: task-03.\n\n- task-02: sorted fails with seed 7');
});
