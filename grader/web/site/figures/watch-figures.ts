import { html } from '../../viewer/elements.ts';

const LOAD_FAILED = 'This run could not be shown. Check your connection, then reload the page.';

/** Makes the figures' “Watch it run” buttons work. The view and the run load on the first click. */
export function watchFigures(): void {
  document.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest<HTMLElement>('button[data-figure-run]') : null;
    if (button && button.ariaDisabled !== 'true') void watch(button);
  });
}

async function watch(button: HTMLElement): Promise<void> {
  button.parentElement?.querySelector('[role=alert]')?.remove();
  // A disabled button would lose the focus.
  button.ariaDisabled = 'true';
  try {
    const { showRunDialog } = await import('./run-dialog.tsx');
    await showRunDialog(button.dataset['figureRun'] ?? '', button.parentElement?.querySelector('img')?.alt ?? '');
  } catch (error) {
    console.error(error);
    button.after(html('span', { role: 'alert' }, LOAD_FAILED));
  }
  button.ariaDisabled = null;
  button.focus({ preventScroll: true });
}
