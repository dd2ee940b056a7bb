import { tryOrNull } from '../../viewer/try-or-null.ts';

const KEY = `consensus-solution-visit:${location.pathname}`;

/** Notes that this tab leaves the task's hints for its solution. */
export function noteVisitToSolution(): void {
  tryOrNull(() => sessionStorage.setItem(KEY, 'yes'));
  // The Back button may restore the page as it was.
  addEventListener('pageshow', takeVisitToSolution, { once: true });
}

/** Whether this tab comes back from the task's solution. Each visit is reported once. */
export function takeVisitToSolution(): boolean {
  const isNoted = tryOrNull(() => sessionStorage.getItem(KEY)) !== null;
  tryOrNull(() => sessionStorage.removeItem(KEY));
  return isNoted;
}
