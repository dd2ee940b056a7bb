import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withBlamedStep } from '../../../grading/diagnosis/later-steps.ts';
import { gradeCode, root } from '../../../testing/grade-code.ts';
import { designsIn } from '../../../grading/workbook/solutions.ts';

const KEEPS_LEADER = 'elects a leader and keeps it while nothing fails';
const EXECUTES = 'executes requests and applies them on every server';
const REPAIRS = 'repairs the logs of servers that were cut off';
const FIGURE_8 = 'does not commit an entry of an earlier term by counting its copies';
const SMALL_STATE = 'keeps its durable state small';

type Edit = readonly [find: string, replace: string];

const IGNORES_SNAPSHOTS: Edit = ['onInstallSnapshot(state, rpc, ctx)', '{ term: state.currentTerm, success: false }'];

function grade([find, replace]: Edit, ...tests: readonly string[]): ReturnType<typeof gradeCode> {
  const code = readFileSync(designsIn(root, 'whole-raft')?.get('reference') ?? '', 'utf8');
  expect(code).toContain(find);
  return gradeCode('whole-raft', code.replace(find, replace), {
    wanted: (name) => tests.includes(name),
    options: { seeds: null, firstSeed: 1, withoutCauses: true },
  });
}

test.each<[string, number, string, Edit]>([
  ['throws-on-entries', 2, KEEPS_LEADER, ['prevLogIndex + 1 + firstNew', 'NaN']],
  ['snapshot-differs', 5, EXECUTES, ['machine: copyOf(state.machine)', 'machine: state.machine']],
  ['fails-on-snapshot', 5, FIGURE_8, ['snapshot.lastIncludedIndex > state.commitIndex', 'true']],
  ['result-after-snapshot', 5, REPAIRS, ['state.machine = copyOf(state.snapshot.machine);', '']],
  ['repeated-snapshots', 5, REPAIRS, [': rpc.snapshot.lastIncludedIndex', ': 0']],
])('finds the symptom %s of step %i', async (kind, step, testName, edit) => {
  const { failure } = await grade(edit, testName);
  expect(failure?.laterCode).toMatchObject({ step, symptom: { kind } });
});

test.each<[string, Edit]>([
  [FIGURE_8, ['if (termAt(state, index) !== state.currentTerm) return;', '']],
  [EXECUTES, ['commitUpTo(state, Math.min(', 'if (firstNew >= 0) commitUpTo(state, Math.min(']],
])('finds no symptom of a replication bug whose run has a snapshot: %s', async (testName, edit) => {
  const { failure } = await grade(edit, testName);
  expect(failure?.laterCode).toEqual({ step: 5 });
});

test('blames step 5 if a follower ignores snapshots in a test of step 2', async () => {
  const { result, failure } = await grade(IGNORES_SNAPSHOTS, REPAIRS, SMALL_STATE);
  expect(failure?.laterCode?.symptom?.kind).toBe('needs-discarded-entry');
  const tests = result.tests.filter(({ verdict }) => verdict !== 'not-run');
  expect(withBlamedStep({ ...result, tests }, [])).toMatchObject({ counterexample: REPAIRS, blamedStep: 5 });
});
