import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { describeUnsolved } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson, siteUrl } from '../assets.ts';
import { ignoreRepeatedInput } from '../study/repeat-guard.ts';
import {
  backToTask,
  button,
  findTask,
  link,
  notice,
  setHeading,
  startPage,
  taskLinks,
  unknownTaskNotice,
  solvedTaskIds,
  type AppPage,
} from '../study/app-page.ts';
import { checkpointsAsset, solutionsAsset, type Design } from '../study/study-data.ts';

const SPOILER_WARNING =
  'You will probably learn more if you finish the task with hints. Your code and points stay as they are.';

startPage(async (page) => {
  const { app, book, tasks, query } = page;
  const task = findTask(tasks, query.get('task'));
  if (task) setHeading(`Solutions: ${task.manifest.title}`);
  if (!book.hasSolutions) {
    const onwards = task ? backToTask(task) : link('See all tasks', siteUrl());
    return app.replaceChildren(notice('This edition of the workbook does not include the solutions.', [onwards]));
  }
  if (!task) return showTasks(page);
  if (query.has('step')) return showStep(page, task, Number(query.get('step')));
  await waitUntilUnlocked(page, task, 'the whole solution');
  const [designs, { renderDesigns }] = await Promise.all([
    fetchJson<readonly Design[]>(solutionsAsset(task.id)),
    // Imported on demand because it loads the syntax highlighter.
    import('../study/designs-panel.ts'),
  ]);
  app.replaceChildren(...renderDesigns(page, task, designs));
});

async function showStep(page: AppPage, task: Task, step: number): Promise<void> {
  const sources = await fetchJson<readonly string[]>(checkpointsAsset(task.id));
  const [before, after] = [sources[step - 1], sources[step]];
  if (before === undefined || after === undefined)
    return page.app.replaceChildren(notice('No solution is available for this step.', [backToTask(task)]));
  setHeading(`Solution of step ${step}: ${task.manifest.steps?.[step - 1]?.title ?? ''}`);
  await waitUntilUnlocked(page, task, `the code of step ${step}`);
  const { renderStep } = await import('../study/designs-panel.ts');
  page.app.replaceChildren(...renderStep(task, before, after));
}

function showTasks(page: AppPage): void {
  const name = page.query.get('task');
  const solved = solvedTaskIds(page);
  page.app.replaceChildren(
    ...(name === null ? [] : [unknownTaskNotice(name)]),
    html('p', { class: 'lead' }, "A task's solutions unlock when you earn its full points."),
    taskLinks('solutions', page.tasks, ({ id }) => (solved.has(id) ? '✓ Unlocked' : 'Locked')),
  );
}

/** Resolves when the task is solved, which may happen in another tab, or when the learner has confirmed a reveal. */
function waitUntilUnlocked({ app, book, workspace }: AppPage, task: Task, subject: string): Promise<void> {
  return new Promise((resolve) => {
    const unlock = (): void => {
      unsubscribe();
      resolve();
    };
    const confirmReveal = (): void => {
      const question = notice(`Show ${subject}? ${SPOILER_WARNING}`, [
        button('Show the solution', unlock),
        backToTask(task),
      ]);
      app.replaceChildren(question);
      question.tabIndex = -1;
      question.focus();
      ignoreRepeatedInput();
    };
    const check = (): void => {
      const [status] = taskStatuses([task], workspace.progress());
      if (!status || status.best === status.max) return unlock();
      const message = `${describeUnsolved('This task', status.best, plural(status.max, 'point'))} The solutions unlock at full points. If you are stuck, grade your code and take a hint.`;
      const reveal = book.allowsReveal ? [button('See the solution anyway', confirmReveal)] : [];
      app.replaceChildren(notice(message, [backToTask(task), ...reveal]));
    };
    const unsubscribe = workspace.subscribe(({ kind }) => kind === 'records' && check());
    check();
  });
}
