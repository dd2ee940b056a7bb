import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createQuiz } from '../../../learning/study/quiz/quiz.ts';
import { writeFileWithParents } from '../../../base/system/replace-file.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { ARCHIVE_PATH, packArchive } from '../../../grading/workbook/archive.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import { loadCodeChanges } from '../../../grading/workbook/load-code-changes.ts';
import type { CommandContext } from '../command-context.ts';
import { createFakeTerminal } from '../../../testing/cli/fake-terminal.ts';
import { practiseQuiz } from './practise-quiz.ts';

const repository = join(import.meta.dirname, '../../../..');
const changes = (await loadCodeChanges(repository, ['task-03-commitment'])).filter(({ breaks }) => breaks === 'safety');

/** Asks for the code of an unsolved task, and then answers wrongly. */
async function practiseIn(root: string): Promise<string> {
  const { terminal, screen } = createFakeTerminal();
  const context = { root, terminal, loadTasks: () => discover(repository) } as CommandContext;
  const typed = ['code', 'y', 'nothing'];
  const quiz = createQuiz({ topics: ['changes'], seed: 1, count: 1 }, changes);
  await practiseQuiz(context, quiz, changes, async () => ({ kind: 'line', text: typed.shift() ?? 'q' }));
  return screen();
}

test('records a wrong answer, and names its topic and the seed', async () => {
  expect(await practiseIn(scratchFolder())).toMatch(
    /0 of 1\.\nYour weakest topic is “Commitment”[^]*quiz changes --seed 1 --count 1/,
  );
});

test('a hand-out shows no code of an unsolved task', async () => {
  const root = scratchFolder();
  expect(await practiseIn(root)).toContain('termAt(');
  await writeFileWithParents(join(root, ARCHIVE_PATH), packArchive({ code: {}, starters: {}, open: [] }));
  expect(await practiseIn(root)).not.toContain('termAt(');
});
