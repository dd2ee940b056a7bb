import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { foldsOf, isWalkthrough } from '../../../learning/study/folds.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const TASK = 'task-12-paxos-accept';
const LESSON = `tasks/${TASK}/README.md`;
const FIGURE_FILES = ['tasks/figures/step.run.json', 'tasks/figures/step.svg'];
const SENTENCE = 'Only a walkthrough has this sentence';

const repository = join(import.meta.dirname, '../../../..');
const book = emptyWorkbook();
const { grade } = gradeIn(book);
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
for (const file of ['README.md', 'package-lock.json', 'tasks/tsconfig.json'])
  cpSync(join(repository, file), join(book.root, file));
copyTask(book, TASK, /highest ballot reported/);
book.write(
  LESSON,
  read(book.root, LESSON).replaceAll('Walkthrough</summary>\n', `$&\n${SENTENCE}. ![](../figures/step.svg)\n`),
);
for (const file of FIGURE_FILES) book.write(file, SENTENCE);
book.write('tasks/README.md', `${read(book.root, 'tasks/README.md')}\n**Walkthroughs.** ${SENTENCE}.\n`);

/** Searches every file of an edition, unpacking those that are compressed. */
function filesWith(folder: string, pattern: RegExp | string, files = '**'): readonly string[] {
  const textOf = (bytes: Buffer): string => {
    try {
      return bytes.toString() + inflateRawSync(bytes).toString();
    } catch {
      return bytes.toString();
    }
  };
  const paths = glob.sync(files, { cwd: folder, dot: true });
  return paths.filter((path) => textOf(readFileSync(join(folder, path))).match(pattern)).sort();
}

test('an updated hand-out has no walkthrough, and mentions none', async () => {
  const out = scratchFolder();
  expect(await grade('handout', out)).toMatchObject({ code: 0, err: '' });
  expect(filesWith(out, SENTENCE)).toEqual(['tasks/README.md', ...FIGURE_FILES, LESSON]);
  expect(filesWith(out, /walkthrough/, 'grader/docs/*')).toContain('grader/docs/COMMANDS.md');

  const built = await grade('handout', out, '--no-walkthroughs', '--public-only', '--tasks', '12');
  expect(built.out).toMatch(/without\swalkthroughs/);
  expect(filesWith(out, SENTENCE)).toEqual([]);
  expect(filesWith(out, /walkthrough/i, '**/*.md')).toEqual([]);
  expect(filesWith(out, 'omitsWalkthroughs', 'solutions/*')).toEqual(['solutions/sealed']);
  const others = foldsOf(read(book.root, LESSON)).filter((fold) => !isWalkthrough(fold));
  expect(foldsOf(read(out, LESSON)).map(({ summary }) => summary)).toEqual(others.map(({ summary }) => summary));

  symlinkSync(join(repository, 'node_modules'), join(out, 'node_modules'), 'junction');
  const learner = gradeIn({ ...book, root: out });
  await learner.grade('12');
  const { out: advice } = await learner.grade('hint', '12', '--all');
  expect(advice).toContain(LESSON);
  expect(advice).not.toMatch(/walkthrough/i);

  const source = `tasks/${TASK}/paxos-accept.ts`;
  const starter = read(out, source);
  const attempt = starter.replace(/notWritten\('chooseValue'.*\)/, "'no such value'");
  writeFileSync(join(out, source), attempt);
  book.write(source, attempt);
  for (const [root, run, hasWalkthrough] of [
    [book.root, grade, true],
    [out, learner.grade, false],
  ] as const) {
    await run('12', '--html');
    const hints = (await run('hint', '12', '--all')).out;
    const page = read(root, '.grade/report.html');
    expect(hints.includes('What to read')).toBe(!hasWalkthrough);
    expect(page).toContain('Hint 1 of');
    expect(hints.includes(SENTENCE)).toBe(hasWalkthrough);
    if (!hasWalkthrough) expect(hints + page).not.toMatch(/walkthrough/i);
  }
  book.write(source, starter);

  const site = ['site', scratchFolder(), '--from', out];
  expect((await grade(...site, '--public-source')).err).toMatch(/the\swalkthroughs/);
  expect((await grade(...site, '--no-walkthroughs')).err).toContain('the hand-out decides');
});

test('an updated site has no walkthrough, and mentions none', async () => {
  const out = scratchFolder();
  const lessonPage = `tasks/${TASK}/index.html`;
  expect(await grade('site', out)).toMatchObject({ code: 0, err: '' });
  expect(filesWith(out, SENTENCE)).toEqual([
    // The search has the introduction's paragraph, which is not folded.
    expect.stringMatching(/^assets\/\w+\/search\.json$/),
    expect.stringMatching(/^assets\/\w+\/step\.run\.json$/),
    'introduction/index.html',
    'tasks/figures/step.svg',
    lessonPage,
  ]);
  expect(glob.sync('**/task-01-*', { cwd: out })).toEqual([]);

  expect((await grade('site', out, '--no-walkthroughs')).out).toMatch(/without\swalkthroughs/);
  expect(filesWith(out, SENTENCE)).toEqual([]);
  expect(filesWith(out, /walkthrough/i, '**/*.{html,json}')).toEqual([]);
  expect(read(out, lessonPage)).toContain('<summary>Why this fails');
});
