import standing from '../../../../templates/report/standing.html.hbs';
import taskRow from '../../../../templates/report/task-row.html.hbs';
import nextTask from '../../../../templates/site/home-next-task.html.hbs';
import taskList from '../../../../templates/site/home-task-list.html.hbs';
import { taskStatuses } from '../../../progress/task-status.ts';
import { loadBook } from '../assets.ts';
import { tasksOf } from '../book.ts';
import { homeView } from '../home/home-view.ts';
import { loadCluster } from '../scenes/load-cluster.ts';
import { openWorkspace } from '../storage/workspace.ts';

async function showCluster(container: HTMLElement): Promise<void> {
  try {
    const [{ showHomeCluster }, engineScript] = await Promise.all([
      import('../home/show-home-cluster.tsx'),
      loadCluster(),
    ]);
    await showHomeCluster(container, engineScript);
  } catch {
    container.firstElementChild?.replaceChildren(
      'The cluster could not be loaded. Check your connection, then reload the page.',
    );
  }
}

const cluster = document.getElementById('home-cluster');
if (cluster) void showCluster(cluster);

const workspace = await openWorkspace();

async function showProgress(): Promise<void> {
  const edited = Object.keys(workspace.sources());
  // The page already shows a newcomer's progress.
  if (edited.length === 0 && Object.keys(workspace.progress()).length === 0) return;
  const tasks = tasksOf(await loadBook());
  const gradings = await Promise.all(Object.keys(workspace.progress()).map(workspace.lastGrading));
  const statuses = taskStatuses(tasks, workspace.progress(), workspace.changedTasks());
  const view = homeView(
    statuses,
    edited,
    gradings.flatMap((grading) => grading?.result ?? []),
  );
  const options = { partials: { standing, taskRow } };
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

workspace.subscribe(() => void showProgress());
// The Back button can restore the page as it was before a grading.
addEventListener('pageshow', ({ persisted }) => persisted && void showProgress());
await showProgress();
