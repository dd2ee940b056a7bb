import { expect, test } from 'vitest';
import type { EmittedEffect } from '../harness/trace/events.ts';
import { wrong } from '../harness/trace/wrong-fact.ts';
import { differingField, inCallAt, wrongSend } from './wrong-facts.ts';

test('identifies a sent message by its simple values, and by the first call that sent it to that node', () => {
  const message = { type: 'accept', slot: 2, v: { op: 'noop' } };
  const outcomes = ['S2', 'S3', 'S3'].map((to) => ({
    effects: [{ kind: 'send', to, message } as unknown as EmittedEffect],
  }));
  const fact = wrong.action('send', { type: 'accept', slot: 2, to: 'S3' }, 'v');
  expect(wrongSend({ to: 'S3', message }, 'v')).toEqual(fact);
  expect(wrongSend({ to: 'S3', message }, 'v', outcomes)).toEqual({ ...fact, call: 2 });
});

test('names no call if none was found', () => {
  expect(inCallAt(-1, wrong.result())).toEqual(wrong.result());
});

test('finds the first differing field, and none in a value that has no fields', () => {
  const expected = { n: [1, 'C1'], v: null };
  expect(differingField({ n: [1, 'C1'], v: 0, extra: 1 }, expected)).toEqual(['v']);
  expect(differingField({ ...expected }, expected)).toEqual([]);
  expect(differingField(null, expected)).toEqual([]);
});
