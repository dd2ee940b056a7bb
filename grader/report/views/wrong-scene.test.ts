import { expect, test } from 'vitest';
import type { Scene } from '../../harness/telling/story.ts';
import { wrongScene } from './wrong-scene.ts';

const scene = (number: number, text: string, eventKey: string, ...changed: string[]): Scene => ({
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
const story = [vote, early, late];
const cause = { function: 'f', node: 'S1' };

test('it is the event at which the call was made, though the other run had another number in it', () => {
  expect(wrongScene(story, { ...cause, event: 'S2 ──vote(term 1)──▶ S1' })).toBe(vote);
  expect(wrongScene(story, { ...cause, event: 'S2 ──vote(term 7)──▶ S1', eventKey: 'message/S2/vote' })).toBe(vote);
  expect(wrongScene(story, { ...cause, node: 'S2', event: 'S2 ──vote(term 1)──▶ S1' })).toBeUndefined();
});

test('of several alike it is the one that did what is said; where all did, none is marked', () => {
  const event = 'S1: its timer fires';
  expect(wrongScene(story, { ...cause, event, deviations: [{ kind: 'state', field: 'term', changed: true }] })).toBe(
    early,
  );
  expect(wrongScene(story, { ...cause, event, deviations: [{ kind: 'state', field: 'term', changed: false }] })).toBe(
    late,
  );
  expect(wrongScene(story, { ...cause, event })).toBeUndefined();
  expect(wrongScene(story, cause)).toBeUndefined();
});
