import type { Slip, SlipKind } from '../../../explain/slips/slip.ts';

interface SlipTexts {
  /** `title` and `rule` refer to no line, for the list of a learner's past mistakes. */
  readonly title: string;
  readonly rule: string;
  /** Returns the name of one occurrence, and its three hints. */
  readonly describe: (slip: Slip) => readonly [name: string, question: string, place: string, change: string];
}

/** Everything that the grader says about each kind of slip. */
export const SLIP_TEXTS: Readonly<Record<SlipKind, SlipTexts>> = {
  'default-sort': {
    title: 'numbers are sorted as text',
    rule: 'Without a comparator, sort() compares text, so 10 comes before 9.',
    describe: ({ line, code, value }) => [
      `line ${line} sorts numbers as text`,
      'Your result depends on the order of some numbers. Is that order still right when they have different numbers of digits?',
      `Line ${line} calls ${code}() without a comparator, and gets ${value}. By default, JavaScript compares the items as text, so 10 comes before 9.`,
      `Pass a comparator on line ${line}: ${code}((a, b) => a - b). An object's keys are strings, so convert those with Number first.`,
    ],
  },
  'fall-through': {
    title: 'a switch falls through',
    rule: 'A case continues into the next one unless it ends with break or return.',
    describe: ({ line, otherLine }) => [
      `the switch falls through from line ${line} into the next case`,
      'A switch chooses where to start. How many of its cases should run for this input, and how many did?',
      `The case that ran line ${line} doesn't leave the switch. So the case on line ${otherLine} runs too.`,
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
    rule: 'A condition treats 0, "" and false just like undefined.',
    describe: ({ line, code, value }) => [
      `line ${line} treats ${value} as a missing value`,
      `This run has the value ${value}, which is as valid as any other. Can your code distinguish it from a missing value?`,
      `On line ${line}, ${code} is ${value}. Conditions and the operators !, && and || treat that like undefined or null.`,
      `On line ${line}, test for the missing value itself: compare with undefined or null, whichever means “none” there. For a default, ?? replaces only those two.`,
    ],
  },
  'return-in-loop': {
    title: 'a return skips the rest of a loop',
    rule: 'A return leaves the whole function. Use continue to skip one item.',
    describe: ({ line }) => [
      `the return on line ${line} also skips the rest of the loop`,
      'Your loop reaches an item that needs no more work. What must still happen to the items after that one?',
      `Line ${line} returns from the whole function, so the loop never reaches its remaining items.`,
      `To skip only the current item, write continue in place of return on line ${line}.`,
    ],
  },
  'replicated-time': {
    title: 'the replicated state depends on a clock',
    rule: 'Each server applies an entry at a different time, so the result may depend only on the log.',
    describe: ({ line, otherLine }) => [
      `the replicated state depends on ctx.now() on line ${line}`,
      'Every server must reach the same state from the same log. What does your code use that differs between servers?',
      `Line ${line} reads this server's clock, and the change of the state machine on line ${otherLine} depends on it. Other servers run that line at other times.`,
      "Change the state machine only by what the log's entries say. If the time matters, let the leader read its clock and put the outcome in an entry.",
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
  'equal-objects': {
    title: 'objects are compared by identity',
    rule: '=== is false for two separate objects with equal contents.',
    describe: ({ line, code }) => [
      `line ${line} compares objects by identity, not by contents`,
      'Two values in this run have equal contents. Does your code treat them as equal?',
      `On line ${line}, ${code} gets two separate objects or arrays with equal contents. It only checks whether they are the same object.`,
      `On line ${line}, compare the contents: use isEqual from #harness, or compare the fields that matter.`,
    ],
  },
};
