import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { copyTask } from '../../testing/copy-task.ts';
import { sample } from '../../testing/sample.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const TASK = 'task-05-election-restriction';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, TASK);
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
const SAVED = `.grade/last/${TASK}.json`;
const SOURCE = `tasks/${TASK}/election.ts`;
const faulty = read(`solutions/${TASK}/election.ts`).replace(/if \(candidate\.lastLogTerm !== .*/, '');
let saved = '';

beforeAll(async () => {
  book.write(SOURCE, faulty);
  await grade('5', '--seeds', '1');
  saved = read(SAVED);
});

async function output(...args: string[]): Promise<string> {
  const { out, err } = await grade(...args);
  return (err + out).replaceAll(/\s+/g, ' ');
}

const markdown = () => output('report', '5', '--format', 'markdown', '--out', '-');
const json = async () => (await grade('report', '5', '--format', 'json', '--out', '-')).out;

test('a result of an earlier version says so, points at no place, and is exported whole', async () => {
  const PLACE = /in event #\d+, with a correct isUpToDate|\blines? \d|\.ts:\d|\d+ \\?\| /i;
  const explanations = async () => [
    await output('hint', '5', '--all'),
    (await markdown()).split('### task-05')[1]?.replace(/\| \| test[^]*?\*\*/, '') ?? '',
  ];
  book.write(SAVED, saved);
  const exported = await json();
  for (const text of await explanations()) expect(text).toMatch(PLACE);
  book.write(SAVED, saved.replace(/"workbookVersion":.*?"result"/, '"result"'));
  for (const text of await explanations()) {
    expect(text).toContain('graded by an earlier version');
    expect(text).not.toMatch(PLACE);
  }
  await grade('report');
  expect(read('.grade/report.html')).toContain('graded by an earlier version');
  expect(await json()).toBe(exported);
});

test('hints and reports survive the damage of any optional part', async () => {
  const { result } = JSON.parse(saved) as { result: Record<string, unknown> & { tests: Record<string, unknown>[] } };
  const shown = result.tests.find(({ name }) => name === result['counterexample']) ?? {};
  const required = ['task', 'title', 'file', 'points', 'maxPoints', 'tests', 'name', 'suite', 'source', 'verdict'];
  for (const whole of [result, shown, shown['failure'] as Record<string, unknown>]) {
    for (const [i, [part, value]] of Object.entries(whole).entries()) {
      if ([...required, 'failure', 'summary'].includes(part)) continue;
      for (const garbage of sample([null, [null], {}], i)) {
        whole[part] = garbage;
        book.write(SAVED, JSON.stringify({ ...JSON.parse(saved), result }));
        const where = `${part}: ${JSON.stringify(garbage)}`;
        expect.soft(await output('hint', '5', '--all'), where).toContain('all hints');
        expect.soft(await grade('report', '5', '--html', '--markdown'), where).toMatchObject({ code: 0, err: '' });
      }
      whole[part] = value;
    }
  }
});

test('no command calls a task ungraded if its result is damaged, missing or impossible to save', async () => {
  const commands = [['hint', '5'], ['debug', '5'], ['play', '5', '--failure'], ['report', '5'], ['report']];
  const expectEach = async (expected: RegExp) => {
    for (const command of commands) expect.soft(await output(...command), command.join(' ')).toMatch(expected);
  };
  book.write(SAVED, saved.slice(0, 100));
  await expectEach(/task-05.* is damaged\. Grade again/);
  expect(await output('hint')).toContain('is damaged');
  rmSync(join(book.root, SAVED));
  await expectEach(/last grading of task-05 is not saved/);
  book.write(SAVED, saved.replace(/"sourceHash":"\w+"/, '"sourceHash":"of an earlier text"'));
  await expectEach(/last grading of task-05 is not saved/);
  rmSync(join(book.root, '.grade/last'), { recursive: true });
  writeFileSync(join(book.root, '.grade/last'), '');
  await expectEach(/No result of task-05 can be saved/);
});
