import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import type { SuiteBinding } from './binding.ts';
import type { Measured } from './verbs/simulate.ts';

const { commitment } = referenceParts;
const neverCommits = { ...commitment, nextCommitIndex: () => 0 };
const throws = {
  ...commitment,
  nextCommitIndex: () => {
    throw new Error('broken');
  },
};

const measured: Measured = {
  scenario: {
    name: 'no faults',
    servers: 3,
    faults: { kinds: ['crash'], episodes: 0, forMs: 500 },
    workload: { everyMs: 60, command: (count) => ({ command: { op: 'put', key: 'x', value: count } }) },
  },
  checkers: [],
  seeds: 2,
  measures: [
    {
      label: 'Applied',
      of: (events) => events.filter((event) => event.kind === 'leave' && event.departure.kind === 'apply').length,
    },
    { label: 'Never', unit: 'ms', of: () => undefined },
  ],
};

const bind = (part: object, options: Partial<SuiteBinding['options']> = {}) =>
  bindTo(() => ({ ...part }), fileURLToPath(import.meta.url), { options: { seeds: null, firstSeed: 1, ...options } });

async function measure(bound: ReturnType<typeof bind>) {
  const { verdict } = await bound.runTest(() => bound.simulate(measured));
  const end = bound.lines.at(-1);
  return { verdict, measurements: end?.kind === 'end' ? end.measurements : undefined };
}

test('reports the figures of the submission and the reference, and null for a missing one', async () => {
  const { measurements } = await measure(bind(neverCommits));
  expect(measurements).toEqual([
    { label: 'Applied', value: 0, reference: expect.any(Number) as number },
    { label: 'Never', unit: 'ms', value: null, reference: null },
  ]);
  expect(measurements?.[0]?.reference).toBeGreaterThan(0);
});

test('ignores the seeds of the command line', async () => {
  expect(await measure(bind(commitment, { seeds: 9, firstSeed: 77 }))).toEqual(await measure(bind(commitment)));
});

test('passes a test whose measured run fails, and sends the verdict before the runs', async () => {
  const bound = bind(throws);
  expect(await measure(bound)).toMatchObject({
    verdict: 'pass',
    measurements: [{ value: null, reference: expect.any(Number) as number }, {}],
  });
  expect(bound.lines.at(-2)).toMatchObject({ kind: 'ended', verdict: 'pass' });
});

test('measures nothing after a failed test, or in a replay', async () => {
  const failed = bind(commitment);
  await failed.runTest(() => Promise.reject(new Error('failed')));
  for (const bound of [failed, bind(commitment, { tell: 'whole' })])
    expect(await measure(bound)).toEqual({ verdict: 'pass', measurements: undefined });
});
