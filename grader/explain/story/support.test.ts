import { expect, test } from 'vitest';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { erasureBetween } from './support.ts';
import { Timeline } from './timeline.ts';

/** Returns the position of the event that erased S1's first vote, which is its first step. */
function erasureIn({ events }: TraceBuilder): number {
  const votes = [events[1], events.at(-1)] as StepEvent[];
  const erasure = erasureBetween(new Timeline(events), votes);
  return events.findIndex((event) => event === erasure);
}

const afterFirstVote = () => new TraceBuilder({ S1: {}, S2: {} }).step('S1', { votedFor: 'S2' });

test("finds the step that cleared a vote, and not later changes or another server's", () => {
  const trace = afterFirstVote()
    .step('S1', { votedFor: null })
    .step('S1', { commitIndex: 1 })
    .step('S2', { votedFor: 'S2' })
    .step('S1', { votedFor: 'S3', commitIndex: 2 });
  expect(erasureIn(trace)).toBe(2);
});

test('prefers a crash', () => {
  const trace = afterFirstVote().crashAndRestart('S1').step('S1', { votedFor: null }).step('S1', { votedFor: 'S3' });
  expect(erasureIn(trace)).toBe(2);
});
