import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { gradescope } from '../../../learning/report/formats/gradescope.ts';
import { reportCard } from '../../../learning/report/formats/report-card.ts';
import { renderFeedback } from '../../../learning/report/html/page.ts';
import { readLastRun } from '../../../learning/progress/last-run.ts';
import type { Results } from '../../../grading/results/model.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { textFeedback } from './feedback.ts';

const TASK = 'task-03-commitment';
/** The submission computes this value, so only a path can show it. */
const IN_PATH = 'SEEN_IN_PATH';
const addressee = { name: 'Ada', notes: [] };

describe.each([
  { kind: 'example', tests: /by counting its copies/, publicSuites: ['cluster'], input: /lastDurableSelf\s3/ },
  {
    kind: 'run',
    tests: /^finds the highest|a later leader replaces/,
    publicSuites: ['unit'],
    input: /RequestVote\(term \d/,
  },
])('the path of a withheld $kind', ({ tests, publicSuites, input }) => {
  const book = emptyWorkbook();
  const { root } = book;
  let result: Results;

  beforeAll(async () => {
    copyTask(book, TASK, tests);
    const reference = readFileSync(join(root, `solutions/${TASK}/commitment.ts`), 'utf8');
    const condition = `'${IN_PATH.toLowerCase()}'.toUpperCase() === String(currentTerm)`;
    book.write(`tasks/${TASK}/commitment.ts`, reference.replace('termAt(quorumIndex) !== currentTerm', condition));
    await gradeIn(book).grade('3', '--seeds', '1');
    result = { tasks: [(await readLastRun(root, TASK)).result ?? expect.fail()] };
    expect(JSON.stringify(result)).toContain(IN_PATH);
  }, 120_000);

  test('is hidden with its input until Gradescope publishes the grades', () => {
    const output = gradescope(reportCard(result, root), undefined, new Map([[TASK, publicSuites]])) ?? expect.fail();
    const visible = JSON.stringify({ ...output, tests: output.tests.filter(({ visibility }) => !visibility) });
    expect(visible).not.toContain(IN_PATH);
    expect(visible).not.toMatch(input);
  });

  test.each(
    Object.entries({
      "Gradescope's full output": () => JSON.stringify(gradescope(reportCard(result, root), undefined)),
      'HTML feedback': () => renderFeedback('html', result, root, addressee),
      'Markdown feedback': () => renderFeedback('markdown', result, root, addressee),
      'text feedback': () => textFeedback(addressee, result, root),
    }),
  )('appears in %s together with its input', async (_name, render) => {
    const text = await render();
    expect(text).toContain(IN_PATH);
    expect(text).toMatch(input);
  });
});
