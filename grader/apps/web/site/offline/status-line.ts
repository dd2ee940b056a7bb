import { html, htmlButton } from '../../viewer/elements.ts';
import type { SavingProgress } from './deployment.ts';

/** The header's line about the offline copy. Its `data-state` is the `State`. */
export interface StatusLine {
  readonly showStart: () => void;
  readonly showProgress: (progress: SavingProgress) => void;
  readonly showOutcome: (isComplete: boolean) => void;
  readonly showUpdate: () => void;
}

type State = 'saving' | 'saved' | 'failed' | 'updated';

export function createStatusLine(element: HTMLElement): StatusLine {
  // A screen reader would announce every change of the number.
  const percentage = html('span', { 'aria-hidden': 'true' });
  let state: State | undefined;
  const enter = (next: State, ...content: readonly (string | Node)[]): void => {
    if (next === state) return;
    element.dataset['state'] = state = next;
    element.replaceChildren(...content);
  };
  const showOutcome = (isComplete: boolean): void =>
    isComplete ? enter('saved', 'Available offline') : enter('failed', 'Not saved for offline use');
  const showProgress = (progress: SavingProgress): void => {
    // Progress may arrive late, or be that of an update, during which the saved copy works.
    if (state === 'saved' || state === 'updated') return;
    if (progress === null) return showOutcome(false);
    percentage.textContent = `${progress}%`;
    enter('saving', 'Saving for offline use… ', percentage);
  };
  return {
    showStart: () => {
      if (state !== 'saving') showProgress(0);
    },
    showProgress,
    showOutcome,
    showUpdate: () =>
      enter(
        'updated',
        'The site was updated. ',
        htmlButton('Reload', () => location.reload()),
      ),
  };
}
