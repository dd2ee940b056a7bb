import { expect, test } from 'vitest';
import { bindTo } from '../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../testing/harness/reference-parts.ts';
import * as suite from './suite.ts';

const { raftRules, tagged } = suite;
const rule = raftRules.commitment;
const bind = (): ReturnType<typeof bindTo> =>
  bindTo(() => ({ ...allReferenceParts.commitment, echo: (value: unknown) => value }), import.meta.filename);

test('sentBy lists the sent messages of all calls in order, and no replies', () => {
  const send = (to: string, type: string) => ({ kind: 'send', to, message: { type }, id: 1 }) as const;
  const reply = { kind: 'reply', to: 'S4', request: { type: 'prepare' }, reply: {}, id: 2 } as const;
  const outcomes = [{ effects: [send('S3', 'prepare'), reply] }, { effects: [send('S2', 'accept')] }];
  expect(suite.sentBy(outcomes).map(({ to }) => to)).toEqual(['S3', 'S2']);
  expect(suite.sentBy(outcomes, 'prepare')).toEqual([{ to: 'S3', message: { type: 'prepare' } }]);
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
      about: 'result of echo, a, b',
      got: 'result of echo, a, b: 1',
      expected: '2',
      mismatch: { kind: 'result', field: 'a.b', actual: 1, expected: 2, details: { call: 'echo' } },
    },
    { name: 'row', got: 'plain' },
  ]);
});
