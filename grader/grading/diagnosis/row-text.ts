import type { WrongRow } from '../../harness/protocol/observations.ts';

/** Selects failed table-test rows by wording, which an update may change. Prefer `RowFilter`'s `tag` and `kind`. */
export interface TextFilter {
  /** A substring of the row's title, or a pattern for it. */
  readonly name?: string | RegExp;
  /** A pattern for the failure message. */
  readonly got?: RegExp;
}

export function matchesText(row: WrongRow, { name, got }: TextFilter): boolean {
  if (typeof name === 'string' && !row.name.includes(name)) return false;
  if (name instanceof RegExp && !name.test(row.name)) return false;
  return got === undefined || got.test(row.got);
}
