import { historyView } from '../../../report/views/history-view.ts';
import type { TestResult } from '../../../results/model.ts';
import { titleOf } from '../../../results/test-title.ts';
import { html } from '../../viewer/elements.ts';
import { renderHistory } from '../../viewer/history.ts';
import { Viewer } from '../../viewer/viewer.ts';

/** Shows a test's failing run in a dialog. `player` is the address at which it can be played, or empty. */
export function openDiagram(test: TestResult, player: string): void {
  const { diagram, failure } = test;
  if (!diagram) return;
  const closed = new AbortController();
  const close = html('button', { type: 'button', autofocus: '' }, 'Close');
  const dialog = html('dialog', { 'class': 'diagram-dialog', 'aria-labelledby': 'diagram-title' }, [
    html('div', { class: 'dialog-bar' }, [
      html('h2', { id: 'diagram-title' }, `Failing run: ${titleOf(test)}`),
      ...(player === '' ? [] : [html('a', { href: player }, 'Play this run')]),
      close,
    ]),
    ...(failure?.history ? [renderHistory(historyView(failure.history))] : []),
    new Viewer(diagram, closed.signal).element,
  ]);
  close.addEventListener('click', () => dialog.close());
  dialog.addEventListener('close', () => {
    closed.abort();
    dialog.remove();
  });
  document.body.append(dialog);
  dialog.showModal();
}
