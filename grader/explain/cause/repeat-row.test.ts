import { expect, test } from 'vitest';
import '../../protocols/index.ts';
import { freshRaftState } from '../../protocols/raft/state.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { firstDifference } from '../../explain/cause/compare-steps.ts';
import type { StepRecord } from './step-record.ts';
import { TestFailure } from '../../harness/suite/test-failure.ts';
import { repeatRow } from './repeat-row.ts';
import type { CallOutcome, Row } from '../../harness/suite/row.ts';

const row: Row = {
  name: 'the row lowers commitIndex before its call',
  because: '',
  state: { ...freshRaftState(), commitIndex: 9 },
  calls: [{ call: 'restore', sets: { commitIndex: 2 } }],
};

async function stepsEndingAt(commitIndex: number) {
  const outcome = { state: { ...freshRaftState(), commitIndex }, effects: [], result: undefined };
  const rerun = repeatRow(row, (_host, calls) => {
    calls.push(outcome as unknown as CallOutcome);
    return Promise.resolve();
  });
  return (await rerun({} as CodeHost)).steps;
}

test('describes a change relative to the state that the row sets for the call', async () => {
  expect(firstDifference(await stepsEndingAt(2), await stepsEndingAt(9))).toMatchObject({
    did: 'commitIndex stays 2',
    should: 'commitIndex becomes 9',
  });
});

test('does not credit the reference with what the row sets for a call that throws', async () => {
  const state = freshRaftState();
  const overlapping: Row = {
    name: 'a second call interrupts the first',
    because: '',
    state,
    calls: [
      { call: 'apply', timers: 0 },
      { call: 'apply', sets: { commitIndex: 3 } },
    ],
  };
  const stepsOf = async (throws: boolean): Promise<readonly StepRecord[]> => {
    const rerun = repeatRow(overlapping, (_host, calls) => {
      calls.push({ state, effects: [] } as unknown as CallOutcome);
      if (throws) throw new TestFailure('learner-error', { kind: 'check', during: '', summary: 'throws' });
      calls.push({ state: { ...state, commitIndex: 3 }, effects: [] } as unknown as CallOutcome);
      return Promise.resolve();
    });
    return (await rerun({} as CodeHost)).steps;
  };
  expect(firstDifference(await stepsOf(true), await stepsOf(false))).toMatchObject({
    callNumber: 2,
    did: 'throws',
    should: 'returns nothing',
    fields: [],
  });
});
