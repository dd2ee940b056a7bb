import { html } from '../../viewer/elements.ts';

/** The editor's share of the height, in percent. */
const SHARE = { initial: 52, min: 15, max: 85, step: 5 };
const STORAGE_KEY = 'consensus-editor-share';

/** Returns the handle between the editor and the result. It sets the CSS property `--editor-share` of `panes`. */
export function createSplitter(panes: HTMLElement): HTMLElement {
  const handle = html('div', {
    'class': 'splitter',
    'role': 'separator',
    'tabindex': 0,
    'aria-label': 'Height of the editor',
    'aria-valuemin': SHARE.min,
    'aria-valuemax': SHARE.max,
    'title': 'Drag to resize',
  });
  let share = SHARE.initial;
  const show = (percent: number): void => {
    share = Math.max(SHARE.min, Math.min(SHARE.max, percent));
    panes.style.setProperty('--editor-share', `${share}%`);
    handle.setAttribute('aria-valuenow', share.toFixed(0));
  };
  const resize = (percent: number): void => {
    show(percent);
    ifStorageWorks(() => localStorage.setItem(STORAGE_KEY, String(share)));
  };
  handle.addEventListener('pointerdown', (event) => {
    event.preventDefault();
    handle.setPointerCapture(event.pointerId);
  });
  handle.addEventListener('pointermove', ({ pointerId, clientY }) => {
    const { top, height } = panes.getBoundingClientRect();
    if (handle.hasPointerCapture(pointerId)) resize((100 * (clientY - top)) / height);
  });
  handle.addEventListener('dblclick', () => resize(SHARE.initial));
  handle.addEventListener('keydown', (event) => {
    const to = { ArrowUp: share - SHARE.step, ArrowDown: share + SHARE.step, Home: SHARE.min, End: SHARE.max }[
      event.key
    ];
    if (to === undefined) return;
    event.preventDefault();
    resize(to);
  });
  show(Number(ifStorageWorks(() => localStorage.getItem(STORAGE_KEY))) || SHARE.initial);
  return handle;
}

function ifStorageWorks<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}
