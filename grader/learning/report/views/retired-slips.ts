/** The texts of slips that no grading names, but that a learner's stored list of past mistakes may have. */
export const RETIRED_SLIPS: Readonly<Record<string, { readonly title: string; readonly rule: string }>> = {
  'change-after-persist': {
    title: 'a durable field changes after its write has begun',
    rule: 'A write saves the state as it is when ctx.persist() is called.',
  },
  'lost-update': {
    title: 'a change made during an await is overwritten',
    rule: 'Read and write a field without an await in between.',
  },
  'return-in-for-each': {
    title: 'a return leaves only a forEach callback',
    rule: 'forEach ignores what its callback returns.',
  },
  'uncalled-function': {
    title: 'a function is named but not called',
    rule: 'Only parentheses call a function.',
  },
  'promise-as-condition': {
    title: 'a promise is used as a condition',
    rule: 'A promise counts as true. Await it to get its result.',
  },
  'brackets-on-collection': {
    title: 'brackets are used on a Map or Set',
    rule: 'Reach their entries with get, set, add and has.',
  },
  'object-as-key': {
    title: 'an object is used as a key',
    rule: "An object's keys are text, and every object gives the same text.",
  },
  'object-as-text': {
    title: 'an object is turned into text',
    rule: 'An object becomes "[object Object]", whatever its fields are.',
  },
  'equal-item': {
    title: 'a search misses an item with equal contents',
    rule: 'includes, indexOf and has look for the very same object.',
  },
  'ordered-objects': {
    title: 'objects are compared with < or >',
    rule: 'These operators turn an object into text first.',
  },
  'ordered-strings': {
    title: 'numbers are compared as text',
    rule: 'Strings are compared by character, so "10" is less than "9".',
  },
  'not-a-number': {
    title: 'a calculation gives NaN',
    rule: 'NaN is neither less than, equal to nor greater than any number.',
  },
};
