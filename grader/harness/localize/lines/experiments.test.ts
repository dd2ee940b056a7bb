import { expect, test } from 'vitest';
import type { CodeHost } from '../../cluster/code-host.ts';
import { Experiments } from './experiments.ts';

const hit = { probe: 0, nth: 1, turn: 1, value: '1', changes: [], effects: [] };
const valid = { hits: 1, steps: 1, reached: new Map([[0, ['true']]]), log: [hit], substitutes: new Map() };

function runWithReport(result: unknown) {
  const host = { callPure: () => ({ result, output: [] }) } as unknown as CodeHost;
  return new Experiments(host, [{ kind: 'value', line: 1, function: 'f' }]).baseline(() =>
    Promise.resolve({ steps: [] }),
  );
}

test('accepts a well-formed report', async () => {
  expect(await runWithReport(valid)).toMatchObject(valid);
});

test.each([
  ['negative work, which would defeat the budget', { steps: -1 }],
  ['an unknown probe', { reached: new Map([[1, []]]) }],
  ['a substitute that is not text', { substitutes: new Map([[0, [1]]]) }],
  ['a huge value', { log: [{ ...hit, value: 'x'.repeat(1000) }] }],
  ['a change that is not text', { log: [{ ...hit, changes: [{ field: 'log', text: {} }] }] }],
])('rejects a forged report with %s', async (_, forged) => {
  await expect(runWithReport({ ...valid, ...forged })).rejects.toThrow('invalid report');
});
