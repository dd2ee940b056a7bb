import { expect, test } from 'vitest';
import { bindTo } from '../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../testing/harness/reference-parts.ts';
import * as suite from './suite.ts';

const { raftRules, tagged } = suite;
const rule = raftRules.commitment;
const bind = (): ReturnType<typeof bindTo> =>
  bindTo(() => ({ ...allReferenceParts.commitment, echo: (value: unknown) => value }), import.meta.filename);

test.each([
  ['assault', 'expectViolation'],
  ['besiege', 'expectTolerance'],
] as const)('%s is an alias of %s', (alias, verb) => {
  const bound = bind();
  expect(bound[alias]).toBe(bound[verb]);
  expect(suite[alias]).toBe(suite[verb]);
});

test('failed rows carry their tags, inputs and mismatch as bounded JSON', async () => {
  const { table, runTest } = bind();
  const row: suite.Row = { name: 'row', because: '', calls: [{ call: 'echo', with: { a: { b: 1 } } }] };
  const facts = { size: 4, huge: 'x'.repeat(10_000), notJson: 1n };
  const rows = [
    tagged('even', { ...row, inputs: facts, check: () => ({ kind: 'too-few', message: 'too few', details: facts }) }),
    { ...row, returns: { a: { b: 2 } } },
    { ...row, check: () => 'plain' },
  ];
  const { failure } = await runTest(() => table({ rule, rows }));
  expect(failure?.got).toBe('too few');
  expect(failure?.rows).toEqual([
    {
      name: 'row',
      got: 'too few',
      tags: ['even'],
      inputs: { size: 4 },
      mismatch: { kind: 'too-few', details: { size: 4 } },
    },
    {
      name: 'row',
      got: 'result of echo, a, b: 1',
      expected: '2',
      mismatch: { kind: 'result', field: 'a.b', actual: 1, expected: 2, details: { call: 'echo' } },
    },
    { name: 'row', got: 'plain' },
  ]);
});
