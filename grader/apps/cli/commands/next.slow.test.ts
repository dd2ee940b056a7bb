import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = fixtureWorkbook(
  ['task-01-one', 'task-02-two'].map((id) => ({ id, testNames: ['a'], suite: '', submission: '' })),
);
const { grade } = gradeIn(book);
book.write('tasks/task-01-one/README.md', '# Task 1\n\n**Goal.** Begin.\n');
book.write('tasks/task-02-two/interview.md', '## Why five servers?\n\nTo lose two.\n');
const review = {
  asked: '2020-01-01T00:00:00.000Z',
  due: '2020-01-04T00:00:00.000Z',
  phase: 'review',
  step: 0,
  stability: 3,
  difficulty: 5,
  times: 2,
  lapses: 0,
};

test('suggests the first task when there is no progress', async () => {
  const { code, out, err } = await grade('next');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(/^Next: task-01 A fixture[^]*Goal\. Begin\.[^]*npx grade watch task-01\n$/);
});

test('suggests the next unsolved task and counts the due questions', async () => {
  book.write('.grade/progress.json', JSON.stringify({ version: 1, tasks: { 'task-01-one': { best: 1, last: 1 } } }));
  book.write(
    '.grade/interview.json',
    JSON.stringify({ version: 1, tasks: { 'task-02-two': { 'why-five-servers': review } } }),
  );
  const { out } = await grade('next');
  expect(out).toMatch(/^Next: task-02/);
  expect(out).toContain('1 interview question is due: npx grade interview');
  const { out: json } = await grade('next', '--json');
  expect(JSON.parse(json)).toEqual({
    format: 'the-consensus/next',
    version: 1,
    next: {
      task: 'task-02-two',
      title: 'A fixture',
      last: 0,
      best: 0,
      max: 1,
      needs: [],
      missing: [],
      statement: 'tasks/task-02-two/README.md',
      file: 'tasks/task-02-two/part.ts',
    },
    changed: [],
    questionsDue: 1,
    electives: [],
  });
});

test('naming an unsolved task makes it the next one, on the map too', async () => {
  expect((await grade('next', 'one')).out).toMatch(/^Next: task-02/);
  book.write('.grade/progress.json', JSON.stringify({ version: 1, tasks: {} }));
  expect((await grade('next', '2')).out).toMatch(/^Next: task-02/);
  expect((await grade('next')).out).toMatch(/^Next: task-02/);
  expect((await grade()).out).toContain('Next: task-02');
});

test('grading a task makes it the next one, unless another is partly solved', async () => {
  const writeProgress = (tasks: object): void =>
    book.write('.grade/progress.json', JSON.stringify({ version: 1, tasks }));
  writeProgress({});
  await grade('2');
  expect((await grade('next')).out).toMatch(/^Next: task-02/);
  book.write(
    'tasks/task-01-one/task.json',
    readFileSync(join(book.root, 'tasks/task-01-one/task.json'), 'utf8').replace('"points":1', '"points":2'),
  );
  writeProgress({ 'task-01-one': { best: 1, last: 1 } });
  await grade('2');
  expect((await grade('next')).out).toMatch(/^Next: task-01 .* 1 of 2 points/);
  writeProgress({ 'task-01-one': { best: 2, last: 2 } });
});

test('reports a broken task and still suggests the next one', async () => {
  book.write('tasks/task-03-three/task.json', '{');
  const { code, out, err } = await grade('next');
  expect(code).toBe(3);
  expect(out).toMatch(/^Next: task-02/);
  expect(err).toContain('task-03-three/task.json');
});

test('rejects an unknown option, an extra argument and an unknown task', async () => {
  expect((await grade('next', '--jsn')).err).toContain('Did you mean `--json`?');
  expect(await grade('next', '1', '2')).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('Unexpected argument `2`') as string,
  });
  expect(await grade('next', 'onee')).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('Did you mean `one`?') as string,
  });
});
