import { expect, test } from 'vitest';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import type { RecordedCase } from '../recorder/recorded-case.ts';
import { findLeads } from './find-leads.ts';

/** Lists the leads of four events, on S1 and S2 by turns. The submission runs in all but the third. */
function leadsOf(failure: FailureFields, outcome: object = { run: { trace: { events: [] } } }) {
  const turns = ['S1', 'S2', 'S1', 'S2'].map((node, turn) => ({ node, entries: turn === 2 ? [] : ['f'] }));
  const recorded = {
    rerun: { turns, outcome: { steps: [], ...outcome } },
    turnNumbered: (number?: number) => (number === undefined ? undefined : number - 1),
    nodeOf: (turn: number) => turns[turn]?.node,
    originOf: () => undefined,
  };
  return findLeads(recorded as unknown as RecordedCase, fakeFailure(failure));
}

const fact = { ...wrong.state('commitIndex'), node: 'S1' };

test('begins with the wrong fact, up to the last code of its node, and ends with the last code of any', () => {
  expect(leadsOf({ wrong: fact, events: 4 })).toEqual([
    { fact, node: 'S1', since: 0, turn: 0 },
    { node: 'S2', since: 3, turn: 3 },
  ]);
});

test('ignores what ran after the failed check', () => {
  expect(leadsOf({ events: 3, decidingEvent: 4 })).toEqual([{ node: 'S2', since: 1, turn: 1 }]);
});

test('looks for a missing reply only after its request', () => {
  const missing = { ...wrong.missing('reply'), node: 'S2' };
  expect(leadsOf({ wrong: missing, events: 4, decidingEvent: 2 })[0]).toMatchObject({ since: 1, turn: 3 });
});

test('blames the disk for a field that has not changed since a crash', () => {
  const crash = { kind: 'crash', node: 'S1', disk: { commitIndex: 0 } };
  const kindAfter = (...events: object[]) => leadsOf({ wrong: fact }, { run: { trace: { events } } })[0]?.fact?.kind;
  expect(kindAfter(crash)).toBe('disk');
  expect(kindAfter(crash, { kind: 'step', node: 'S1', changed: ['commitIndex'] })).toBe('state');
});

test('has none if only a whole test could be repeated', () => {
  expect(leadsOf({ wrong: fact }, {})).toEqual([]);
});
