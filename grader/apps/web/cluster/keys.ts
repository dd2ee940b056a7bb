import type { Playback } from './playback.ts';

/** Returns what a key does to the time, or undefined if it does nothing there. */
export function timeActionFor(
  { key, target }: KeyboardEvent,
  playback: Playback,
  hasClock: boolean,
): (() => void) | undefined {
  const { cursor, index, isPaused } = playback;
  const { fault } = index.diagram;
  switch (key) {
    case ' ':
      if (!hasClock || (target as Element).matches('button, summary, a, [type=checkbox]')) return undefined;
      return () => (isPaused ? playback.run() : playback.pause());
    case 'ArrowLeft':
    case 'Backspace':
    case 'k':
      return () => playback.goTo(cursor.row - 1);
    case 'ArrowRight':
    case 'j':
      return () => playback.stepForward();
    case 'Home':
      return () => playback.goTo(0);
    case 'End':
      return () => playback.goTo(index.last);
    case 'v':
      return () => playback.goTo(fault && cursor.row !== fault.row ? fault.row : index.last);
    default:
      return undefined;
  }
}

/** Whether the key belongs to the browser, or to the form field or the scrolling grid that has the focus. */
export function isReservedKey({ ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  return (
    ctrlKey ||
    metaKey ||
    altKey ||
    (target as Element).matches(
      'select, textarea, [contenteditable], .log-scroller, input:not([type=range], [type=checkbox])',
    )
  );
}
