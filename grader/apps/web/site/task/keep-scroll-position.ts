import { tryOrNull } from '../../viewer/try-or-null.ts';

/** Restores an element's scroll position after a reload or the Back button, as browsers do only for the whole page. */
export function keepScrollPosition(element: HTMLElement): void {
  const key = `consensus-scroll:${location.pathname}`;
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const top = navigation?.type === 'navigate' ? null : tryOrNull(() => sessionStorage.getItem(key));
  const restore = (): void => element.scrollTo({ top: Number(top) });
  // Figures change the element's height while they load.
  if (top && document.readyState === 'complete') restore();
  else if (top) addEventListener('load', restore);
  addEventListener('pagehide', () => tryOrNull(() => sessionStorage.setItem(key, String(element.scrollTop))));
}
