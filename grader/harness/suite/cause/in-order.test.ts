import { expect, test } from 'vitest';
import type { Doing } from '../../cluster/trial-data.ts';
import { inOrder } from './in-order.ts';

const change = (field: string): Doing => ({ kind: 'change', field, value: 2 });
const write: Doing = { kind: 'write', says: 'begins a write to disk', at: { file: '/a.ts', line: 7, column: 3 } };

const none = { freeFields: [] };

test('what was written before the state had changed is told in order, with its line', () => {
  expect(inOrder([write, { kind: 'wait' }, change('promised'), { kind: 'wait' }], none)).toEqual([
    { kind: 'write', did: 'begins a write to disk', line: 7 },
    { kind: 'wait', did: 'waits' },
    { kind: 'change', field: 'promised', did: 'promised becomes 2' },
  ]);
});

test('what changed while the call waited is told as that', () => {
  const meanwhile: Doing = { kind: 'meanwhile', field: 'currentTerm', value: 3 };
  expect(inOrder([change('votedFor'), write, meanwhile, change('role')], none)?.map(({ did }) => did)[2]).toBe(
    'meanwhile, currentTerm becomes 3',
  );
});

test('where the order is as it should be, or only the code’s own fields change, nothing is told', () => {
  expect(inOrder([change('promised'), write, { kind: 'leave', says: 'answers' }], none)).toBeUndefined();
  expect(inOrder([write, change('own')], { freeFields: ['own'] })).toBeUndefined();
});
