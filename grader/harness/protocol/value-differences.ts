import { canonicalText } from '../kernel/plain.ts';
import { absent, diffValues } from './diff-values.ts';
import { valueText } from './value-text.ts';

/** A part in which two values differ. A side is undefined if its value has no such part. */
export interface ValueDifference {
  /** Such as `log[2].command`; empty for the whole value. */
  readonly path: string;
  readonly got: string | undefined;
  readonly expected: string | undefined;
}

/** Parts up to this length are shown whole, which gives a difference some context. */
const WHOLE_LENGTH_MAX = 24;
const LISTED_MAX = 4;

/** Lists the parts in which two values of plain data differ. The parts are never abbreviated. */
export function differencesOf(got: unknown, expected: unknown, path = ''): readonly ValueDifference[] {
  return diffValues(got, expected, isEitherLong).map(({ path: members, before, after }) => {
    const accessors = members.map(({ accessor }) => accessor).join('');
    const absentText = members.at(-1)?.parent instanceof Set ? 'false' : undefined;
    const textOf = (value: unknown): string | undefined => (value === absent ? absentText : valueText(value));
    const format = textOf(before) === textOf(after) ? canonicalText : textOf;
    return {
      path: path === '' ? accessors.replace(/^\./, '') : path + accessors,
      got: format(before),
      expected: format(after),
    };
  });
}

const isEitherLong = (...values: readonly object[]): boolean =>
  values.some((value) => valueText(value).length > WHOLE_LENGTH_MAX);

/** Formats one side of a difference, such as `log[2].term 3` or `no log[4]`. */
export function describeSide(path: string, text: string | undefined): string {
  return text === undefined ? `no ${path}` : `${path} ${text}`.trimStart();
}

/** Reduces two values to their differing parts, one per line. */
export function differingParts(got: unknown, expected: unknown, path = ''): Record<'got' | 'expected', string> {
  const differences = differencesOf(got, expected, path);
  return {
    got: listFirst(differences.map((one) => describeSide(one.path, one.got))),
    expected: listFirst(differences.map((one) => describeSide(one.path, one.expected))),
  };
}

/** Describes how the value called `name` differs from the expected one, with one line per differing part. */
export function describeDifferences(name: string, got: unknown, expected: unknown): string {
  return listFirst(
    differencesOf(got, expected, name).map(
      (one) => `${one.path} is ${one.got ?? 'missing'}; expected ${one.expected ?? 'it to be absent'}`,
    ),
  );
}

function listFirst(lines: readonly string[]): string {
  const rest = lines.length - LISTED_MAX;
  return (rest > 1 ? [...lines.slice(0, LISTED_MAX), `(${rest} more differences)`] : lines).join('\n');
}
