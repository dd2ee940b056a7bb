import { expect, test } from 'vitest';
import { describeTimer } from './hosted-node.ts';

test("does not describe the harness's internal timers as timers that the code sets", () => {
  expect(['work 1', 'after 2', 'soon 1', 'election'].map(describeTimer)).toEqual([
    'calls the state machine',
    'starts a wait',
    'starts a wait',
    'sets a timer',
  ]);
});
