/** Longer than a double tap, and too short to read what has appeared. */
const PAUSE_MS = 500;
/** While the root has this class, `app-page.css` lets no pointer reach the page. */
const PAUSED = 'is-input-paused';

const root = document.documentElement;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The key of the latest input; undefined if that came from a pointer. */
let lastKey: string | undefined;
/** The key that caused the pause, until another input is accepted. */
let guardedKey: string | undefined;

/**
 * Call it when an input replaces the controls. A repetition of that input would act on the new ones, so taps and the
 * same key are ignored until they have stopped for a moment. It covers the whole page, which may have scrolled.
 */
export function ignoreRepeatedInput(): void {
  guardedKey = lastKey;
  pause();
}

function pause(): void {
  root.classList.add(PAUSED);
  clearTimeout(timer);
  timer = setTimeout(() => root.classList.remove(PAUSED), PAUSE_MS);
}

function isPaused(): boolean {
  return root.classList.contains(PAUSED);
}

addEventListener(
  'keydown',
  (event) => {
    // A held key may begin to repeat only after the pause.
    if (event.key === guardedKey && (event.repeat || isPaused())) {
      event.preventDefault();
      event.stopPropagation();
      pause();
    } else [lastKey, guardedKey] = [event.key, undefined];
  },
  { capture: true },
);
addEventListener('pointerdown', () => {
  if (isPaused()) pause();
  else lastKey = undefined;
});
// An ignored tap must not take the focus or select text either.
addEventListener('mousedown', (event) => isPaused() && event.preventDefault());
