import { canonicalText, isEqual } from '../kernel/plain.ts';
import { keyText, valueText } from './value-text.ts';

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
  if (isEqual(got, expected)) return [];
  const [gotText, expectedText] = [valueText(got), valueText(expected)];
  const isShort = Math.max(gotText.length, expectedText.length) <= WHOLE_LENGTH_MAX;
  if (isShort || kindOf(got) === undefined || kindOf(got) !== kindOf(expected))
    return gotText === expectedText
      ? [{ path, got: canonicalText(got), expected: canonicalText(expected) }]
      : [{ path, got: gotText, expected: expectedText }];
  const [gotParts, expectedParts] = [partsOf(got as object), partsOf(expected as object)];
  return [...new Set([...expectedParts.keys(), ...gotParts.keys()])].flatMap((step) => {
    const partPath = path === '' ? step.replace(/^\./, '') : path + step;
    if (gotParts.has(step) && expectedParts.has(step))
      return differencesOf(gotParts.get(step), expectedParts.get(step), partPath);
    const absent = got instanceof Set ? 'false' : undefined;
    const textIn = (parts: Parts): string | undefined => (parts.has(step) ? valueText(parts.get(step)) : absent);
    return { path: partPath, got: textIn(gotParts), expected: textIn(expectedParts) };
  });
}

function kindOf(value: unknown): string | undefined {
  return typeof value === 'object' && value !== null ? Object.prototype.toString.call(value) : undefined;
}

/** A collection's parts, by the code that reads them. */
type Parts = ReadonlyMap<string, unknown>;

function partsOf(value: object): Parts {
  if (Array.isArray(value))
    return new Map([['.length', value.length], ...Array.from(value, (item, i): [string, unknown] => [`[${i}]`, item])]);
  if (value instanceof Set) return new Map([...value].map((item) => [`.has(${valueText(item)})`, true]));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [`.get(${valueText(key)})`, item]));
  return new Map(
    Object.entries(value).map(([key, item]) => [
      /^[a-z_$]/i.test(keyText(key)) ? `.${keyText(key)}` : `[${keyText(key)}]`,
      item,
    ]),
  );
}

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
