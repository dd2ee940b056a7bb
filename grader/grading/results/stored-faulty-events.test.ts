import { expect, test } from 'vitest';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import type { TaskResult } from './model.ts';
import { withStoredFaultyEvents } from './stored-faulty-events.ts';

const taskWith = (failure: FailureFields): TaskResult => ({
  task: 'task-01-a',
  title: 'A',
  file: 'a.ts',
  points: 0,
  maxPoints: 1,
  tests: [
    {
      name: 'a',
      suite: 'cluster',
      source: '',
      points: 1,
      verdict: 'fail',
      runs: 1,
      events: 1,
      failure: fakeFailure(failure),
    },
  ],
});
const run = { summary: 'Stalled.', seed: 1, events: 20, schedule: ['S1 leads'] };
const last = taskWith({ ...run, faultyEvent: 11 });

function faultyEventOf(failure: FailureFields, stored: TaskResult | undefined) {
  const { tasks } = withStoredFaultyEvents({ firstSeed: 1, seeds: 1, tasks: [taskWith(failure)] }, stored);
  return tasks[0]?.tests[0]?.failure?.faultyEvent;
}

test('a replay of the same run takes the stored event', () => {
  expect(faultyEventOf(run, last)).toBe(11);
  expect(faultyEventOf({ ...run, faultyEvent: 3 }, last)).toBe(11);
});

test('a replay keeps its own event if the run differs or none was stored', () => {
  for (const change of [{ seed: 2 }, { events: 19 }, { schedule: ['S2 leads'] }])
    expect(faultyEventOf({ ...run, ...change, faultyEvent: 3 }, last)).toBe(3);
  expect(faultyEventOf({ ...run, faultyEvent: 3 }, taskWith(run))).toBe(3);
  expect(faultyEventOf({ ...run, faultyEvent: 3 }, undefined)).toBe(3);
});
