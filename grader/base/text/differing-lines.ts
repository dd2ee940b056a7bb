import { lineDiff } from './line-diff.ts';

/** Returns the number of added or removed lines between two texts, whichever is larger. */
export function differingLines(text: string, other: string): number {
  const lines = lineDiff(text, other);
  const count = (side: 'first' | 'second'): number => lines.filter(({ of }) => of === side).length;
  return Math.max(count('first'), count('second'));
}
