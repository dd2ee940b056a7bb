import { widthOf, wrapAfter } from './wrap.ts';

/** The places after which a line of code reads best when it is broken, the best first. */
const BREAKS = [
  /^(?:\} )?(?:else )?(?:if|for|while) \(.*?\) (?=[a-z]\w*[ .(;[])/g,
  / (?:\|\||&&|\?\?) /g,
  / (?:=>|\?|:|=) /g,
  /, /g,
];
/** A break must leave at least this share of the first line filled. */
const FILLED_MIN = 0.4;

/** Breaks a line of code that doesn't fit at an operator or after a header, where a programmer would. */
export function wrapCode(prefix: string, code: string, width: number, continuation: string): readonly string[] {
  const room = width - widthOf(prefix);
  if (widthOf(code) <= room) return [prefix + code];
  const ends = BREAKS.map((pattern) =>
    [...code.matchAll(pattern)]
      .map(({ index, 0: match }) => index + match.length)
      .findLast((end) => end >= room * FILLED_MIN && widthOf(code.slice(0, end).trimEnd()) <= room),
  ).filter((end) => end !== undefined);
  const end = ends.find((one) => widthOf(continuation + code.slice(one)) <= width) ?? ends[0];
  if (end === undefined) return wrapAfter(prefix, code, width, continuation);
  return [prefix + code.slice(0, end).trimEnd(), ...wrapCode(continuation, code.slice(end), width, continuation)];
}
