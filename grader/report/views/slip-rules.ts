import type { SlipKind } from '../../harness/localize/slips/slip.ts';

/** Describes each slip without reference to a line, for the list of a learner's past mistakes. */
export const SLIP_RULES: Readonly<Record<SlipKind, readonly [title: string, rule: string]>> = {
  'change-after-persist': [
    'a durable field changes after its write has begun',
    'A write saves the state as it is when ctx.persist() is called.',
  ],
  'default-sort': ['numbers are sorted as text', 'Without a comparator, sort() compares text, so 10 comes before 9.'],
  'fall-through': ['a switch falls through', 'A case continues into the next one unless it ends with break or return.'],
  'removal-in-loop': [
    'an item is removed during a loop',
    'Removing an item moves the later ones down, so the loop skips the next.',
  ],
  'postfix-value': ['the value from before x++ is used', 'x++ gives the old value, and ++x the new one.'],
  'ordered-undefined': ['undefined is compared with a number', 'With undefined, each of <, <=, > and >= gives false.'],
  'falsy-value': ['a valid value is treated as missing', 'In a condition, 0, "" and false count as undefined does.'],
  'return-in-loop': [
    'a return skips the rest of a loop',
    'A return leaves the whole function. Use continue to skip one item.',
  ],
  'replicated-time': [
    'the replicated state depends on a clock',
    'Each server applies an entry at another time, so the result may depend only on the log.',
  ],
  'stale-read': ['a value from before an await is used', 'Other events change the state while a handler waits.'],
  'lost-update': [
    'a change made during an await is overwritten',
    'Read and write a field without an await in between.',
  ],
  'return-in-for-each': ['a return leaves only a forEach callback', 'forEach ignores what its callback returns.'],
  'uncalled-function': ['a function is named but not called', 'Only parentheses call a function.'],
  'promise-as-condition': ['a promise is used as a condition', 'A promise counts as true. Await it to get its result.'],
  'brackets-on-collection': ['brackets are used on a Map or Set', 'Reach their entries with get, set, add and has.'],
  'object-as-key': ['an object is used as a key', 'An object’s keys are text, and every object gives the same text.'],
  'object-as-text': ['an object is turned into text', 'An object becomes "[object Object]", whatever its fields are.'],
  'equal-objects': ['objects are compared by identity', '=== is false for two separate objects with equal contents.'],
  'equal-item': [
    'a search misses an item with equal contents',
    'includes, indexOf and has look for the very same object.',
  ],
  'ordered-objects': ['objects are compared with < or >', 'These operators turn an object into text first.'],
  'ordered-strings': ['numbers are compared as text', 'Strings are compared by character, so "10" is less than "9".'],
  'not-a-number': ['a calculation gives NaN', 'NaN is neither less than, equal to nor greater than any number.'],
};
