import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildArchive } from '../../teaching/handout/build-archive.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook, type FixtureWorkbook } from '../../testing/workbook.ts';
import { ARCHIVE_PATH, packArchive } from '../workbook/archive.ts';
import { discover } from '../workbook/discover.ts';
import { loadMutantOutcomes } from '../workbook/mutant-outcomes.ts';
import { solutionFolder } from '../workbook/task-folders.ts';

const TASK = 'task-01-log-replication';
const RECORD = `${solutionFolder(TASK)}/mutant-outcomes.json`;
const TITLE = "prevLogIndex is not the index just before the follower's nextIndex";

function createWorkbook(): FixtureWorkbook {
  const book = emptyWorkbook();
  copyTask(book, TASK, /^resets nextIndex|^builds/);
  return book;
}

/** Grades the reference with one edit, and returns the screen and all hints. */
async function feedbackOn(book: FixtureWorkbook, find: string, replace: string): Promise<string> {
  const { grade } = gradeIn(book);
  const reference = readFileSync(join(book.root, 'solutions', TASK, 'log-replication.ts'), 'utf8');
  book.write(`tasks/${TASK}/log-replication.ts`, reference.replace(find, replace));
  return `${(await grade('1')).out} ${(await grade('hint', '1', '--all')).out}`.replaceAll(/\s+/g, ' ');
}

test('names a mistake by its record, and says nothing of it for another bug or if the record is damaged', async () => {
  const book = createWorkbook();
  const wrongPrevious = ['prevLogIndex = nextIndex - 1', 'prevLogIndex = nextIndex'] as const;
  expect(await feedbackOn(book, ...wrongPrevious)).toContain(`Most likely: ${TITLE}`);
  const other = await feedbackOn(book, 'entriesFrom(state, nextIndex)', 'entriesFrom(state, JSON.parse(peer))');
  expect(other).toContain('✗');
  expect(other).not.toMatch(/Most likely|things to check/i);
  book.write(RECORD, '{ "L1-WRONG-PREV": [null] }');
  expect(await feedbackOn(book, ...wrongPrevious)).not.toContain(TITLE);
});

test("a hand-out's archive carries the record", async () => {
  const book = createWorkbook();
  const recorded = loadMutantOutcomes(book.root, TASK);
  const { tasks } = await discover(book.root);
  const archive = await buildArchive(book.root, tasks, { solutions: false, publicOnly: false });
  writeFileSync(join(book.root, ARCHIVE_PATH), packArchive({ ...archive, open: [] }));
  rmSync(join(book.root, RECORD));
  expect(recorded).toHaveProperty('L1-WRONG-PREV');
  expect(loadMutantOutcomes(book.root, TASK)).toEqual(recorded);
});
