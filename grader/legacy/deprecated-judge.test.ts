/* oxlint-disable typescript/no-deprecated */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { bindTo } from '../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../testing/harness/reference-parts.ts';
import { allOf, checkedSteps, judgeCallByCall, mismatch, raftRules, rangeRow, type Row } from '../api/suite.ts';

async function failedRowOf(fields: Pick<Row, 'calls'> & Partial<Row>) {
  const submission = { ...allReferenceParts.commitment, nothing: () => null, quorumRange: () => 'any' };
  const { table, runTest } = bindTo(() => submission, import.meta.filename);
  const rows = [{ name: 'row', because: '', ...fields }];
  const { verdict, failure } = await runTest(() => table({ rule: raftRules.commitment, rows }));
  return verdict === 'pass' ? 'passed' : failure?.rows?.[0];
}

const call = { call: 'nothing' };
const fails = () => mismatch('my-kind', 'wrong', { size: 4 });

test("a judge's mismatch is usable as a string, and keeps its data through allOf", async () => {
  const message: string | undefined = allOf(() => undefined, fails)([]);
  expect(`${message} ${message?.toUpperCase()}`).toBe('wrong WRONG');
  expect(await failedRowOf({ calls: [call], judge: () => message })).toEqual({
    name: 'row',
    got: 'wrong',
    mismatch: { kind: 'my-kind', details: { size: 4 } },
  });
});

test.each([
  ['checkedSteps', (check: () => string) => checkedSteps({}, [{ calls: [call], check }])],
  ['judgeCallByCall', (check: () => string) => judgeCallByCall([{ call, check }])],
])('%s keeps the kind and details of a mismatch', async (_, build) => {
  expect(await failedRowOf(build(fails))).toMatchObject({
    got: 'call 1 (nothing): wrong',
    mismatch: { kind: 'my-kind', details: { call: 'nothing', size: 4 } },
  });
  expect(await failedRowOf(build(() => 'wrong'))).toMatchObject({ mismatch: { kind: 'wrong-step' } });
});

test('checkedSteps starts from a fresh server, and judgeCallByCall passes only the earlier outcomes', async () => {
  const raft = checkedSteps({ currentTerm: 3 }, [
    { calls: [call], check: ({ before }) => `${before.role} in term ${before.currentTerm}` },
  ]);
  expect(await failedRowOf(raft)).toMatchObject({ got: 'call 1 (nothing): follower in term 3' });
  const paxos = judgeCallByCall([{ call }, { call, check: (_, earlier) => `${earlier.length} earlier` }]);
  expect(await failedRowOf(paxos)).toMatchObject({ got: 'call 2 (nothing): 1 earlier' });
});

test('a suite can call or replace the judge of a row that a protocol builds', async () => {
  const row = rangeRow({ n: 4, f: 1, because: '' });
  expect(await failedRowOf({ ...row, judge: (outcomes) => row.judge?.(outcomes) })).toMatchObject({
    mismatch: { kind: 'malformed-range' },
  });
  expect(await failedRowOf({ ...row, judge: () => undefined })).toBe('passed');
  expect(await failedRowOf({ ...row, check: () => undefined })).toBe('passed');
});

test('no shipped suite or protocol uses the deprecated judge and its helpers', () => {
  const cwd = join(import.meta.dirname, '../..');
  const files = glob.sync(['tasks/**/hidden/*.ts', 'grader/protocols/**/*.ts', 'templates/new-task/**'], { cwd });
  const deprecated = /\b(mismatch|splitMessage|toJudgeResult|checkedSteps|judgeCallByCall)\(|\bjudge:|\.judge\b/;
  expect(files.filter((file) => deprecated.test(readFileSync(join(cwd, file), 'utf8')))).toEqual([]);
});
