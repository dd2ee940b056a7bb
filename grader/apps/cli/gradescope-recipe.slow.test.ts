import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

interface GradescopeResults {
  readonly score: number;
  readonly output: string;
  readonly tests: readonly { name: string; status: string; score: number; visibility?: string }[];
}

const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-03-commitment', /by counting its copies|a later leader replaces/);
const FILE = 'tasks/task-03-commitment/commitment.ts';
const read = (path: string) => readFileSync(join(book.root, path), 'utf8');
const reference = read('solutions/task-03-commitment/commitment.ts');
const faulty = reference.replace('termAt(quorumIndex) !== currentTerm', 'false');

/** Runs the manual's `run_autograder` on the folder `submission`. Only its paths are changed. */
function runAutograder(): GradescopeResults {
  const [, recipe = ''] = /^`run_autograder`.*\n\n```bash\n([^]*?)```/m.exec(read('grader/docs/RESULTS.md')) ?? [];
  const script = recipe
    .replace('/autograder/source', '"$BOOK"')
    .replaceAll('/autograder/', '"$BOOK"/')
    .replace('grader/bin/grade.js', 'grade.mjs');
  const { status, stderr } = spawnSync('bash', ['-c', script], { env: { ...process.env, BOOK: book.root } });
  expect(status, String(stderr)).toBe(0);
  return JSON.parse(read('results/results.json')) as GradescopeResults;
}

test('the recipe grades a download, and shows nothing of the withheld tests', () => {
  book.write(`submission/${FILE}`, faulty);
  book.write('submission/.grade/backup/task-03-commitment/1-commitment.ts', reference);
  const { output, tests } = runAutograder();
  expect(tests.map(({ status, visibility }) => [status, visibility])).toEqual([
    ['failed', undefined],
    ['failed', 'after_published'],
  ]);
  expect(JSON.stringify(tests[0])).toMatch(/Expected/);
  expect(JSON.stringify(tests[0])).not.toContain('npx grade');
  expect(output).toMatch(
    /^task-03 Commitment: 0 of 1 public test passed, 0 of \d points?\.\nYour course's tests are worth \d more points?\. [^.]+\.$/,
  );
  expect(existsSync(join(book.root, '.grade/progress.json'))).toBe(false);
});

test.each([
  [[], 'after_published'],
  [['--public-feedback'], 'after_published'],
  [['--no-public-feedback'], undefined],
])('with %j, the visibility of a withheld test is %s', async (args, visibility) => {
  const options = ['--submission', 'submission', '--isolated', '--unsafe', '--seeds', '1', '--format', 'gradescope'];
  const { tests } = JSON.parse((await grade('3', ...options, ...args)).out) as GradescopeResults;
  expect(tests.map((one) => one.visibility)).toEqual([undefined, visibility]);
});

test("diagnoses the submitted file, not the workbook's starter", async () => {
  // Without the passing rows of the earlier steps, a change in quorumMatch would look like a repair.
  copyTask(
    book,
    'task-03-commitment',
    /^finds the highest|^compares|^counts|never lowers|^commits earlier|by counting/,
  );
  const { out } = await grade('3', '--submission', 'submission', '--isolated', '--unsafe', '--seeds', '1', '--json');
  const { tasks } = JSON.parse(out) as { tasks: [TaskResult] };
  const failure = counterexampleOf(tasks[0])?.failure;
  expect(failure?.place?.function).toBe('nextCommitIndex');
  const { line = 0, text = 'no listing' } = failure?.path?.excerpt[0]?.lines[0] ?? {};
  expect(faulty.split('\n')[line - 1]).toContain(text);
});

test('the recipe reports different versions instead of choosing one', () => {
  book.write(`submission/other/${FILE}`, reference);
  renameSync(join(book.root, 'submission/tasks'), join(book.root, 'submission/old'));
  const { score, output } = runAutograder();
  expect(score).toBe(0);
  expect(output.replaceAll(/\s+/g, ' ')).toContain(
    `different versions of commitment.ts: ${FILE.replace('tasks', 'old')}, other/${FILE}.`,
  );
});

test.each([
  [['--submission', '.'], 'Add --isolated'],
  [['--submission', 'absent', '--isolated'], 'is not a folder'],
  [['--submission', '.', '--isolated', '--reference'], 'only one of them'],
  [['--public-feedback', '--format', 'junit'], 'needs --format gradescope'],
])('refuses %j', async (args, message) => {
  expect(await grade('3', ...args)).toMatchObject({ code: 2, err: expect.stringContaining(message) as string });
});
