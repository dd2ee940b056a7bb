import { expect, test } from 'vitest';
import type { FailedTestResult } from '../../results/counterexample.ts';
import { hintsForCounterexample } from './hint-sequence.ts';

const failing = (name: string, title: string): FailedTestResult => ({
  name,
  title,
  suite: 'unit',
  source: 'Raft §5',
  points: 1,
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure: { summary: 'It failed.' },
});

test('a separate finding names its test by the title', () => {
  const [shown, other] = [failing('first', 'votes once'), failing('second', 'persists its vote')];
  const { afterLastHint } = hintsForCounterexample(
    {
      kind: 'counterexample',
      test: shown,
      others: [{ mistake: 'X', title: 'the vote is lost', signs: [], foundIn: 'second' }],
    },
    { task: 'task-05-a', title: '', file: 'a.ts', tests: [shown, other], points: 0, maxPoints: 2 },
  );
  expect(afterLastHint).toEqual(['Separate finding, in “persists its vote”: the vote is lost.']);
});
