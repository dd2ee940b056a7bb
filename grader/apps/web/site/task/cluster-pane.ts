import { html } from '../../viewer/elements.ts';
import { describeLoadFailure, PANE_ADVICE } from '../assets.ts';
import type { TaskCluster, TaskClusterOptions } from '../play/task-cluster.ts';
import type { Grading } from '../storage/workspace.ts';
import { retryNotice } from './retry-notice.ts';

const LOAD_FAILED = describeLoadFailure('The cluster', PANE_ADVICE);

export interface ClusterPane {
  readonly element: HTMLElement;
  /** Call it whenever the pane is shown or hidden. */
  setVisible(isVisible: boolean): void;
  /** Runs the editor's code in a fresh cluster. */
  watchCode(): void;
  showFailure(grading: Grading, testIndex: number): void;
  /** Call it after each grading. */
  followGrading(grading: Grading): void;
  /** Call it when the editor's text changes. */
  followSource(): void;
}

/** Creates the contents of the Cluster tab. Its code loads when it is first shown. */
export function createClusterPane(options: TaskClusterOptions): ClusterPane {
  const element = html('div', { class: 'cluster-pane' });
  let loading: Promise<TaskCluster | undefined> | undefined;
  const load = async (): Promise<TaskCluster | undefined> => {
    element.replaceChildren(html('p', { class: 'cluster-loading', role: 'status' }, 'Loading the cluster…'));
    try {
      return (await import('../play/task-cluster-view.tsx')).showTaskCluster(element, options);
    } catch {
      // Browsers remember a failed import until the page is reloaded.
      element.replaceChildren(retryNotice(LOAD_FAILED, () => location.reload()));
      return undefined;
    }
  };
  const use = (action: (cluster: TaskCluster) => unknown): void =>
    void (loading ??= load()).then((cluster) => cluster && action(cluster));
  return {
    element,
    setVisible: (isVisible) => {
      if (isVisible || loading) use((cluster) => cluster.setVisible(isVisible));
    },
    watchCode: () => use((cluster) => cluster.watchCode()),
    showFailure: (grading, testIndex) => use((cluster) => cluster.showFailure(grading, testIndex)),
    followGrading: (grading) => {
      if (loading) use((cluster) => cluster.closeFixedFailure(grading));
    },
    followSource: () => {
      if (loading) use((cluster) => cluster.refresh());
    },
  };
}
