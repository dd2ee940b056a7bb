/** The pitfalls of JavaScript that one statement's values show, each with the remark that stands beside such a line. */
export const PITFALL_REMARKS = {
  'default-sort': 'without a comparator, numbers are sorted as text',
  'return-in-for-each': 'this returns only from the callback, and forEach discards the result',
  'uncalled-function': 'this is a function, and without () it is not called',
  'promise-as-condition': 'a promise counts as true, whatever its result',
  'brackets-on-collection': 'brackets use a property of the Map or Set, which is not one of its entries',
  'object-as-key': 'an object as a key becomes the text "[object Object]"',
  'object-as-text': 'every object becomes the same text, "[object Object]"',
  'equal-objects': 'equal contents, but two different arrays or objects',
  'equal-item': 'an equal item is there, but this looks for the very same object',
  'ordered-objects': 'this turns an object or array into text before it compares',
  'ordered-strings': 'these are strings, so they are compared character by character',
  'not-a-number': 'the result is NaN, which is neither less than, equal to nor greater than any number',
} as const;

export type PitfallKind = keyof typeof PITFALL_REMARKS;

export function isPitfallKind(value: unknown): value is PitfallKind {
  return typeof value === 'string' && Object.hasOwn(PITFALL_REMARKS, value);
}
