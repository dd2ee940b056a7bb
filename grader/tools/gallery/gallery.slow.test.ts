import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import glob from 'fast-glob';
import { Project } from 'ts-morph';
import { expect, test, vi } from 'vitest';
import { withExplanation } from '../../explain/failure.ts';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { allDrafts } from './drafts.ts';
import { COLUMNS, render } from './render.ts';
import { formatScreenFile, linesShownOn } from './screen-file.ts';
import { formatStoredResult, parseStoredResult } from './stored-result.ts';

// Grades each draft on the command line. `npm run update -- gallery screens` rewrites the results and screens.

const repository = join(import.meta.dirname, '../../..');
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const { id } of (await discover(repository)).tasks) copyTask(book, id);
cpSync(join(repository, 'tasks/shared-mistakes'), join(book.root, 'tasks/shared-mistakes'), { recursive: true });
const { tasks } = await discover(book.root);

/** Returns the saved result of the only grading so far, with the traces that only its cache entry keeps. */
async function readGradedResult(id: string): Promise<TaskResult> {
  const result = (await readLastRun(book.root, id)).result ?? expect.fail(`The result of ${id} was not saved.`);
  const [entry] = glob.sync('*.json.gz', { cwd: join(book.root, '.grade/cache', id), absolute: true });
  if (entry === undefined) return result;
  const cached = JSON.parse(gunzipSync(readFileSync(entry)).toString()) as { readonly result: TaskResult };
  const tests = result.tests.map((one, i) => {
    const trace = cached.result.tests[i]?.failure?.trace;
    return one.failure && trace ? { ...one, failure: withExplanation(one.failure, { trace }) } : one;
  });
  return { ...result, tests };
}

/** Returns the lines of the functions in `before` whose code differs in `after`. */
function linesOfChangedFunctions(before: string, after: string): readonly number[] {
  const project = new Project({ useInMemoryFileSystem: true });
  const [old, changed] = [project.createSourceFile('before.ts', before), project.createSourceFile('after.ts', after)];
  const codeOf = (text = ''): string => text.replaceAll(/\/\/.*|\s/g, '');
  return old
    .getFunctions()
    .filter((one) => codeOf(one.getBodyText()) !== codeOf(changed.getFunction(one.getNameOrThrow())?.getBodyText()))
    .flatMap((one) => {
      const [first, last] = [one.getStartLineNumber(), one.getEndLineNumber()];
      return Array.from({ length: last - first + 1 }, (_, i) => first + i);
    });
}

test.for(allDrafts.map((draft) => [draft.name, draft] as const))('%s', async ([, draft]) => {
  vi.stubEnv('COLUMNS', String(COLUMNS));
  const task = tasks.find(({ id }) => id === draft.task) ?? expect.fail(`There is no task ${draft.task}.`);
  const { id, submission } = task;
  const starter = readFileSync(submission, 'utf8');
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
  const [earlier, source = '', fixed] =
    'file' in draft.source
      ? [undefined, readFileSync(draft.source.file, 'utf8')]
      : (await checkpointSources(book.root, task)).slice(draft.source.step - 2);
  if (earlier !== undefined) {
    // A learner arrives at a trap from the step before it, which shows that the trap's step is not attempted yet.
    book.write(relative(book.root, submission), earlier);
    await grade(id);
    rmSync(join(book.root, '.grade/cache'), { recursive: true, force: true });
  }
  book.write(relative(book.root, submission), source);
  const outputs = [await grade(id), await grade('hint', id)];
  while (outputs.at(-1)?.out.includes('The next hint:')) outputs.push(await grade('hint', id));
  book.write(relative(book.root, submission), starter);

  const [screen = '', ...hints] = outputs.map(({ out, err }) => out + err);
  const result = await readGradedResult(id);
  if (fixed !== undefined) {
    const changed = linesOfChangedFunctions(source, fixed);
    expect(counterexampleOf(result)?.failure.place?.kind).toBe('call');
    expect(
      linesShownOn(screen).some((line) => changed.includes(line)),
      `The screen lists no function that the step changes:\n${screen}`,
    ).toBe(true);
  }
  const stored = formatStoredResult(result, book.root);
  expect(
    await render(task, parseStoredResult(stored)),
    'The stored result gives another screen than the command line. Correct stored-result.ts or render.ts',
  ).toEqual({ screen, hints });
  await expect(formatScreenFile(draft, { screen, hints })).toMatchFileSnapshot(draft.screenFile);
  await expect(stored).toMatchFileSnapshot(draft.resultFile);
});
