import type { Mutable } from '../../base/mutable.ts';
import type { EntrySpan } from './diagram-adapter.ts';

export type Entry = Omit<EntrySpan, 'first' | 'last'> & { readonly index: number };

/** A diagram stores a node's spans again at each change, so it lists only this many. */
const SPANS_MAX = 20;

/** Joins the neighbouring entries that look alike. `entries` must be in order of index. */
export function spansOf(entries: readonly Entry[]): readonly EntrySpan[] {
  const spans: Mutable<EntrySpan>[] = [];
  for (const { index, text, era, status } of entries) {
    const span = spans.at(-1);
    if (span?.last === index - 1 && span.text === text && span.era === era && span.status === status) span.last = index;
    else spans.push({ first: index, last: index, text, era, status });
  }
  const [oldest, newestOmitted] = [spans[0], spans.at(-SPANS_MAX - 1)];
  if (!oldest || !newestOmitted) return spans;
  return [{ first: oldest.first, last: newestOmitted.last, text: '', status: 'omitted' }, ...spans.slice(-SPANS_MAX)];
}

/** Returns `entry 4` or `entries 4–6`. */
export function formatEntryRange(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}
