import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import { trapQuestionOf } from '../../grading/results/planned-failure.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { sample, WIDE_STRIDE } from '../../testing/sample.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { COLUMNS } from '../gallery/render.ts';
import { countLines, STEP_SCREEN_LINES_MAX } from '../gallery/screen-file.ts';
import { releasedTasks } from './released-tasks.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';

/** Three hints and the walkthrough. */
const HINTS_MAX = 4;
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const { id } of releasedTasks) copyTask(book, id);
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');

test.for(sample(releasedTasks, 2, WIDE_STRIDE).map((task) => [task.id, task] as const))(
  '%s: a learner who follows the lesson gets a result, hints and a report at every step',
  { timeout: 900_000 },
  async ([id, task]) => {
    vi.stubEnv('COLUMNS', String(COLUMNS));
    const { file, steps = [] } = task.manifest;
    const sources = await checkpointSources(book.root, task);
    expect(sources).toHaveLength(steps.length + 1);
    for (const [index, source] of sources.slice(0, -1).entries()) {
      const [step, name] = [index + 1, shortId(id)];
      const heading = `Step ${step} of ${steps.length}`;
      book.write(`${taskFolder(id)}/${file}`, source);
      const screen = await grade(name);
      expect.soft(screen, heading).toEqual({ code: 1, out: expect.stringContaining(heading) as unknown, err: '' });
      expect.soft(countLines(screen.out), screen.out).toBeLessThanOrEqual(STEP_SCREEN_LINES_MAX);

      const stored = JSON.parse(read(`.grade/last/${id}.json`)) as { result: unknown };
      const { result } = await readLastRun(book.root, id);
      expect.soft(result, heading).toEqual(stored.result);

      const titles: string[] = [];
      while (titles.length < HINTS_MAX && !titles.at(-1)?.includes('walkthrough')) {
        const { code, out, err } = await grade('hint', name);
        expect.soft([code, err], heading).toEqual([0, '']);
        titles.push(out.split('\n')[0] ?? '');
      }
      const first = result && counterexampleOf(result) ? 'hint 1 of' : `step ${step} is not`;
      expect.soft(titles[0], heading).toContain(result && trapQuestionOf(result) ? 'hint 1 of 3, a question' : first);
      expect.soft(titles.at(-1), heading).toMatch(new RegExp(`walkthrough.* step ${step}$`));

      expect.soft(await grade('report', name, '--html', '--markdown'), heading).toMatchObject({ code: 0, err: '' });
      for (const page of ['.grade/report.html', '.grade/report.md'])
        expect.soft(read(page), heading).toContain(heading);
    }
  },
);
