import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { isReservedKey, timeActionFor } from '../cluster/keys.ts';
import type { Playback } from '../cluster/playback.ts';

/** A run takes its other keys, such as Space, only while it has the focus. */
const PAGE_KEYS: ReadonlySet<string> = new Set(['ArrowLeft', 'ArrowRight', 'j', 'k', 'Home', 'End', 'v']);
/** A run without the focus takes keys only if this many pixels of it are visible. */
const VISIBLE_HEIGHT_MIN = 150;

/** Lets a `.viewer-run` take the keys that move through time, while it is the focused or else the most visible run. */
export function usePageKeys(run: RefObject<Element | null>, playback: Playback): void {
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => {
      if (!PAGE_KEYS.has(event.key) || event.defaultPrevented || isReservedKey(event)) return;
      if (runFor(event.target as Element) !== run.current) return;
      event.preventDefault();
      timeActionFor(event, playback, true)?.();
      run.current.scrollIntoView({ block: 'nearest' });
    };
    document.addEventListener('keydown', listener);
    return () => document.removeEventListener('keydown', listener);
  }, [run, playback]);
}

function runFor(target: Element): Element | undefined {
  const [mostVisible] = [...document.querySelectorAll('.viewer-run')]
    .filter((run) => visibleHeight(run) > VISIBLE_HEIGHT_MIN)
    .sort((a, b) => visibleHeight(b) - visibleHeight(a));
  return target.closest('.viewer-run') ?? mostVisible;
}

/** Returns the element's height within the viewport, in pixels. A collapsed element still has a bounding box. */
function visibleHeight(element: Element): number {
  if (!element.checkVisibility()) return 0;
  const { top, bottom } = element.getBoundingClientRect();
  return Math.min(bottom, window.innerHeight) - Math.max(top, 0);
}
