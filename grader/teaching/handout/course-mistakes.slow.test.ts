import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { keyOf } from '../../grading/results/mutant-outcome.ts';
import { ARCHIVE_PATH } from '../../grading/workbook/archive.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';

const repository = join(import.meta.dirname, '../../..');
const TASK = 'task-03-commitment';
const WITHHELD = 'counts a majority of our seven servers';
const OPTIONS = ['--tasks', '3', '--public-only'];
const MAJORITY = 'Math.floor(voters.length / 2) + 1';

const book = emptyWorkbook();
for (const path of ['tasks', 'README.md', 'package-lock.json'])
  cpSync(join(repository, path), join(book.root, path), { recursive: true });
copyTask(book, TASK);
// The signals of OURS-THREE read the course's own test, which is withheld.
const course = join(repository, 'grader/testing/course-1.4.0');
for (const path of await glob(`*/${TASK}/**`, { cwd: course }))
  book.write(path.replace(/\.txt$/, ''), readFileSync(join(course, path), 'utf8'));
book.write(
  `tasks/${TASK}/mistakes/ours-rare.ts`,
  `export const mistake = { id: 'OURS-RARE', title: 'the majority of 99 servers is wrong' };`,
);
const rare = { mistake: 'OURS-RARE', edits: [{ find: MAJORITY, replace: `voters.length === 99 ? 1 : ${MAJORITY}` }] };
book.write(`solutions/${TASK}/rare.mutants.ts`, `export const mutants = [${JSON.stringify(rare)}];`);
const instructor = gradeIn(book);
const sandbox = await sandboxForTests(book.toolkit.host);
const reference = readFileSync(join(repository, 'solutions', TASK, 'commitment.ts'), 'utf8');

/** Grades the reference with one edit in a hand-out, and returns the screen. */
async function reportIn(root: string, find: string, replace: string): Promise<string> {
  if (!existsSync(join(root, 'node_modules')))
    symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'), 'junction');
  const write = (path: string, text: string): void => writeFileSync(join(root, path), text);
  write(`tasks/${TASK}/commitment.ts`, reference.replace(find, replace));
  return (await gradeIn({ ...book, root, write }).grade('3')).out;
}

test("a hand-out with only public tests names a course's mistake whose signals read a withheld test", async () => {
  const root = scratchFolder();
  const built = await instructor.grade('handout', root, ...OPTIONS);
  expect(built.code).toBe(0);
  expect(built.err.match(/OURS-\w+/g)).toEqual(['OURS-RARE']);
  const archive = inflateRawSync(readFileSync(join(root, ARCHIVE_PATH))).toString();
  for (const secret of [WITHHELD, `"${keyOf({ name: WITHHELD })}"`]) expect(archive).not.toContain(secret);

  expect(await reportIn(root, MAJORITY, '3')).toContain('Most likely: three servers count as a majority');
  expect(await reportIn(root, MAJORITY, 'voters.length')).toMatch(/✗(?![^]*three servers count)/);
});

test('a site with only public tests has the same signature', async () => {
  const cwd = scratchFolder();
  expect(await instructor.grade('site', cwd, ...OPTIONS)).toMatchObject({ code: 0 });
  const [file = ''] = await glob(`assets/**/*mistakes*${TASK}*`, { cwd, absolute: true });
  const { mistakes } = (await import(`data:text/javascript,${encodeURIComponent(readFileSync(file, 'utf8'))}`)) as {
    mistakes: readonly object[];
  };
  expect(mistakes).toContainEqual(
    expect.objectContaining({
      id: 'OURS-THREE',
      added: true,
      outcomes: expect.arrayContaining([expect.objectContaining({ step: 1 })]) as unknown,
    }),
  );
});

test.runIf(sandbox)(
  "names a wrong file's mistake that was recorded in a step where only a withheld test fails",
  async () => {
    book.write(
      `tasks/${TASK}/hidden/our-early.test.ts`,
      `import { raftRules, table, test } from '#harness/suite';
    import { commitRow, quorumView } from './rows.ts';
    const leader = { log: [1, 1], currentTerm: 1, commitIndex: 0, quorum: quorumView(2, 2, 0) };
    const row = commitRow({ name: 'two of three', leader, returns: 2, because: 'A majority has it.' });
    test('commits early', () => table({ rule: raftRules.commitment, rows: [row] }));`,
    );
    const tests = [{ name: 'commits early', step: 1, points: 1, source: 'Our course' }];
    book.write(`tasks/${TASK}/hidden/our-early.json`, JSON.stringify(tests));
    const edit = ['return quorumIndex;', 'return quorumIndex * 10;'] as const;
    book.write('wrong.ts', reference.replace(...edit));
    const added = await instructor.grade('dev', 'mistake', '3', join(book.root, 'wrong.ts'), 'the index is scaled');
    expect(added.out).toMatch(/of\sstep\s1/);
    const root = scratchFolder();
    expect((await instructor.grade('handout', root, ...OPTIONS)).code).toBe(0);
    expect(await reportIn(root, ...edit)).toContain('Most likely: the index is scaled');
  },
);
