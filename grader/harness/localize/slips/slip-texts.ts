import type { PitfallKind, Slip, SlipKind } from './slip.ts';

interface SlipTexts {
  /** `title` and `rule` refer to no line, for the list of a learner's past mistakes. */
  readonly title: string;
  readonly rule: string;
  /** Returns the name of one occurrence, and its three hints. */
  readonly describe: (slip: Slip) => readonly [name: string, question: string, place: string, change: string];
}

interface PitfallTexts extends SlipTexts {
  /** Stands beside a line on which the pitfall took effect, whether or not it explains the failure. */
  readonly remark: string;
}

/** Everything that the grader says about each kind of slip. */
export const SLIP_TEXTS: { readonly [Kind in SlipKind]: Kind extends PitfallKind ? PitfallTexts : SlipTexts } = {
  'change-after-persist': {
    title: 'a durable field changes after its write has begun',
    rule: 'A write saves the state as it is when ctx.persist() is called.',
    describe: ({ line, otherLine, field }) => [
      `line ${line} changes ${field} after ctx.persist() has begun the write`,
      `A write saves the state as it is when ctx.persist() is called. Which value of ${field} does the server find on its disk after a crash?`,
      `Line ${otherLine} begins the write, and line ${line} changes ${field} afterwards. So that change is not in the write, and the handler begins no later one.`,
      `Make every change to the durable fields first, and then call ctx.persist(): it must run after line ${line}.`,
    ],
  },
  'default-sort': {
    title: 'numbers are sorted as text',
    rule: 'Without a comparator, sort() compares text, so 10 comes before 9.',
    remark: 'without a comparator, numbers are sorted as text',
    describe: ({ line, code, value }) => [
      `line ${line} sorts numbers as text`,
      'Your result depends on the order of some numbers. Is that order still right when they have different numbers of digits?',
      `Line ${line} calls ${code}() without a comparator, and gets ${value}. By default, JavaScript compares the items as text, so 10 comes before 9.`,
      `Pass a comparator on line ${line}: ${code}((a, b) => a - b). An object’s keys are strings, so convert those with Number first.`,
    ],
  },
  'fall-through': {
    title: 'a switch falls through',
    rule: 'A case continues into the next one unless it ends with break or return.',
    describe: ({ line, otherLine }) => [
      `the switch falls through from line ${line} into the next case`,
      'A switch chooses where to start. How many of its cases should run for this input, and how many did?',
      `The case that ran line ${line} doesn’t leave the switch. So the case on line ${otherLine} runs too.`,
      `End the case with break or return, before line ${otherLine}.`,
    ],
  },
  'removal-in-loop': {
    title: 'an item is removed during a loop',
    rule: 'Removing an item moves the later ones down, so the loop skips the next.',
    describe: ({ line, code }) => [
      `line ${line} removes an item during a loop, which skips the next`,
      `Your loop must look at every item of ${code}. Which of them does it reach in this run?`,
      `Line ${line} removes an item from ${code} while the loop runs over it. The later items move down, but the loop moves on, so it skips one.`,
      `Leave ${code} unchanged during the loop. Afterwards, use filter to keep the items that remain.`,
    ],
  },
  'postfix-value': {
    title: 'the value from before x++ is used',
    rule: 'x++ gives the old value, and ++x the new one.',
    describe: ({ line, code = '', value }) => [
      `line ${line} uses the value from before ${code}`,
      'A counter changes in this run, and its value is used at once. Do you need the value from before the change, or after it?',
      `On line ${line}, ${code} changes the counter, but gives its old value, ${value}.`,
      `Change the counter in a statement of its own, before line ${line}, and then use its new value.`,
    ],
  },
  'ordered-undefined': {
    title: 'undefined is compared with a number',
    rule: 'With undefined, each of <, <=, > and >= gives false.',
    describe: ({ line, code }) => [
      `line ${line} compares with undefined, which is always false`,
      'One of the values that your code compares is absent in this run. What does the step require in that case?',
      `On line ${line}, ${code} is undefined. With undefined, each of <, <=, > and >= gives false.`,
      `Handle the absent value on line ${line}: test ${code} === undefined first, or give it a default with ??. If it should never be absent, find out why it is.`,
    ],
  },
  'falsy-value': {
    title: 'a valid value is treated as missing',
    rule: 'In a condition, 0, "" and false count as undefined does.',
    describe: ({ line, code, value }) => [
      `line ${line} treats ${value} as a missing value`,
      `This run has the value ${value}, which is as valid as any other. Does your code tell it from no value at all?`,
      `On line ${line}, ${code} is ${value}. A condition, !, && and || treat that as they treat undefined and null.`,
      `On line ${line}, test for the missing value itself: compare with undefined or null, whichever means “none” there. For a default, ?? replaces only those two.`,
    ],
  },
  'return-in-loop': {
    title: 'a return skips the rest of a loop',
    rule: 'A return leaves the whole function. Use continue to skip one item.',
    describe: ({ line }) => [
      `the return on line ${line} also skips the rest of the loop`,
      'Your loop meets an item that it has no more to do for. What must still happen to the items after that one?',
      `Line ${line} returns from the whole function, so the loop never reaches its remaining items.`,
      `To skip only the current item, write continue in place of return on line ${line}.`,
    ],
  },
  'replicated-time': {
    title: 'the replicated state depends on a clock',
    rule: 'Each server applies an entry at another time, so the result may depend only on the log.',
    describe: ({ line, otherLine }) => [
      `the replicated state depends on ctx.now() on line ${line}`,
      'Every server must reach the same state from the same log. What does your code use that differs between servers?',
      `Line ${line} reads this server’s clock, and the change of the state machine on line ${otherLine} depends on it. Other servers run that line at other times.`,
      'Change the state machine only by what the log’s entries say. If the time matters, let the leader read its clock and put the outcome in an entry.',
    ],
  },
  'stale-read': {
    title: 'a value from before an await is used',
    rule: 'Other events change the state while a handler waits.',
    describe: ({ line, code, field, value, otherLine, waitLine }) => [
      `line ${line} uses a value of ${field} from before an await`,
      `Other handlers run while yours waits. Which value of ${field} does your code act on after the wait?`,
      `Line ${otherLine} copies ${field} into ${code}. While line ${waitLine} waits, the state changes: ${value}. Line ${line} still uses the copy.`,
      `On line ${line}, read ${field} from the state again, in place of ${code}.`,
    ],
  },
  'lost-update': {
    title: 'a change made during an await is overwritten',
    rule: 'Read and write a field without an await in between.',
    describe: ({ line, code, field, value, otherLine, waitLine }) => [
      `line ${line} overwrites a change of ${field} made during an await`,
      `Other handlers run while yours waits. What becomes of a change that one of them makes to ${field}?`,
      `Line ${otherLine} computes ${code} from ${field}. While line ${waitLine} waits, the state changes: ${value}. Line ${line} then overwrites that with ${code}.`,
      `After the await, look at ${field} again before line ${line} assigns it. Compute the new value from the current one, or stop if the change has made your work obsolete.`,
    ],
  },
  'return-in-for-each': {
    title: 'a return leaves only a forEach callback',
    rule: 'forEach ignores what its callback returns.',
    remark: 'this returns only from the callback, and forEach discards the result',
    describe: ({ line }) => [
      `the return on line ${line} leaves only the forEach callback`,
      'Your code finds a result inside a loop. Who receives it?',
      `Line ${line} returns from the callback. forEach discards that result, and goes on with the next item.`,
      'Use a for…of loop, in which return leaves your function.',
    ],
  },
  'uncalled-function': {
    title: 'a function is named but not called',
    rule: 'Only parentheses call a function.',
    remark: 'this is a function, and without () it is not called',
    describe: ({ line, code }) => [
      `line ${line} names ${code}, but doesn’t call it`,
      'Does each statement of your handler have the effect that the step requires?',
      `On line ${line}, ${code} is a function. Without parentheses, it is not called.`,
      `Call it on line ${line}: write ${code}(), with any arguments that it needs.`,
    ],
  },
  'promise-as-condition': {
    title: 'a promise is used as a condition',
    rule: 'A promise counts as true. Await it to get its result.',
    remark: 'a promise counts as true, whatever its result',
    describe: ({ line }) => [
      `line ${line} tests a promise, which always counts as true`,
      'One of your conditions depends on an async call. Can that condition ever be false?',
      `The condition on line ${line} is a promise, not its result. A promise counts as true.`,
      `Await the call on line ${line}, or make the called function synchronous.`,
    ],
  },
  'brackets-on-collection': {
    title: 'brackets are used on a Map or Set',
    rule: 'Reach their entries with get, set, add and has.',
    remark: 'brackets use a property of the Map or Set, which is not one of its entries',
    describe: ({ line }) => [
      `line ${line} uses brackets on a Map or Set`,
      'Your code relies on a Map or Set. Which entries does it have in this run, and which does your code find?',
      `The brackets on line ${line} reach a property of the Map or Set, which is not one of its entries.`,
      `On line ${line}, use its methods: get and set for a Map, has and add for a Set.`,
    ],
  },
  'object-as-key': {
    title: 'an object is used as a key',
    rule: 'An object’s keys are text, and every object gives the same text.',
    remark: 'an object as a key becomes the text "[object Object]"',
    describe: ({ line }) => [
      `line ${line} uses an object as a key`,
      'Your code must keep different things apart. Does each of them get its own key?',
      `The key on line ${line} is an object. Every such key becomes the same text, "[object Object]".`,
      `On line ${line}, build the key from the fields that identify the object.`,
    ],
  },
  'object-as-text': {
    title: 'an object is turned into text',
    rule: 'An object becomes "[object Object]", whatever its fields are.',
    remark: 'every object becomes the same text, "[object Object]"',
    describe: ({ line }) => [
      `line ${line} turns an object into "[object Object]"`,
      'Your code turns a value into text. Do different values get different texts?',
      `Line ${line} converts an object to text. That gives "[object Object]", whatever its fields are.`,
      `On line ${line}, build the text from the object’s fields.`,
    ],
  },
  'equal-objects': {
    title: 'objects are compared by identity',
    rule: '=== is false for two separate objects with equal contents.',
    remark: 'equal contents, but two different arrays or objects',
    describe: ({ line, code }) => [
      `line ${line} compares objects by identity, not by contents`,
      'Two values in this run have equal contents. Does your code treat them as equal?',
      `On line ${line}, ${code} gets two separate objects or arrays with equal contents. It only asks whether they are the very same one.`,
      `On line ${line}, compare the contents: use isEqual from #harness, or compare the fields that matter.`,
    ],
  },
  'equal-item': {
    title: 'a search misses an item with equal contents',
    rule: 'includes, indexOf and has look for the very same object.',
    remark: 'an equal item is there, but this looks for the very same object',
    describe: ({ line, code }) => [
      `${code} on line ${line} misses an item with equal contents`,
      'A collection already has an item with the same contents. Does your code find it?',
      `On line ${line}, ${code} looks for the very same object. The collection has an equal one, which doesn’t count.`,
      'Identify the items by a string or a number, or search with isEqual from #harness.',
    ],
  },
  'ordered-objects': {
    title: 'objects are compared with < or >',
    rule: 'These operators turn an object into text first.',
    remark: 'this turns an object or array into text before it compares',
    describe: ({ line, code }) => [
      `line ${line} uses ${code} on an object or array`,
      'Your code asks which of two values is greater. What kind of values are they?',
      `On line ${line}, ${code} gets an object or array, and turns it into text before it compares.`,
      `On line ${line}, compare the numbers inside the values. If your task has a function that compares them, use that.`,
    ],
  },
  'ordered-strings': {
    title: 'numbers are compared as text',
    rule: 'Strings are compared by character, so "10" is less than "9".',
    remark: 'these are strings, so they are compared character by character',
    describe: ({ line, code }) => [
      `line ${line} compares numbers as text`,
      'Your code asks which of two numbers is greater. Is its answer right when they have different numbers of digits?',
      `On line ${line}, both sides of ${code} are strings. They are compared character by character, so "10" is less than "9".`,
      `Convert both with Number before line ${line} compares them. An object’s keys are always strings.`,
    ],
  },
  'not-a-number': {
    title: 'a calculation gives NaN',
    rule: 'NaN is neither less than, equal to nor greater than any number.',
    remark: 'the result is NaN, which is neither less than, equal to nor greater than any number',
    describe: ({ line }) => [
      `line ${line} computes NaN`,
      'Your code computes a number in this run. Does each value that it starts from exist, and is it a number?',
      `A calculation on line ${line} gives NaN, which is neither less than, equal to nor greater than any number.`,
      `Check each operand on line ${line}. Initialize one that is undefined, or give it a default with ??.`,
    ],
  },
};

/** A stored kind may come from another version, and a stored mistake's id from the catalogue. */
export function isSlipKind(name: string): name is SlipKind {
  return Object.hasOwn(SLIP_TEXTS, name);
}
