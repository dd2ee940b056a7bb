import { playableTasks } from '../../../harness/protocol/registry.ts';
import { historyView } from '../../../report/views/history-view.ts';
import { anchorOf } from '../../../report/views/view.ts';
import { isConclusive } from '../../../results/is-conclusive.ts';
import type { Task } from '../../../results/model.ts';
import { titleOf } from '../../../results/test-title.ts';
import { html } from '../../viewer/elements.ts';
import { renderHistory } from '../../viewer/history.ts';
import { Viewer } from '../../viewer/viewer.ts';
import { siteUrl } from '../assets.ts';
import type { Book, Sources } from '../book.ts';
import type { Grading, Workspace } from '../storage/workspace.ts';

export interface ClusterPaneOptions {
  readonly book: Book;
  readonly task: Task;
  readonly workspace: Workspace;
  readonly currentSources: () => Sources;
  readonly goToLine: (line: number) => void;
}

export interface ClusterPane {
  /** Fills the tab, which gives it a definite height and no padding. */
  readonly element: HTMLElement;
  /** Call it whenever the pane is shown or hidden. */
  setVisible(isVisible: boolean): void;
  /** Runs the editor's code in a fresh cluster. */
  watchCode(): void;
  showFailure(grading: Grading, testIndex: number): void;
  /** Call it when the editor's text changes. */
  followSource(): void;
}

export function createClusterPane({ task, currentSources }: ClusterPaneOptions): ClusterPane {
  const element = html('div', { style: 'padding: 1rem' });
  const outdated = html('p', { class: 'notice' }, 'You have changed the code since this run.');
  const playLink = (text: string, hash = ''): HTMLElement =>
    html('p', {}, html('a', { href: siteUrl(`play/?task=${task.id}${hash}`).href }, text));
  let shown: { readonly source: string; readonly removed: AbortController } | undefined;
  const followSource = (): void => {
    outdated.hidden = shown?.source === currentSources()[task.id];
  };
  const watchCode = (): void => {
    shown?.removed.abort();
    element.replaceChildren(playLink('Run your code in a cluster'));
  };
  const showFailure = ({ source, result }: Grading, testIndex: number): void => {
    const test = result.tests[testIndex];
    if (!test) return;
    shown?.removed.abort();
    shown = { source, removed: new AbortController() };
    // The play page reads the stored result.
    const isPlayable = test.failure?.playable && isConclusive(result) && playableTasks().includes(task.id);
    element.replaceChildren(
      html('h2', { style: 'font: 600 1rem/1.35 var(--sans)' }, `Failing run: ${titleOf(test)}`),
      outdated,
      ...(isPlayable ? [playLink('Play this run', `#${anchorOf(task.id, testIndex)}`)] : []),
      ...(test.failure?.history ? [renderHistory(historyView(test.failure.history))] : []),
      ...(test.diagram ? [new Viewer(test.diagram, shown.removed.signal).element] : []),
    );
    followSource();
  };
  watchCode();
  return { element, setVisible: (isVisible) => (element.hidden = !isVisible), watchCode, showFailure, followSource };
}
