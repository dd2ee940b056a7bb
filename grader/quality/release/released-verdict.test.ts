import { join } from 'node:path';
import { expect, test } from 'vitest';
import { releasedDesignsPath } from '../../workbook/released-designs.ts';
import { readReleasedTexts } from '../../workbook/released-texts.ts';
import { taskIdOf } from '../../workbook/task-folders.ts';
import { KNOWN_FAULTS } from './known-faults.ts';
import { unexpectedResults } from './released-verdict.ts';

const tests = [
  { name: 'votes', verdict: 'pass' },
  { name: 'restarts', verdict: 'fail' },
] as const;

test('a known fault excuses exactly the tests that it names', () => {
  expect(unexpectedResults({ tests })).toEqual(['fails “restarts”']);
  expect(unexpectedResults({ tests }, { tests: ['restarts'] })).toEqual([]);
  expect(unexpectedResults({ tests }, { tests: ['votes'] })).toEqual(['fails “restarts”', 'no longer fails “votes”']);
});

test('a design that does not load is reported', () => {
  expect(unexpectedResults({ problem: { message: 'no export' }, tests: [] })).toEqual(["can't be graded: no export"]);
});

test.each(KNOWN_FAULTS)('$path was released in $release', ({ path, release }) => {
  const texts = readReleasedTexts(join(import.meta.dirname, '../../..'), releasedDesignsPath(taskIdOf(path) ?? ''));
  expect(texts[path]?.map((version) => version.release)).toContain(release);
});
