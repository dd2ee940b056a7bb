import type { NamedDiagram } from '../../../../explain/diagram/diagram.ts';
import { renameFigureFields } from '../../../../learning/progress/stored-result/rename-fields.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson, RELOAD_ADVICE } from '../assets.ts';

export const LOAD_FAILED = `This run could not be shown. ${RELOAD_ADVICE}`;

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
    const [{ showRunDialog }, runs] = await Promise.all([
      import('./run-dialog.tsx'),
      fetchJson<unknown>(button.dataset['figureRun'] ?? ''),
    ]);
    // The site may have been built from an earlier release's hand-out.
    await showRunDialog(renameFigureFields(runs) as readonly NamedDiagram[], {
      owner: 'figure',
      description: button.parentElement?.querySelector('img')?.alt ?? '',
    });
  } catch (error) {
    console.error(error);
    button.after(html('span', { role: 'alert' }, LOAD_FAILED));
  }
  button.ariaDisabled = null;
  button.focus({ preventScroll: true });
}
