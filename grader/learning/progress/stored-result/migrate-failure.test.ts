import { expect, test } from 'vitest';
import { keyEventsIn, logLines } from '../../../explain/transcript/event-log.ts';
import { migrateFailure, type StoredFailure } from './migrate-failure.ts';

const rule = { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' };
const run = { during: 'a scenario', servers: 3, events: 9 };

test.each<[string, Partial<StoredFailure>]>([
  ['load', { atLoad: true, error: { name: 'TypeError' } }],
  ['row', { during: 'a row', rule, rows: [{ name: 'a row' }] }],
  ['check', { during: 'a model', rule, servers: 3, states: 100 }],
  ['violation', { ...run, rule, violation: 'it is lost', step: 9 }],
  ['stall', { ...run, rule, violation: 'nobody leads' }],
  ['throw', { ...run, error: { name: 'TypeError' } }],
  ['limit', { ...run, finding: 'LIVELOCK' }],
  ['divergence', { ...run, finding: 'G-HIDDEN-STATE' }],
  ['abort', {}],
])('an earlier failure gets the kind %s, and keeps it when it is loaded again', (kind, fields) => {
  const failure = migrateFailure({ summary: '', ...fields });
  expect(failure.kind).toBe(kind);
  expect(migrateFailure(failure)).toEqual(failure);
});

test('a schedule becomes an event log that is rendered as it was', () => {
  const schedule = [
    '    0 ms  — plan: wait',
    '          … the last events in full',
    '1000000 ms  S1: its election timer fires',
    '            S1 currentTerm 0 → 1',
    '          S1 prints: hello',
  ];
  const { eventLog } = migrateFailure({ summary: '', ...run, schedule });
  expect(eventLog?.slice(0, 3)).toEqual([
    { at: 0, text: '— plan: wait', isRemark: true },
    { text: '… the last events in full' },
    { at: 1_000_000, text: 'S1: its election timer fires', changes: ['S1 currentTerm 0 → 1'] },
  ]);
  expect(logLines(eventLog)).toEqual(schedule);
});

test('key events join the log, and each report shows what it did before', () => {
  const schedule = ['   10 ms  S2 ──vote──▶ S1', '   20 ms  S1 crashes'];
  const step = { at: 10, nodes: ['S1', 'S2'], changed: ['role'], text: 'S2 ──vote──▶ S1', more: ['S1 leads term 1'] };
  const told = { sentence: 'S1 wins.', details: ['received: vote', '(a duplicate)'], notes: ['a raw note'] };
  const crash = { number: 5, at: 20, nodes: ['S1'], text: 'S1 crashes', more: ['on disk: term 0'] };
  const failure = migrateFailure({ summary: '', ...run, schedule, keyEvents: [{ ...step, ...told }, crash] });
  expect(failure.hasStory).toBe(true);
  expect(logLines(failure.eventLog)).toEqual(schedule);
  expect(keyEventsIn(failure.eventLog)).toEqual([
    { at: 10, node: 'S1', sentence: 'S1 wins.', details: ['received: vote'], notes: ['a duplicate'] },
    { at: 20, number: 5, sentence: 'S1 crashes', details: ['on disk: term 0'], notes: [] },
  ]);
  expect(migrateFailure(failure)).toEqual(failure);
});

test.each([
  ['The code ended the whole process in this test.', { hasProcessDied: true }],
  ['The code does not behave as this example requires.', { isSummaryNeutral: true }],
  ['The code exceeded the memory limit in this test.', {}],
])('the stored summary “%s” gives the facts that it states', (summary, facts) => {
  expect(migrateFailure({ summary })).toEqual({ kind: 'abort', summary, ...facts });
});

test("an example's fields get their names", () => {
  const line = { text: 'S1 with currentTerm 2, log [1 2]', fields: ['currentTerm 2', 'log [1 2]'] };
  expect(migrateFailure({ summary: '', rows: [], example: [line] }).example?.[0]?.state).toEqual({
    lead: 'S1 with ',
    fields: [
      { name: 'currentTerm', text: 'currentTerm 2' },
      { name: 'log', text: 'log [1 2]' },
    ],
  });
});
