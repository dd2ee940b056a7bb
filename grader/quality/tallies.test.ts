import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { computeHintStats } from './hints.ts';
import { renderQualityPage } from './page.ts';
import { recordTallies } from './tallies.ts';

const tasks = ['task-01-a', 'task-02-b', 'leases'];
const provenance = { commit: 'bbb', hardware: '2 cores' };

test('keeps the results of other tasks when one task is measured again', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/quality'), { recursive: true });
  const old = { found: 7, correct: 2, gaps: [], disputed: [], commit: 'aaa' };
  const designs = { designs: 3, tests: 40, runs: 600, failed: [] };
  writeFileSync(
    join(root, 'grader/quality/tallies.json'),
    JSON.stringify({ suites: {}, slips: { 'task-01-a': old, 'task-02-b': old }, designs: { 'task-01-a': designs } }),
  );
  const mutation = { design: 'sorted', line: 3, in: 'last', at: 'return a > b;', change: 'a > b → compared as text' };
  const slips = {
    found: [mutation, mutation, mutation],
    survivors: [mutation],
    correct: [],
    gaps: [mutation],
    disputed: [],
  };
  recordTallies(root, provenance, [
    { id: 'task-02-b', slips, designs: { ...designs, failed: ['sorted fails with seed 7'] }, idle: designs },
  ]);

  const page = renderQualityPage({
    tasks,
    tallies: recordTallies(
      root,
      { commit: 'ccc' },
      tasks.map((id) => ({ id })),
    ),
    scripts: {},
  });
  expect(page).toContain('| Stryker | 0 | 0 | n/a | 0 | n/a |\n| Semantic | 13 | 10 | 76.9 % | 2 | 90.9 % |');
  expect(page).toContain(
    '- task-02: survivor without an exemption in `last` of sorted: `` a > b → compared as text ``',
  );
  expect(page).toContain('- task-02: adjusted kill rate of 75 %, below the target of 95 %');
  expect(page).toContain('(without leases) | `semantic-mutations` | aaa, bbb | not recorded, 2 cores |');
  expect(page).toContain(
    '| Busy | 6 | 80 | 1,200 | 1 |\n| Idle | 3 | 40 | 600 | 0 |\n| Fuzzing | 0 | 0 | 0 | 0 |\n\n- task-02: sorted fails with seed 7 (busy)',
  );
  expect(page).toContain('Idle machine (without task-01, leases)');
});

test('combines hint, cause and speed results from separate runs', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/quality'), { recursive: true });
  writeFileSync(join(root, 'grader/quality/tallies.json'), '{}');
  const designs = [{ design: 'reference', points: 20, maxPoints: 20 }];
  const baseMutant = { design: 'reference', second: false, killedBy: [] };
  const first = computeHintStats(
    { designs, mutants: [{ ...baseMutant, mistake: 'X', alone: null, withCode: 'X', second: true }] },
    [{ planted: ['X', 'Y'], named: ['Z', 'Y'] }],
  );
  const second = computeHintStats({ designs, mutants: [{ ...baseMutant, mistake: 'Y', alone: 'Y', withCode: 'Z' }] }, [
    { planted: ['Y', 'Z'], named: ['Z'] },
  ]);
  recordTallies(root, provenance, [{ id: 'task-01-a', hints: first, causes: { right: 3, wrong: 1, silent: 0 } }], {
    commands: ['slow'],
    explore: ['deep'],
  });
  const tallies = recordTallies(root, provenance, [{ id: 'task-02-b', hints: second }], { commands: ['fast'] });

  const page = renderQualityPage({ tasks, tallies, scripts: {} });
  expect(page).toContain('from tests and traces | 2 | 1 (50 %) | 0 | 1 |');
  expect(page).toContain('also using the source | 2 | 1 (50 %) | 1 | 0 |');
  expect(page).toContain('second mutants | 1 | 1 (100 %) | 0 | 0 |');
  expect(page).toContain('Mistakes (without leases)');
  expect(page).toContain('ranks first in 1 (50 %) and in the top three in 2 (100 %)');
  expect(page).toContain('- task-02: Y is diagnosed as Z');
  expect(page).toContain('generated mutant | 4 | 3 (75 %) | 1 | 0 |');
  expect(page).toContain('Faulty function (without task-02, leases)');
  expect(page).toContain('```\nfast\n```');
  expect(page).toContain('(not measured) | `speed kernel`');
  expect(tallies.speed).toEqual({
    commands: { lines: ['fast'], ...provenance },
    explore: { lines: ['deep'], ...provenance },
  });
});
