import { historyView } from '../../../report/views/history-view.ts';
import type { TestResult } from '../../../results/model.ts';
import { titleOf } from '../../../results/test-title.ts';
import { html } from '../../viewer/elements.ts';
import { renderHistory } from '../../viewer/history.ts';
import { Viewer } from '../../viewer/viewer.ts';
import { createDialog } from './dialog.ts';

/** Shows a test's failing run in a dialog. `player` is the address at which it can be played, or empty. */
export function openDiagram(test: TestResult, player: string): void {
  const { diagram, failure } = test;
  if (!diagram) return;
  const closed = new AbortController();
  const history = failure?.history ? [renderHistory(historyView(failure.history))] : [];
  const links = player === '' ? [] : [html('a', { href: player }, 'Play this run')];
  const viewer = new Viewer(diagram, closed.signal);
  const dialog = createDialog('diagram', `Failing run: ${titleOf(test)}`, [...history, viewer.element], links);
  dialog.addEventListener('close', () => {
    closed.abort();
    dialog.remove();
  });
  dialog.showModal();
}
