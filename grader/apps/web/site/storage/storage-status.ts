import { shortId } from '../../../../grading/workbook/task-names.ts';
import { html } from '../../viewer/elements.ts';
import { siteUrl } from '../assets.ts';
import { createDownloadButton } from './transfer/download-work.ts';
import type { StorageProblem, Workspace, Durability } from './workspace-types.ts';

const PROBLEMS: Readonly<Record<StorageProblem, string>> = {
  'full':
    "This browser's storage is full. You can go on working and grading, but download your work before you leave this page.",
  'blocked':
    'This browser blocks storage for this site. You can go on working and grading, but download your work before you leave this page.',
  'newer-format':
    'A newer version of this site stored your earlier work, which is left untouched. Download what you have written on this page, then reload it.',
};
const DAMAGED = "Some of your stored work can't be read. It is kept, and your download has it in .grade/damaged.";
const LOW_SPACE =
  "This browser's storage is almost full. Your code is still saved. Download your work, and free some disk space.";
const NOT_DURABLE =
  "This browser's database is full or unavailable. Your code survives a reload, but a crash of the browser can lose your latest edits. Download your work before you stop.";

/** Creates the alerts about storage and about conflicts between tabs. It is empty while all is well. Needs `storage.css`. */
export function createStorageNotice(workspace: Workspace): HTMLElement {
  const problemArea = html('div');
  const notice = html('div', { class: 'storage-notices', role: 'alert' }, problemArea);
  const announced = new Set<string>();

  const announce = (text: string, action: readonly Node[], mayRepeat = false): void => {
    if (announced.has(text)) return;
    announced.add(text);
    const dismiss = html('button', { type: 'button', class: 'storage-button' }, 'Dismiss');
    const message = html('div', { class: 'storage-notice' }, [html('p', {}, text), ...action, dismiss]);
    dismiss.addEventListener('click', () => {
      message.remove();
      if (mayRepeat) announced.delete(text);
    });
    notice.append(message);
  };

  let shownProblem: StorageProblem | null = null;
  const showProblem = (): void => {
    if (workspace.hasDamagedRecords()) announce(DAMAGED, [createDownloadButton(workspace)]);
    for (const taskId of workspace.divergedTasks())
      announce(
        `This browser had two different copies of your code for ${shortId(taskId)}. The task's editor has one, and the other is kept under Versions. Check which you want.`,
        [],
      );
    const problem = workspace.problem();
    if (problem === null && workspace.durability() === 'failed')
      announce(NOT_DURABLE, [createDownloadButton(workspace)]);
    if (problem === shownProblem) return;
    shownProblem = problem;
    problemArea.replaceChildren();
    if (problem === null) return;
    const text = html('p', {}, [html('strong', {}, 'Your work is not being saved. '), PROBLEMS[problem]]);
    problemArea.append(html('div', { class: 'storage-notice is-problem' }, [text, createDownloadButton(workspace)]));
  };

  workspace.subscribe((change) => {
    if (change.kind === 'problem' || change.kind === 'durability') showProblem();
    if (change.kind === 'low-space') announce(LOW_SPACE, [createDownloadButton(workspace)]);
    if (change.kind === 'conflict') {
      const text = `You edited ${shortId(change.taskId)} in two tabs at once. The editor has one text, and the other is kept under Versions.`;
      announce(text, [], true);
    }
  });
  showProblem();
  return notice;
}

const LABELS: Readonly<Record<Durability, string>> = {
  durable: 'Saved in this browser',
  pending: 'Saving…',
  failed: 'Not safe from a crash',
};

/** “Saved” waits for a pause in typing, so that the label doesn't flicker with every key. */
const PAUSE_MS = 500;

/** Creates the link that says whether the code is saved. It leads to the work page. */
export function createSaveStatus(workspace: Workspace): HTMLElement {
  const status = html('a', { class: 'save-status', href: siteUrl('work/').href });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = (): void => {
    const [problem, durability] = [workspace.problem(), workspace.durability()];
    status.textContent = problem === null ? LABELS[durability] : 'Not saved';
    status.classList.toggle('is-problem', problem !== null || durability === 'failed');
  };
  workspace.subscribe(({ kind }) => {
    if (kind !== 'problem' && kind !== 'durability') return;
    clearTimeout(timer);
    if (kind === 'durability' && workspace.durability() === 'durable') timer = setTimeout(update, PAUSE_MS);
    else update();
  });
  update();
  return status;
}
