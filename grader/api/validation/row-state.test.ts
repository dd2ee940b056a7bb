import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import { createReferenceHost } from '../../harness/suite/realm-code-host.ts';
import { logOf } from '../suite.ts';
import { rowStateProblems } from './row-state.ts';
import { readStateType } from './state-type.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
// Vitest's loader can't run under the guards of a node's code, so the modules are imported first.
const references = Object.fromEntries(
  await Promise.all(
    tasks.map(async ({ id }) => {
      const module = (await import(referenceIn(root, id) ?? '')) as LoadedModule;
      return [id, () => Promise.resolve(module)] as const;
    }),
  ),
);

async function problemsIn(
  name: string,
  call: string,
  fields: object,
  overrides: Partial<SuiteBinding> = {},
): Promise<readonly string[]> {
  const { id, manifest } = tasks.find((task) => task.id.startsWith(name)) ?? expect.unreachable();
  const { part, exports } = manifest;
  const binding = { task: id, part, exports, submissionFile: '', references, ...overrides } as SuiteBinding;
  const stateType = await readStateType(binding, createReferenceHost(binding));
  return rowStateProblems({ state: {}, calls: [{ call }], ...fields }, { path: 'row', stateType });
}

test.each<[string, string, object, string]>([
  ['task-01', 'becomeLeader', { state: { role: 'Leader' } }, 'must be "follower" or "candidate" or "leader"'],
  ['task-01', 'becomeLeader', { state: { matchIndex: [0, 0] } }, 'must be an object'],
  ['task-01', 'becomeLeader', { state: { log: '1 1 2' } }, '`logOf(1, 1, 2)`'],
  ['task-01', 'becomeLeader', { state: { term: 2 } }, 'unknown field `term`. Use one of: currentTerm'],
  ['task-02', 'onAppendEntries', { state: { log: [{ term: 1, command: { op: 'put' } }] } }, 'command.key is missing'],
  ['task-02', 'onAppendEntries', { state: { log: [{ term: 1, command: {} }] } }, 'log[0].command is {}'],
  ['task-09', 'restore', { leaves: { snapshot: { lastIncludedIndx: 2 } } }, 'Did you mean `lastIncludedIndex`?'],
  ['task-10', 'perform', { state: { seq: '1' } }, 'state.seq is "1", but must be a number'],
  ['task-11', 'onPrepare', { state: { promised: '1.C1' } }, 'state.promised is "1.C1"'],
  ['task-12', 'onAccept', { leaves: { acceptedValue: 1 } }, 'Did you mean `acceptedV`?'],
  ['task-14', 'learn', { state: { chosen: ['x'] } }, 'state.chosen is'],
  ['task-17', 'onPrepare', { state: { log: [] } }, 'state.log is [], but must be an object'],
  ['task-18', 'observe', { state: { reported: ['S2'] } }, 'state.reported[0] is'],
  ['task-20', 'onPrevote', { state: { lockedRound: null } }, 'must be a number'],
  ['lock-service', 'onWrite', { state: { fence: {} } }, 'Did you mean `fences`?'],
  ['membership', 'isQuorum', { state: { log: [1] } }, '`logOf(1, 1, 2)`'],
  ['view-change', 'onTimeout', { state: { slots: [] } }, 'state.slots is [], but must be an object'],
  ['viewstamped', 'onTimeout', { state: { log: [1] } }, 'state.log[0] is 1, but must be {op'],
])('%s rejects a row of %s with %j', async (task, call, fields, message) => {
  expect(await problemsIn(task, call, fields)).toEqual([expect.stringContaining(message)]);
});

test.each<[string, string, object]>([
  ['task-02', 'onAppendEntries', { state: { log: logOf(1, 2), own: { any: [1] }, votedFor: undefined } }],
  ['task-04', 'applyCommitted', { state: { log: [{ term: 1, command: { op: 'increment', by: 2 } }] } }],
  ['task-05', 'isUpToDate', { state: { lastLogTerm: 1, lastLogIndex: 2 } }],
  ['task-09', 'restore', { leaves: { snapshot: { lastIncludedIndex: 2 } } }],
  ['task-17', 'onReply', { state: { timestamp: 1, view: 0 } }],
  ['viewstamped', 'onTimeout', { state: { executed: 2 } }],
  ['whole-raft', 'step', { state: { log: [1, 1] } }],
])('%s accepts a row of %s with %j', async (task, call, fields) => {
  expect(await problemsIn(task, call, fields)).toEqual([]);
});

test("a course's task has the state of its part's node, and any state if no protocol has the part", async () => {
  const course = { task: 'ours', references: { ...references, ours: () => Promise.resolve({}) }, exports: [] };
  const row = { state: { log: [1, 1] } };
  expect(await problemsIn('task-02', 'onAppendEntries', row, course)).toHaveLength(1);
  expect(await problemsIn('task-02', 'onAppendEntries', row, { ...course, part: 'ours' })).toEqual([]);
});
