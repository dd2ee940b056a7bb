import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { drawSample, tallyAccuracy } from './measurement.ts';
import { QUALITY_PAGE, renderQualityPage } from './page.ts';
import { readTallies, recordTallies, sumTallies } from './tallies.ts';

const provenance = { version: '1.1.0', commit: 'aaa', hardware: '2 cores' };

test('a sample is the same every time, and differs by purpose', () => {
  const items = Array.from({ length: 100 }, (_, i) => i);
  expect(new Set(drawSample(items, 5, 'one')).size).toBe(5);
  expect(drawSample(items, 5, 'one')).toEqual(drawSample(items, 5, 'one'));
  expect(drawSample(items, 5, 'one')).not.toEqual(drawSample(items, 5, 'other'));
});

test('adds up right, wrong and missing answers across tasks', () => {
  const first = tallyAccuracy([
    { subject: 'X and Y', expected: ['X', 'Y'], reported: 'Y' },
    { subject: 'X', expected: ['X'], reported: 'Z' },
  ]);
  const second = tallyAccuracy([
    { subject: 'Y', expected: ['Y'], reported: 'Y' },
    { subject: 'Z', expected: ['Z'], reported: undefined },
  ]);
  expect(sumTallies(new Map(Object.entries({ 'task-01-a': first, leases: second })))).toEqual({
    counts: { right: 2, wrong: 1, silent: 1 },
    findings: ['task-01, X: the grader names `Z`', 'leases, Z: the grader names nothing'],
  });
});

test('the page shows the latest figures, their findings and every version that they come from', () => {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader/quality/proof'), { recursive: true });
  writeFileSync(join(root, 'grader/quality/proof/tallies.json'), '{}');
  const idle = { counts: { designs: 3, runs: 1200, failures: 1 }, findings: ['sorted fails'], ...provenance };
  const stryker = { counts: { killed: 1, exempt: 0, unexplained: 0 }, findings: [], ...provenance };
  recordTallies(root, { idle, stryker });
  recordTallies(root, {
    stryker: { ...stryker, counts: { killed: 199, exempt: 1, unexplained: 0 }, version: '1.2.0' },
  });

  const page = renderQualityPage(readTallies(root));
  expect(page).toContain('at version 1.1.0 and version 1.2.0 on 2 cores.');
  expect(page).toContain('| Stryker | 200 | 199 (99 %) | 1 | 0 |\n| Semantic | not measured |');
  expect(page).toContain('| One grading per processor | 3 | 1,200 | 1 |');
  expect(page).toContain('\n- sorted fails\n');
});

test('PROOF.md is up to date; `npm run proof -- page` regenerates it', () => {
  const root = join(import.meta.dirname, '../../..');
  expect(readFileSync(join(root, QUALITY_PAGE), 'utf8')).toBe(renderQualityPage(readTallies(root)));
});
