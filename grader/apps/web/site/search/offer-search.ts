import { html } from '../../viewer/elements.ts';
import { describeLoadFailure } from '../assets.ts';

const LOAD_FAILED = describeLoadFailure('The search');

/** Opens the search on a click or the key `/`. Its script, styles and entries load only then. */
export function offerSearch(button: HTMLElement): void {
  const failure = html('p', { class: 'notice search-failure', role: 'alert' }, LOAD_FAILED);
  let isOpen = false;
  const open = async (): Promise<void> => {
    if (isOpen) return;
    isOpen = true;
    failure.remove();
    try {
      await (await import('./search-dialog.tsx')).showSearchDialog();
    } catch {
      button.closest('header')?.after(failure);
    }
    isOpen = false;
  };
  button.addEventListener('click', () => void open());
  document.addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.ctrlKey || event.metaKey) return;
    const typingTargets = 'input:not([type=radio], [type=checkbox]), textarea, [contenteditable]';
    if ((event.target as Element).closest(`${typingTargets}, dialog`)) return;
    event.preventDefault();
    void open();
  });
}
