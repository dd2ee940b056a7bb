import { expect, test } from 'vitest';
import '../../protocols/index.ts';
import { freshRaftState } from '../../protocols/raft/state.ts';
import type { CodeHost } from '../cluster/code-host.ts';
import { firstDifference } from '../localize/cause/compare-steps.ts';
import { repeatRow } from './repeat-row.ts';
import type { CallOutcome, Row } from './row.ts';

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
