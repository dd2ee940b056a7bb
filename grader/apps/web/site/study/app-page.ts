import { messageOf } from '../../../../base/text/message-of.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { shortId, taskTitle } from '../../../../grading/workbook/task-names.ts';
import { taskStatuses } from '../../../../learning/progress/task-status.ts';
import { html, htmlButton } from '../../viewer/elements.ts';
import { loadBook, siteUrl, taskPageUrl } from '../assets.ts';
import { tasksOf, type Book } from '../book.ts';
import { openWorkspace, type Workspace } from '../storage/workspace.ts';

/** The data that is available to a script-rendered page. */
export interface AppPage {
  readonly app: HTMLElement;
  readonly book: Book;
  readonly tasks: readonly Task[];
  readonly workspace: Workspace;
  readonly query: URLSearchParams;
}

/** Fills the page's `#app`. If that fails, shows the error instead. */
export function startPage(render: (page: AppPage) => void | Promise<void>): void {
  const app = document.querySelector<HTMLElement>('#app') ?? document.body;
  const query = new URLSearchParams(location.search);
  app.replaceChildren(progressNote('Loading…'));
  Promise.all([loadBook(), openWorkspace()])
    .then(([book, workspace]) => render({ app, book, tasks: tasksOf(book), workspace, query }))
    .catch((error: unknown) => {
      const message = messageOf(error);
      app.replaceChildren(notice(`This page failed: ${message}`, [button('Reload the page', () => location.reload())]));
    });
}

export function setHeading(text: string): void {
  document.querySelector('h1')?.replaceChildren(text);
  document.title = `${text} – The Consensus`;
}

/** Accepts an id, or a short one such as `task-03`. */
export function findTask(tasks: readonly Task[], name: string | null): Task | undefined {
  return tasks.find(({ id }) => id === name || shortId(id) === name);
}

export function pageUrl(page: string, query: Readonly<Record<string, string>> = {}): URL {
  const url = siteUrl(`${page}/`);
  url.search = new URLSearchParams(query).toString();
  return url;
}

export function recordUrl(): URL {
  return siteUrl('work/#practice');
}

/** Sets a query parameter without loading the page again. An empty value removes it. */
export function keepInUrl(name: string, value: string): void {
  const url = new URL(location.href);
  if (value === '') url.searchParams.delete(name);
  else url.searchParams.set(name, value);
  history.replaceState(null, '', url);
}

export function link(text: string, url: URL): HTMLAnchorElement {
  return html('a', { href: url.href }, text);
}

export function backToTask({ id }: Task): HTMLAnchorElement {
  return link('Back to the task', taskPageUrl(id));
}

export function button(
  content: string | readonly (string | Node)[],
  onClick: () => void,
  kind = '',
): HTMLButtonElement {
  return htmlButton(content, onClick, { class: `action ${kind}` });
}

/** Renders a message and the ways to continue. */
export function notice(
  message: string,
  actions: readonly HTMLElement[] = [],
  details: readonly HTMLElement[] = [],
): HTMLElement {
  return html('div', { class: 'notice' }, [
    html('p', { role: 'status' }, message),
    ...details,
    ...(actions.length > 0 ? [html('p', { class: 'actions' }, actions)] : []),
  ]);
}

export function unknownTaskNotice(name: string): HTMLElement {
  return notice(`This workbook has no task “${name}”. Choose one below.`);
}

export function progressNote(text: string): HTMLElement {
  return html('p', { class: 'aside', role: 'status' }, text);
}

/** Renders a drop-down list of `[value, text]` pairs. */
export function labelledSelect(
  label: string,
  options: readonly (readonly [string, string])[],
  chosen: string,
  onChange: (value: string) => void,
): HTMLElement {
  const select = html(
    'select',
    { id: `select-${label.toLowerCase().replaceAll(' ', '-')}` },
    options.map(([value, text]) => html('option', { value, selected: value === chosen ? '' : undefined }, text)),
  );
  select.addEventListener('change', () => onChange(select.value));
  return html('div', { class: 'field' }, [html('label', { for: select.id }, label), select]);
}

/** Lists tasks as links to a page about each. */
export function taskLinks(page: string, tasks: readonly Task[], noteOf: (task: Task) => string): HTMLElement {
  const rows = tasks.map((task) =>
    html('li', {}, [
      link(taskTitle(task), pageUrl(page, { task: task.id })),
      html('span', { class: 'aside' }, noteOf(task)),
    ]),
  );
  return html('ul', { class: 'task-links' }, rows);
}

/** Renders a button for each `[value, text]` pair, of which one is pressed. */
export function viewSwitch(
  label: string,
  views: readonly (readonly [string, string])[],
  chosen: string,
  onChange: (value: string) => void,
): HTMLElement {
  const press = (pressed: string): void => {
    for (const one of buttons) one.setAttribute('aria-pressed', String(one.value === pressed));
  };
  const buttons = views.map(([value, text]) => {
    const element = button(text, () => {
      press(value);
      onChange(value);
    });
    element.value = value;
    return element;
  });
  press(chosen);
  return html('div', { 'class': 'switch', 'role': 'group', 'aria-label': label }, buttons);
}

/** Returns the ids of the tasks that have ever had full points. */
export function solvedTaskIds({ tasks, workspace }: AppPage): ReadonlySet<string> {
  return new Set(
    taskStatuses(tasks, workspace.progress()).flatMap(({ task, best, max }) => (best === max ? task.id : [])),
  );
}
