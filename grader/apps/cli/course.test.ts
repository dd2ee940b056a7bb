import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readScores } from '../../testing/class/fake-class.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-03-commitment', /^finds the highest|by counting its copies/);
const reference = readFileSync(join(book.root, 'solutions/task-03-commitment/commitment.ts'), 'utf8');
const sandbox = await sandboxForTests(book.toolkit.host);

test('an instructor checks the references', async () => {
  const { code, out } = await grade('all', '--reference');
  expect(out).toMatch(/^task-03 Commitment \(reference\) +2 of 2 tests, 3 of 3 points\n/);
  expect(code).toBe(0);
});

test('a test file whose tests are not listed gets a warning', async () => {
  const file = 'tasks/task-03-commitment/hidden/mine.test.ts';
  book.write(file, '');
  const { code, err } = await grade('3', '--reference');
  rmSync(join(book.root, file));
  expect(code).toBe(0);
  expect(err).toContain(`Warning: ${file} is never run: list its tests in mine.json beside it.\n`);
});

test("a solved task recalls the lesson's rules, and a type error that the tests missed", async () => {
  const misspelt = reference.replace(
    /(?<=function quorumMatch\().*\{\n/,
    '$&  if (view.voters.lenght > 9) return 0;\n',
  );
  book.write('tasks/task-03-commitment/commitment.ts', misspelt);
  // The second result comes from the cache.
  for (const { code, out } of [await grade('3'), await grade('3')]) {
    expect(code).toBe(0);
    expect(out).toMatch(/commitment\.ts:\d+: Property 'lenght'[^]*This costs no points[^]*✓ Solved\./);
    expect(out).toMatch(/\n {2}What to remember\n {2}- [^]*majority/);
  }
});

test.runIf(sandbox)('an instructor grades a class', async () => {
  const [submissions, results] = [scratchFolder(), scratchFolder()];
  writeFileSync(join(submissions, 'ada-commitment.ts'), reference);
  writeFileSync(
    join(submissions, 'bob-commitment.ts'),
    reference.replace('termAt(quorumIndex) !== currentTerm', 'false'),
  );
  expect(await grade('class', submissions, '--out', results)).toMatchObject({ code: 0 });
  expect(readScores(results).map(({ points }) => points)).toEqual(['3', '1']);
});

test('a build of Node.js without Temporal is named before a class is graded', async () => {
  const descriptor = Object.getOwnPropertyDescriptor(globalThis, 'Temporal') ?? {};
  Reflect.deleteProperty(globalThis, 'Temporal');
  onTestFinished(() => void Object.defineProperty(globalThis, 'Temporal', descriptor));
  const { code, err } = await grade('class', scratchFolder(), '--out', scratchFolder());
  expect([code, err]).toEqual([2, expect.stringContaining('lacks Temporal')]);
});
