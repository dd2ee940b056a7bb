import type { Hunk } from '../../base/text/line-diff.ts';

/** Removes the excerpt of a solution from a puzzle or a code change. */
export function withoutDiff<Item extends { readonly diff?: readonly Hunk[] }>(item: Item): Omit<Item, 'diff'> {
  const { diff: _diff, ...rest } = item;
  return rest;
}
