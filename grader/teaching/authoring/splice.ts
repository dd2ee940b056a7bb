/** A range of characters in a source text; `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Replaces a span. */
export interface Splice extends Span {
  readonly text: string;
}

/** The splices may be in any order, but must not overlap. */
export function applySplices(source: string, splices: readonly Splice[]): string {
  return splices
    .toSorted((a, b) => b.start - a.start || b.end - a.end)
    .reduce((code, { start, end, text }) => code.slice(0, start) + text + code.slice(end), source);
}
