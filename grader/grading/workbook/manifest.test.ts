import { expect, test } from 'vitest';
import { parseAddedTests, parseManifest } from './manifest.ts';

const manifest = {
  title: 'Commitment',
  subtrack: 'Log Replication',
  difficulty: 'advanced',
  concepts: ['quorum'],
  needs: [],
  file: 'commitment.ts',
  part: 'commitment',
  exports: ['nextCommitIndex'],
  reaches: ['elections won'],
  tests: [{ name: 'a', suite: 'unit', points: 2, source: 'Raft §5' }],
};

test('returns a valid manifest unchanged', () => {
  expect(parseManifest(JSON.stringify(manifest))).toEqual(manifest);
});

test('reports each invalid field separately', () => {
  const bad = { ...manifest, title: '', file: '../x.ts', difficulty: 'hard', exports: 'x', reaches: [''] };
  expect(parseManifest(JSON.stringify(bad))).toHaveLength(5);
});

test('reports duplicate and invalid tests', () => {
  const [first] = manifest.tests;
  const tests = [first, first, { ...first, name: 'b', points: -1 }, { ...first, name: 'c', suite: '../unit' }];
  expect(parseManifest(JSON.stringify({ ...manifest, tests }))).toEqual([
    '`tests[1]` repeats “a” of the suite unit',
    expect.stringContaining('`tests[2]` must have'),
    expect.stringContaining('`tests[3]` must have'),
  ]);
  expect(parseManifest(JSON.stringify({ ...manifest, tests: [] }))).toHaveLength(1);
});

test('validates added tests and assigns them to their suite', () => {
  const added = { name: 'ours', points: 0, source: 'Our course' };
  expect(parseAddedTests(JSON.stringify([added]), 'our-rule')).toEqual([{ ...added, suite: 'our-rule', added: true }]);
  expect(parseAddedTests('[{"name": "ours"}]', 'our-rule')).toEqual({
    problems: [expect.stringContaining('`tests[0]` must have')],
  });
  expect(parseAddedTests('{}', 'our-rule')).toHaveProperty('problems');
});

test('rejects invalid JSON and non-objects', () => {
  expect(parseManifest('[]')).toEqual(['it must be a JSON object']);
  expect(parseManifest('{')).toEqual([expect.stringContaining('it is not JSON')]);
});

test('ignores the field sharedData of earlier releases', () => {
  const released = { ...manifest, sharedData: [['nextCommitIndex']] };
  expect(parseManifest(JSON.stringify(released))).toMatchObject(manifest);
});

test.each([
  [{ steps: 'one' }, '`steps` must be a list'],
  [{ steps: [{ title: 'Commit', functions: ['unknown'] }] }, '`steps[0]` must have'],
  [{ steps: [{ title: 'Commit', functions: [], replaces: [1] }] }, '`steps[0].replaces` must be'],
  [{ tests: [{ ...manifest.tests[0], step: 1 }] }, '`tests[0].step` must be'],
  [{ tests: [{ ...manifest.tests[0], title: '' }] }, '`tests[0]` has an empty or invalid title'],
  [{ tests: [...manifest.tests, { ...manifest.tests[0], name: 'b', title: 'a' }] }, '`tests[1]` repeats “a”'],
])('rejects %j', (fields, message) => {
  expect(parseManifest(JSON.stringify({ ...manifest, ...fields }))).toEqual([expect.stringContaining(message)]);
});
