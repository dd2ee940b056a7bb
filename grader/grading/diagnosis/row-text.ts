import type { WrongRow } from '../../harness/protocol/observations.ts';
import type { FailedRow } from '../../harness/suite/failure-facts.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';

/*
 * The only diagnosis code that parses display text. It supports instructors' mistakes that match on titles and
 * messages, and rows that lack structured data, such as a value that was too long to store.
 */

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

/** Returns a row's text fields, and fallbacks for the structured fields that it may lack. */
export function parseRowText({
  name,
  got = '',
  expected,
}: FailedRow): Omit<WrongRow, 'test' | 'kind' | 'tags' | 'inputs' | 'field' | 'details'> {
  // With `expected`, the message has the form `<about>: <actual value>`, where `about` names the compared value.
  // Without it, the message comes from a suite's custom check and has no fixed format.
  const [, about = '', actual] = expected === undefined ? [] : (/^([^:]*): (.*)$/s.exec(got) ?? []);
  return {
    name,
    got,
    about,
    value: tryParseJson(actual),
    should: tryParseJson(expected),
  };
}
