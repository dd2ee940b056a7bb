import { html } from '../../viewer/elements.ts';
import { siteUrl } from '../assets.ts';
import type { Durability, Workspace } from './workspace-types.ts';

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
