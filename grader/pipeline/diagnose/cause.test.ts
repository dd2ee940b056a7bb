import { expect, test } from 'vitest';
import type { Cause, TestResult } from '../model.ts';
import { causeIn } from './cause.ts';

const named = (...causes: readonly Cause[]): string | undefined =>
  causeIn({ task: 'a task', tests: causes.map((cause, i): TestResult => ({ name: `${i}`, suite: 'unit', source: '', points: 1, verdict: 'fail', runs: 1, events: 1, failure: { summary: '', cause } })) })?.function;

test('it is the function that most failures lead to', () => {
  expect(named({ function: 'onVote' }, { function: 'onWrite' }, { function: 'onWrite' })).toBe('onWrite');
});

test('but one that fails alone outweighs all that fail only beside others', () => {
  expect(named({ function: 'onWrite' }, { function: 'onVote', isAlone: true }, { function: 'onWrite' })).toBe('onVote');
});

test('and one that fails alone in a row outweighs those that do so in runs', () => {
  const failing = (name: string, more = {}) => ({ failure: { summary: '', cause: { function: name, isAlone: true }, ...more } }) as TestResult;
  expect(causeIn({ task: 'a task', tests: [failing('perform'), failing('toReply', { rows: [] }), failing('perform')] })?.function).toBe('toReply');
});
