import { expect, test } from 'vitest';
import type { Scene } from '../../harness/telling/story.ts';
import { wrongScene } from './wrong-scene.ts';

const scene = (number: number, text: string, ...more: string[]): Scene => ({
  number,
  at: number,
  nodes: ['S1'],
  text,
  more,
});
const vote = scene(1, 'S2 ──vote(term 1)──▶ S1');
const early = scene(2, 'S1: its timer fires', 'S1 term 1 → 2');
const late = scene(3, 'S1: its timer fires');
const story = [vote, early, late];
const cause = { function: 'f', node: 'S1' };

test('it is the event at which the call was made, though the other run had another number in it', () => {
  expect(wrongScene(story, { ...cause, event: 'S2 ──vote(term 1)──▶ S1' })).toBe(vote);
  expect(wrongScene(story, { ...cause, event: 'S2 ──vote(term 7)──▶ S1' })).toBe(vote);
  expect(wrongScene(story, { ...cause, node: 'S2', event: 'S2 ──vote(term 1)──▶ S1' })).toBeUndefined();
});

test('of several alike it is the one that did what is said; where all did, none is marked', () => {
  const event = 'S1: its timer fires';
  expect(wrongScene(story, { ...cause, event, did: 'term becomes 2', fields: ['term'] })).toBe(early);
  expect(wrongScene(story, { ...cause, event, did: 'term stays 2', fields: ['term'] })).toBe(late);
  expect(wrongScene(story, { ...cause, event })).toBeUndefined();
  expect(wrongScene(story, cause)).toBeUndefined();
});
