import { expect, test } from 'vitest';
import type { CondensedEvent } from '../../../explain/transcript/condense-trace.ts';
import { matchCauseEvent } from './match-cause-event.ts';

const scene = (number: number, text: string, eventKey: string, ...changed: string[]): CondensedEvent => ({
  number,
  at: number,
  nodes: ['S1'],
  text,
  more: [],
  eventKey,
  changed,
});
const vote = scene(1, 'S2 ──vote(term 1)──▶ S1', 'message/S2/vote');
const early = scene(2, 'S1: its timer fires', 'timer/election', 'term');
const late = scene(3, 'S1: its timer fires', 'timer/election');
const events = [vote, early, late];
const cause = { function: 'f', node: 'S1' };

test("finds the event of the faulty call even if the message's numbers differ", () => {
  expect(matchCauseEvent(events, { ...cause, event: 'S2 ──vote(term 1)──▶ S1' })).toBe(vote);
  expect(matchCauseEvent(events, { ...cause, event: 'S2 ──vote(term 7)──▶ S1', eventKey: 'message/S2/vote' })).toBe(
    vote,
  );
  expect(matchCauseEvent(events, { ...cause, node: 'S2', event: 'S2 ──vote(term 1)──▶ S1' })).toBeUndefined();
});

test('distinguishes similar events by their state changes and returns none if ambiguous', () => {
  const event = 'S1: its timer fires';
  expect(
    matchCauseEvent(events, { ...cause, event, deviations: [{ kind: 'state', field: 'term', changed: true }] }),
  ).toBe(early);
  expect(
    matchCauseEvent(events, { ...cause, event, deviations: [{ kind: 'state', field: 'term', changed: false }] }),
  ).toBe(late);
  expect(matchCauseEvent(events, { ...cause, event })).toBeUndefined();
  expect(matchCauseEvent(events, cause)).toBeUndefined();
});
