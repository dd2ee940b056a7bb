import type { Playback } from './playback.ts';

/** The elements that Space presses. */
export const PRESSABLE = 'button, summary, [type=checkbox]';

/** The focused element, if a click focused it. It has no focus ring, so the user doesn't expect Space to press it. */
let clickedElement: EventTarget | null = null;

/** Call it for each `focusin`. When a key is down, it is too late to ask, because that makes any focus visible. */
export function noteFocus({ target }: FocusEvent): void {
  clickedElement = (target as Element).matches(':focus-visible') ? null : target;
}

/** Returns what a key does to the time, or undefined if it does nothing there. */
export function timeActionFor(
  { key, target }: KeyboardEvent,
  playback: Playback,
  hasClock: boolean,
): (() => void) | undefined {
  const { cursor, index, isRunning } = playback;
  switch (key) {
    case ' ':
      if (!hasClock || (target !== clickedElement && (target as Element).matches(PRESSABLE))) return undefined;
      return () => (isRunning ? playback.pause() : playback.run());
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
      return () => playback.goTo(rowForViolationKey(playback));
    default:
      return undefined;
  }
}

/** The key `v` goes to the violation, and from there to its cause. */
export function rowForViolationKey({ cursor, index: { last, diagram } }: Playback): number {
  return cursor.row === last ? (diagram.fault?.row ?? last) : last;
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
