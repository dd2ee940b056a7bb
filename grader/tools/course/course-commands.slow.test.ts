import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import { taskFolder, taskIdOf } from '../../grading/workbook/task-folders.ts';
import { readScores } from '../../testing/class/fake-class.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';
import { isFullRun } from '../../testing/sample.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { COURSE_PAGE, weeksOf, type Week } from './course-page.ts';

const repository = join(import.meta.dirname, '../../..');
const page = readFileSync(join(repository, COURSE_PAGE), 'utf8');
const weeks = weeksOf(page, (await discover(repository)).tasks, repository);
const book = emptyWorkbook();
for (const path of ['tasks', 'README.md', 'package-lock.json', 'LICENSE', '.gitignore', '.gitattributes', '.vscode'])
  cpSync(join(repository, path), join(book.root, path), { recursive: true });
book.write(
  'class.csv',
  'Student,ID,SIS User ID,SIS Login ID,Section,Lab (7)\n    Points Possible,,,,,50\n"King, Ada",1,1,ada,A,\n',
);
const hasSandbox = (await sandboxForTests(book.toolkit.host)) !== null;
const { grade } = gradeIn(book);
// The page's path leads out of the test's folder.
const zip = join(scratchFolder(), 'for-students.zip');

const commandsIn = (text: string) => text.match(/(?<=^npx grade ).*/gm) ?? [];

async function run(command: string) {
  const words = command.match(/"[^"]*"|\S+/g) ?? [];
  const args = words.map((word) => (word === '../for-students.zip' ? zip : word.replaceAll('"', '')));
  const { code, out, err } = await grade(...args);
  expect(code, `${command}\n${out}${err}`).toBe(0);
}

function handIn({ number, tasks }: Week, isSolved: (id: string) => boolean): void {
  const folder = `submissions/week-${number}/ada`;
  book.write(`${folder}/notes.txt`, 'My notes.');
  for (const { id, manifest } of tasks.filter((task) => isSolved(task.id)))
    book.write(`${folder}/${taskFolder(id)}/${manifest.file}`, readFileSync(referenceIn(repository, id) ?? '', 'utf8'));
}

test('every command of the page is one that these tests run', () => {
  expect(commandsIn(page)).toHaveLength(1 + 3 * weeks.length);
  expect(weeks.map(({ text }) => commandsIn(text).map((command) => command.split(' ')[0]))).toEqual(
    weeks.map(() => ['play', 'handout', 'class']),
  );
});

test.runIf(hasSandbox).each(weeks)('week $number is shown, handed out and marked', async (week) => {
  for (const name of ['DISPLAY', 'WAYLAND_DISPLAY', 'WSL_DISTRO_NAME']) vi.stubEnv(name, '');
  // Grading a whole term takes minutes.
  handIn(week, () => isFullRun);
  for (const command of commandsIn(week.text)) await run(command);
  const handedOut = Object.keys(unzipSync(readFileSync(zip), { filter: ({ name }) => name.endsWith('/task.json') }));
  expect(handedOut.map((name) => taskIdOf(name.slice(name.indexOf('tasks/')))).sort()).toEqual(
    weeks
      .slice(0, week.number)
      .flatMap(({ tasks }) => tasks.map(({ id }) => id))
      .sort(),
  );
  const [ada] = readScores(join(book.root, `marks/week-${week.number}`));
  expect(ada).toMatchObject(isFullRun ? { 'gradebook mark': '50' } : { decision: 'nothing submitted' });
});

test.runIf(hasSandbox)("the page's marking scheme gives a solved task its weight", async () => {
  handIn(weeks[1] as Week, (id) => id.startsWith('task-05'));
  await run(commandsIn(page)[0] ?? '');
  const out = join(book.root, 'marks/week-2');
  expect(readScores(out)).toMatchObject([{ points: isFullRun ? '100' : '45', 'task-05': '45' }]);
  expect(readFileSync(join(out, 'students/ada/report.html'), 'utf8')).toContain('leaves out the test');
});
