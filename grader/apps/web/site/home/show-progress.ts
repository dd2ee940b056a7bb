import standing from '../../../../../templates/report/standing.html.hbs';
import strip from '../../../../../templates/report/strip.html.hbs';
import taskRow from '../../../../../templates/report/task-row.html.hbs';
import nextTask from '../../../../../templates/site/home-next-task.html.hbs';
import taskList from '../../../../../templates/site/home-task-list.html.hbs';
import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import { counterexampleOf } from '../../../../grading/results/counterexample.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { loadBook } from '../assets.ts';
import { tasksOf } from '../book.ts';
import { homeView } from './home-view.ts';
import type { Workspace } from '../storage/workspace-types.ts';

export async function showProgress(workspace: Workspace): Promise<void> {
  const tasks = tasksOf(await loadBook());
  const gradings = await Promise.all(Object.keys(workspace.progress()).map(workspace.lastGrading));
  // A failure's headline writes values in its protocol's notation.
  if (gradings.some((grading) => grading && counterexampleOf(grading.result)))
    await import('../../../../protocols/index.ts').catch(() => undefined);
  const statuses = taskStatuses(tasks, workspace.progress(), workspace.changedTasks());
  const view = homeView(
    statuses,
    Object.keys(workspace.sources()),
    gradings.flatMap((grading) => grading?.result ?? []),
  );
  const options = { data: { text: TEXT }, partials: { standing, strip, taskRow } };
  replaceContent('next-task', nextTask(view, options));
  replaceContent('tasks', taskList(view, options));
  // A learner who has begun comes back for the tasks, so they move above the cluster.
  const list = document.getElementById('tasks');
  if (view.hasWork && list?.previousElementSibling) list.parentElement?.prepend(list);
}

/** Keeps the keyboard's focus on the link with the same address. */
function replaceContent(id: string, markup: string): void {
  const element = document.getElementById(id);
  if (!element) return;
  const focused = element.querySelector<HTMLAnchorElement>('a:focus')?.href;
  element.innerHTML = markup;
  [...element.querySelectorAll('a')].find(({ href }) => href === focused)?.focus();
}
