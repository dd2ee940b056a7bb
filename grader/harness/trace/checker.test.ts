import { expect, test } from 'vitest';
import { Broken, CheckerSet, type Checker } from './checker.ts';
import type { TraceEvent } from './events.ts';

const note = (text: string): TraceEvent => ({ kind: 'note', at: 0, text });

/** Returns a checker that reports a violation at event number `limit`. */
const breaksAt = (id: string, limit: number): Checker<number> => ({
  id,
  name: `Rule ${id}`,
  source: 'nowhere',
  start: 0,
  step: (count) => (count + 1 >= limit ? new Broken({ summary: `${id} broke`, nodes: [] }) : count + 1),
});

test('each checker has its own state', () => {
  const set = new CheckerSet([breaksAt('A', 3), breaksAt('B', 2)] as Checker[]);
  expect(set.step(note('1'))).toBeUndefined();
  expect(set.step(note('2'))).toMatchObject({
    rule: { id: 'B', name: 'Rule B', source: 'nowhere' },
    violation: { summary: 'B broke' },
  });
});

test('a violation cites the statement of its rule', () => {
  const set = new CheckerSet([{ ...breaksAt('A', 1), statement: 'Nothing happens' }] as Checker[]);
  expect(set.step(note('1'))?.rule).toEqual({
    id: 'A',
    name: 'Rule A',
    statement: 'Nothing happens',
    source: 'nowhere',
  });
});

test('reports the first listed checker when several fail at one event', () => {
  const set = new CheckerSet([breaksAt('A', 1), breaksAt('B', 1)] as Checker[]);
  expect(set.step(note('1'))?.rule.id).toBe('A');
});

test('shares no state between checker sets', () => {
  const checker = breaksAt('A', 2) as Checker;
  expect(new CheckerSet([checker]).step(note('1'))).toBeUndefined();
  expect(new CheckerSet([checker]).step(note('1'))).toBeUndefined();
});

test('reports nothing without checkers', () => {
  expect(new CheckerSet([]).step(note('1'))).toBeUndefined();
});
