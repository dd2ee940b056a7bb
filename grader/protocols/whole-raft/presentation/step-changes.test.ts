import { expect, test } from 'vitest';
import { changesOf } from './step-changes.ts';

const $status = { term: 1, isLeader: false, lastApplied: 0 };

function describeStep(before: object, after: object, kind = 'message') {
  const [old, current] = [before, after].map((state) => ({ $status, $durable: ['term'], ...state }));
  const step = { at: 500, event: { kind }, before: old, after: current, changed: Object.keys({ ...before, ...after }) };
  const { shown, omitted } = changesOf(step as never);
  return { shown: shown.map(({ text }) => text), omitted: omitted.map(({ text }) => text) };
}

test.each([
  [['a'], ['a', 'b'], 'x gains "b" (length 1 → 2)'],
  [['a', 'b', 'c'], ['a'], 'x loses ["b", "c"] at its end (length 3 → 1)'],
  [['a', 'b'], ['a', 'c'], 'x loses "b" at its end and gains "c" (length 2)'],
  [['a', 'b', 'c'], ['c', 'd'], 'x loses its first 2 items and gains "d" (length 3 → 2)'],
  [['a', 'b', 'c'], ['a', 'd', 'c'], 'x[1] "b" → "d"'],
  [new Set(['S1']), new Set(['S1', 'S2']), 'x Set {"S1"} → Set {"S1", "S2"}'],
  [new Map([['S2', { next: 1 }]]), new Map([['S2', { next: 2 }]]), 'x["S2"].next 1 → 2'],
  [new Map(), new Map([['k', 'v']]), 'x["k"] = "v"'],
  [{ a: 'v' }, {}, 'x.a is deleted'],
  [{}, { S2: 1, S3: 1 }, 'x {} → {S2: 1, S3: 1}'],
])('describes a change: %#', (before, after, text) => {
  expect(describeStep({ x: before }, { x: after }).shown).toEqual([text]);
});

test.each([
  ['a counter', { elapsed: 3 }, { elapsed: 4 }, 'timer'],
  ['a counter for each server', { idle: { S2: 3 } }, { idle: { S2: 4 } }, 'timer'],
  ['a deadline', { deadline: 600 }, { deadline: 710 }, 'message'],
  ["the time of a server's last reply", { heard: { S2: 450 } }, { heard: { S2: 500 } }, 'reply'],
  ['an outbox', { outbox: [] }, { outbox: [{ to: 'S2', message: { type: 'Ack' } }] }, 'message'],
])('leaves a step that changes only %s to the full transcript', (_, before, after, kind) => {
  const { shown, omitted } = describeStep(before, after, kind);
  expect([shown.length, omitted.length]).toEqual([0, 1]);
});

test('shows the numbers of a step that changes a durable field or the status', () => {
  expect(describeStep({ term: 1, elapsed: 9 }, { term: 2, elapsed: 0 }).shown).toEqual(['term 1 → 2', 'elapsed 9 → 0']);
  expect(describeStep({ commit: 0 }, { commit: 1, $status: { ...$status, lastApplied: 1 } })).toEqual({
    shown: ['commit 0 → 1'],
    omitted: [],
  });
});

test('prefers other changes to counters if a step has too many', () => {
  const counters = (value: number) => Object.fromEntries('a b c d e f g h i j'.split(' ').map((name) => [name, value]));
  const { shown, omitted } = describeStep({ ...counters(0), role: 'x' }, { ...counters(1), role: 'y' });
  expect(shown.at(-1)).toBe('role "x" → "y"');
  expect(omitted).toEqual(['h 0 → 1', 'i 0 → 1', 'j 0 → 1']);
});
