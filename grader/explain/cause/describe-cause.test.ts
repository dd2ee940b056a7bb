import { expect, test } from 'vitest';
import type { CallAction } from '../../harness/cluster/trial-data.ts';
import { describeSuspiciousOrder } from './describe-cause.ts';

const change = (field: string): CallAction => ({ kind: 'change', field, value: 2 });
const write: CallAction = { kind: 'write', says: 'begins a write to disk', at: { file: '/a.ts', line: 7, column: 3 } };

const noPrivateFields = { freeFields: [] };

test('lists the actions, with line numbers, when a write precedes a state change', () => {
  expect(
    describeSuspiciousOrder([write, { kind: 'wait' }, change('promised'), { kind: 'wait' }], noPrivateFields),
  ).toEqual([
    { kind: 'write', did: 'begins a write to disk', line: 7 },
    { kind: 'wait', did: 'waits' },
    { kind: 'change', field: 'promised', did: 'promised becomes 2' },
  ]);
});

test('marks changes made while the call was waiting', () => {
  const meanwhile: CallAction = { kind: 'meanwhile', field: 'currentTerm', value: 3 };
  expect(
    describeSuspiciousOrder([change('votedFor'), write, meanwhile, change('role')], noPrivateFields)?.map(
      ({ did }) => did,
    )[2],
  ).toBe('meanwhile, currentTerm becomes 3');
});

test('returns undefined if the order is safe or only private fields change', () => {
  expect(
    describeSuspiciousOrder([change('promised'), write, { kind: 'leave', says: 'replies' }], noPrivateFields),
  ).toBeUndefined();
  expect(describeSuspiciousOrder([write, change('own')], { freeFields: ['own'] })).toBeUndefined();
});
