import { checkBrowser } from '../../features/browser-support.ts';
import { html } from '../../viewer/elements.ts';
import { loadBook, describeLoadFailure, PANE_ADVICE, WORK_IS_SAFE } from '../assets.ts';
import { addDividers, keepScrollPosition, Panes } from '../task/panes.ts';
import { retryNotice } from '../task/retry-notice.ts';

const LOAD_FAILED = describeLoadFailure('The editor', PANE_ADVICE);
const TOO_OLD = `The editor needs a newer browser. ${WORK_IS_SAFE}`;

const panes = new Panes();
addDividers();
keepScrollPosition(panes.element('lesson'));

const workbench = panes.element('code');
const taskId = workbench.closest('main')?.dataset['task'] ?? '';
const status = html('div', { class: 'loading', role: 'status' }, html('p', {}, 'Loading the editor…'));
workbench.append(status);

try {
  if (checkBrowser()) status.replaceChildren(html('p', {}, TOO_OLD));
  else {
    const [book, { openWorkbench }] = await Promise.all([loadBook(), import('../task/workbench.ts')]);
    await openWorkbench(panes, book, taskId);
  }
} catch (error) {
  console.error(error);
  // Browsers remember a failed import until the page is reloaded.
  status.replaceChildren(retryNotice(LOAD_FAILED, () => location.reload()));
  workbench.replaceChildren(status);
}
