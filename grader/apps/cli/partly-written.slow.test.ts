import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { copyTask } from '../../testing/copy-task.ts';
import { withStubs } from '../../teaching/authoring/checkpoints/rewrite-source.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');

const FILE = 'task-01-log-replication/log-replication.ts';
const reference = read(`solutions/${FILE}`);
const twoWritten = withStubs(reference, ['makeAppendEntries', 'onAppendEntriesReply']);

/** Makes a task like a course's, which has steps but no checkpoints. */
function copyWithoutCheckpoints(id: string, only: RegExp): void {
  copyTask(book, id, only);
  book.write(`tasks/${id}/task.json`, read(`tasks/${id}/task.json`).replace(/"checkpoints": ?true,/, ''));
}

const copyTwoTests = () => copyWithoutCheckpoints('task-01-log-replication', /^resets nextIndex|^appends a/);

beforeAll(copyTwoTests);

async function gradeSource(source: string, ...flags: readonly string[]): Promise<string> {
  book.write(`tasks/${FILE}`, source);
  return (await grade('1', ...flags)).out.replaceAll(/\s+/g, ' ');
}

test.each([[[]], [['--isolated', '--unsafe']]])(
  'sends the learner to the step of the stub that an earlier step reaches, with %j',
  async (flags) => {
    const out = await gradeSource(`// return notWritten("becomeLeader");\n${twoWritten}`, ...flags);
    expect(out).toMatch(/ 2 of 4 points Step 2 of 6: .* Next, write makeAppendEntries:/);
    expect(out).not.toContain('introduction');
  },
);

test('names a missing field before the next stub', async () => {
  copyWithoutCheckpoints('task-01-log-replication', /^resets nextIndex|^appends a|^steps down/);
  onTestFinished(copyTwoTests);
  const source = withStubs(reference, ['onAppendEntriesReply']).replace(/leaderCommit: [^,]*,/, '');
  const out = await gradeSource(source);
  expect(out).toMatch(/! log-replication\.ts:\d+: your AppendEntries has no leaderCommit\./);
  expect(out).toContain('Fix first: makeAppendEntries.');
  expect((await grade('hint', '1')).out).toContain('has no leaderCommit');
});

test.each([
  ['a correct file', reference],
  ['a partly written file', twoWritten],
])('says how to see what %s printed', async (_name, code) => {
  const source = code.replace('state.nextIndex =', "console.log('leader', ctx.id, '\\x1b[2J'); $&");
  const summary = await gradeSource(source);
  expect(summary).toMatch(/printed\D*2 tests\D*npx grade task-01 --details/);
  expect(summary).not.toContain('leader S1');
  const details = await gradeSource(source, '--details', '--html', '--markdown');
  for (const text of [details, read('.grade/report.html'), read('.grade/report.md')]) {
    expect(text).toMatch(/Printed in “resets nextIndex[^]*leader S1/);
    expect(text).not.toContain('\x1b[2J');
  }
});
