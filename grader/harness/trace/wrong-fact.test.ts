import { expect, test } from 'vitest';
import type { EmittedEffect } from './events.ts';
import { wrong } from './wrong-fact.ts';

test('identifies a sent message by its simple values, and by the first call that sent it to that node', () => {
  const message = { type: 'accept', slot: 2, v: { op: 'noop' } };
  const outcomes = ['S2', 'S3', 'S3'].map((to) => ({
    effects: [{ kind: 'send', to, message } as unknown as EmittedEffect],
  }));
  const fact = wrong.action('send', { type: 'accept', slot: 2, to: 'S3' }, 'v');
  expect(wrong.effect({ to: 'S3', message }, 'v')).toEqual(fact);
  expect(wrong.effect({ to: 'S3', message }, 'v', outcomes)).toEqual({ ...fact, call: 2 });
});

test('identifies an action only by simple values', () => {
  expect(wrong.action('decide', { height: 1, value: {} })).toEqual(wrong.action('decide', { height: 1 }));
  expect(wrong.action('decide', null)).toEqual(wrong.action('decide'));
});
