// The view models import the simulator's modules, which read these globals as they load.
import '../../shims/node-globals.ts';
import { html } from '../../viewer/elements.ts';
import { loadBook } from '../assets.ts';
import { retryNotice } from '../task/retry-notice.ts';

const LOAD_FAILED = 'The editor could not be loaded. Check your connection. Your saved work is not affected.';

const workbench = document.querySelector('#workbench') as HTMLElement;
const taskId = workbench.closest('main')?.dataset['task'] ?? '';
const status = html('div', { class: 'loading', role: 'status' }, html('p', {}, 'Loading the editor…'));
workbench.append(status);

try {
  const [book, { openWorkbench }] = await Promise.all([loadBook(), import('../task/workbench.ts')]);
  await openWorkbench(workbench, book, taskId);
} catch (error) {
  console.error(error);
  // Browsers remember a failed import until the page is reloaded.
  status.replaceChildren(retryNotice(LOAD_FAILED, () => location.reload()));
  workbench.replaceChildren(status);
}
