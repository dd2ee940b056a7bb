import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';
import { hasBrowser } from '../../../../testing/browser.ts';
import { copyTask } from '../../../../testing/copy-task.ts';
import { newProfile } from '../../../../testing/site.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { referenceIn } from '../../../../grading/workbook/solutions.ts';
import { removeBuiltIns } from '../../../../testing/site/remove-built-ins.ts';

const TASK = 'task-03-commitment';
const NEWEST_FEATURES = "Temporal.Duration.from('PT1S'); { using stack = new DisposableStack(); }";
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, TASK);

test.runIf(hasBrowser())('the page of `grade play` names a feature that the browser lacks', async () => {
  const reference = readFileSync(referenceIn(book.root, TASK) ?? '', 'utf8');
  writeFileSync(join(book.root, 'tasks', TASK, 'commitment.ts'), `${reference}\n${NEWEST_FEATURES}\n`);
  await grade('play', '3');
  const file = join(book.root, '.grade/play/task-03-cluster.html');
  // A browser without `using` can parse the script only if that has become a call.
  expect(readFileSync(file, 'utf8').includes('const stack = __using(')).toBe(true);
  for (const [name, user] of [
    ['Temporal', 'your code uses'],
    ['RegExp.escape', 'the grader needs'],
  ] as const) {
    const profile = await newProfile();
    await removeBuiltIns(profile, [name]);
    const page = await profile.newPage();
    await page.goto(pathToFileURL(file).href);
    expect(await page.locator('main').getByText('This browser lacks').innerText()).toContain(`${name}, which ${user}.`);
  }
});
