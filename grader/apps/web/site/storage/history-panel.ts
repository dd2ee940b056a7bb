import type { Task } from '../../../../grading/results/model.ts';
import { html, htmlButton } from '../../viewer/elements.ts';
import type { Version, Workspace } from './workspace-types.ts';

const REASONS: Readonly<Record<Version['reason'], string>> = {
  graded: 'Graded',
  reset: 'Before a reset',
  restore: 'Before a restore',
  import: 'Before an import',
  conflict: 'Edited in two tabs',
  backup: 'Imported backup',
  deletion: 'Before a large deletion',
  periodic: 'While you were typing',
  recovered: 'Older copy, found on opening',
};

const timeFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

/**
 * Creates the list of a task's versions, which keeps itself up to date. Restoring one makes the workspace emit a
 * `source` change. Needs `storage.css`.
 */
export function createHistoryPanel(workspace: Workspace, task: Task): HTMLElement {
  const status = html('p', { class: 'versions-status', role: 'status' });
  const list = html('ol', { class: 'versions', 'aria-label': 'Versions, newest first' });
  const help = html('p', { class: 'aside' });
  /** By text. Rows are reused, so that an update keeps the open previews and the focus. */
  const rows = new Map<string, VersionRow>();

  let restored: Version | undefined;
  const showRestored = (version: Version | undefined): void => {
    restored = version;
    status.textContent = version ? `The version of ${timeOf(version)} is now in the editor.` : '';
  };
  const restore = (version: Version): void => {
    workspace.restoreVersion({ ...version, file: task.manifest.file });
    showRestored(version);
  };

  let latestUpdate = 0;
  const update = async (): Promise<void> => {
    const thisUpdate = (latestUpdate += 1);
    const versions = await workspace.versions(task.id);
    if (thisUpdate !== latestUpdate) return;
    // Grading the restored text gives it a new time.
    if (!versions.some(({ text, savedAt }) => text === restored?.text && savedAt === restored.savedAt))
      showRestored(undefined);
    help.textContent =
      versions.length === 0
        ? 'There are no versions yet. Your code is kept here when you grade it, every two minutes while you type, and before a large deletion, reset, restore or import.'
        : 'Open a version to read or restore it. Restoring keeps your current text as a version. Only old versions marked “While you were typing” are ever deleted.';
    for (const [text, row] of rows) {
      if (versions.some((version) => version.text === text)) continue;
      row.element.remove();
      rows.delete(text);
    }
    for (const [i, version] of versions.entries()) {
      const row = rows.get(version.text) ?? createRow(restore);
      rows.set(version.text, row);
      row.show(version);
      if (list.children[i] !== row.element) list.insertBefore(row.element, list.children[i] ?? null);
    }
  };

  workspace.subscribe((change) => {
    if (!('taskId' in change) || change.taskId !== task.id) return;
    if (change.kind === 'versions') void update();
    if (change.kind === 'edit' || change.kind === 'source') showRestored(undefined);
  });
  void update();
  return html('div', { class: 'history-panel' }, [help, status, list]);
}

interface VersionRow {
  readonly element: HTMLElement;
  readonly show: (version: Version) => void;
}

function createRow(restore: (version: Version) => void): VersionRow {
  let shown: Version | undefined;
  const summary = html('summary');
  const preview = html('pre', { tabindex: 0, role: 'group', 'aria-label': 'Code of this version' });
  const button = htmlButton('Restore this version', () => shown && restore(shown), { class: 'storage-button' });
  const details = html('details', {}, [summary, button, preview]);
  // A task may have hundreds of versions, so a text enters the page only when its row is opened.
  details.addEventListener('toggle', () => (preview.textContent = details.open ? (shown?.text ?? '') : ''));
  return {
    element: html('li', {}, details),
    show: (version) => {
      shown = version;
      const { savedAt, reason, score } = version;
      const isSolved = score !== undefined && score.points === score.maxPoints;
      summary.replaceChildren(
        html('time', { datetime: savedAt }, timeOf(version)),
        ' ',
        html('span', { class: 'version-reason' }, REASONS[reason]),
        ' ',
        html(
          'span',
          { class: `version-score${isSolved ? ' is-solved' : ''}` },
          score ? `${score.points}/${score.maxPoints} points` : '',
        ),
      );
    },
  };
}

function timeOf({ savedAt }: Version): string {
  return timeFormat.format(new Date(savedAt));
}
