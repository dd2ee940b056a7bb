import { hasGrade } from '../../../../../learning/progress/merge-progress.ts';
import { taskStatuses, type TaskStatus } from '../../../../../learning/progress/task-status.ts';
import { compareTaskIds, taskTitle } from '../../../../../grading/workbook/task-names.ts';
import { html } from '../../../viewer/elements.ts';
import { loadBook, siteUrl, taskPageUrl } from '../../assets.ts';
import { tasksOf, type Book } from '../../book.ts';
import type { Workspace } from '../workspace-types.ts';
import { messageOf } from '../../../../../base/text/message-of.ts';

/** Creates the table of the tasks that have code, versions or points. It keeps itself up to date. */
export function createWorkList(workspace: Workspace): HTMLElement {
  const content = html('div');
  let isUpdating = false;
  let isStale = false;
  const update = async (): Promise<void> => {
    isStale = true;
    if (isUpdating) return;
    isUpdating = true;
    while (isStale) {
      isStale = false;
      const next = await loadBook().then(
        (loaded) => renderList(workspace, loaded),
        (error: unknown) => html('p', {}, messageOf(error)),
      );
      if (!content.firstChild?.isEqualNode(next)) content.replaceChildren(next);
    }
    isUpdating = false;
  };
  workspace.subscribe(() => void update());
  void update();
  return html('section', { 'class': 'work-list', 'aria-labelledby': 'tasks' }, [
    html('h2', { id: 'tasks' }, 'Tasks with work'),
    content,
  ]);
}

async function renderList(workspace: Workspace, book: Book): Promise<HTMLElement> {
  const { files, versions, records } = await workspace.exportWork();
  const statuses = taskStatuses(tasksOf(book), records.progress, workspace.changedTasks());
  const ids = new Set([...[...files, ...versions].map(({ task }) => task), ...Object.keys(records.progress)]);
  if (ids.size === 0)
    return html('p', {}, [
      'You have written no code in this browser yet. ',
      html('a', { href: siteUrl().href }, 'Choose a task'),
      ', or import your work.',
    ]);
  const rows = [...ids].sort(compareTaskIds).map((id) => {
    const status = statuses.find(({ task }) => task.id === id);
    const score = status && hasGrade(records.progress[id]) ? `${status.last}/${status.max}` : 'Not graded';
    const best = status && status.best > status.last ? ` (best ${status.best})` : '';
    return html('tr', {}, [
      html('th', { scope: 'row' }, taskCell(id, status)),
      html('td', { class: status?.isDone ? 'is-solved' : undefined }, status ? score + best : ''),
      html('td', {}, String(versions.filter(({ task }) => task === id).length)),
    ]);
  });
  const headings = ['Task', 'Points', 'Versions'].map((text) => html('th', { scope: 'col' }, text));
  return html('table', {}, [html('thead', {}, html('tr', {}, headings)), html('tbody', {}, rows)]);
}

function taskCell(id: string, status: TaskStatus | undefined): readonly (Node | string)[] {
  const remark = (text: string): HTMLElement => html('span', { class: 'aside' }, text);
  if (!status) return [id, remark('No longer on this site, but still in your download')];
  return [
    html('a', { href: taskPageUrl(id).href }, taskTitle(status.task)),
    status.isChanged ? remark('Changed since it was graded') : '',
  ];
}
