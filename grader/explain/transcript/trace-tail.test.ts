import { expect, test } from 'vitest';
import { exampleRun } from '../../testing/example-run.ts';
import { drawRun } from '../diagram/draw-run.ts';
import { traceTail } from './trace-tail.ts';

const run = exampleRun();
const cut = {
  kind: 'links',
  at: 11,
  cut: [
    ['S1', 'S3'],
    ['S3', 'S1'],
    ['S2', 'S3'],
    ['S3', 'S2'],
  ],
  up: [],
} as const;

test('the tail starts from the accumulated state and preserves event numbers', () => {
  const [whole, end] = [
    [...run.slice(0, -1), cut, ...run.slice(-1)],
    traceTail([...run.slice(0, -1), cut, ...run.slice(-1)], 1),
  ].map((one) => drawRun(one));
  expect(end?.rows.map(({ at, number, node, label }) => [at, number, node, label])).toEqual([
    [12, undefined, undefined, 'after 3 events'],
    [12, undefined, 2, 'is down'],
    [12, undefined, undefined, 'partition: S1 S2 | S3'],
    [12, 4, 0, 'vote(term 1)'],
  ]);
  expect(end?.rows.at(-1)).toMatchObject({ number: whole?.rows.at(-1)?.number, effect: 'leads term 1' });
  expect(end?.rows[0]?.changes?.[1]).toMatchObject({ node: 1, state: { votedFor: 'S1' } });
});

test('returns a short trace unchanged', () => {
  expect(traceTail(run, run.length)).toBe(run);
});
