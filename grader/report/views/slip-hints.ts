import type { Slip, SlipKind } from '../../harness/localize/slips/slip.ts';
import { explainingSlipOf, hasTypeErrorAsCause } from '../../results/likely-mistake.ts';
import type { Diagnosis, TaskResult } from '../../results/model.ts';

/** A slip's name, and its hints: a question, the place, and what to change. */
type SlipTexts = readonly [name: string, question: string, place: string, change: string];

/** A diagnosis, or a slip, which has no id in the catalogue. */
export type NamedMistake = Omit<Diagnosis, 'mistake'> & { readonly mistake?: string };

const TEXTS: Readonly<Record<SlipKind, (slip: Slip) => SlipTexts>> = {
  'change-after-persist': ({ line, otherLine, field }) => [
    `line ${line} changes ${field} after ctx.persist() has begun the write`,
    `A write saves the state as it is when ctx.persist() is called. Which value of ${field} does the server find on its disk after a crash?`,
    `Line ${otherLine} begins the write, and line ${line} changes ${field} afterwards. So that change is not in the write, and the handler begins no later one.`,
    `Make every change to the durable fields first, and then call ctx.persist(): it must run after line ${line}.`,
  ],
  'default-sort': ({ line, code, value }) => [
    `line ${line} sorts numbers as text`,
    'Your result depends on the order of some numbers. Is that order still right when they have different numbers of digits?',
    `Line ${line} calls ${code}() without a comparator, and gets ${value}. By default, JavaScript compares the items as text, so 10 comes before 9.`,
    `Pass a comparator on line ${line}: ${code}((a, b) => a - b). An object’s keys are strings, so convert those with Number first.`,
  ],
  'fall-through': ({ line, otherLine }) => [
    `the switch falls through from line ${line} into the next case`,
    'A switch chooses where to start. How many of its cases should run for this input, and how many did?',
    `The case that ran line ${line} doesn’t leave the switch. So the case on line ${otherLine} runs too.`,
    `End the case with break or return, before line ${otherLine}.`,
  ],
  'removal-in-loop': ({ line, code }) => [
    `line ${line} removes an item during a loop, which skips the next`,
    `Your loop must look at every item of ${code}. Which of them does it reach in this run?`,
    `Line ${line} removes an item from ${code} while the loop runs over it. The later items move down, but the loop moves on, so it skips one.`,
    `Leave ${code} unchanged during the loop. Afterwards, use filter to keep the items that remain.`,
  ],
  'postfix-value': ({ line, code = '', value }) => [
    `line ${line} uses the value from before ${code}`,
    'A counter changes in this run, and its value is used at once. Do you need the value from before the change, or after it?',
    `On line ${line}, ${code} changes the counter, but gives its old value, ${value}.`,
    `Change the counter in a statement of its own, before line ${line}, and then use its new value.`,
  ],
  'ordered-undefined': ({ line, code }) => [
    `line ${line} compares with undefined, which is always false`,
    'One of the values that your code compares is absent in this run. What does the step require in that case?',
    `On line ${line}, ${code} is undefined. With undefined, each of <, <=, > and >= gives false.`,
    `Handle the absent value on line ${line}: test ${code} === undefined first, or give it a default with ??. If it should never be absent, find out why it is.`,
  ],
  'falsy-value': ({ line, code, value }) => [
    `line ${line} treats ${value} as a missing value`,
    `This run has the value ${value}, which is as valid as any other. Does your code tell it from no value at all?`,
    `On line ${line}, ${code} is ${value}. A condition, !, && and || treat that as they treat undefined and null.`,
    `On line ${line}, test for the missing value itself: compare with undefined or null, whichever means “none” there. For a default, ?? replaces only those two.`,
  ],
  'return-in-loop': ({ line }) => [
    `the return on line ${line} also skips the rest of the loop`,
    'Your loop meets an item that it has no more to do for. What must still happen to the items after that one?',
    `Line ${line} returns from the whole function, so the loop never reaches its remaining items.`,
    `To skip only the current item, write continue in place of return on line ${line}.`,
  ],
  'replicated-time': ({ line, otherLine }) => [
    `the replicated state depends on ctx.now() on line ${line}`,
    'Every server must reach the same state from the same log. What does your code use that differs between servers?',
    `Line ${line} reads this server’s clock, and the change of the state machine on line ${otherLine} depends on it. Other servers run that line at other times.`,
    'Change the state machine only by what the log’s entries say. If the time matters, let the leader read its clock and put the outcome in an entry.',
  ],
  'stale-read': ({ line, code, field, value, otherLine, waitLine }) => [
    `line ${line} uses a value of ${field} from before an await`,
    `Other handlers run while yours waits. Which value of ${field} does your code act on after the wait?`,
    `Line ${otherLine} copies ${field} into ${code}. While line ${waitLine} waits, the state changes: ${value}. Line ${line} still uses the copy.`,
    `On line ${line}, read ${field} from the state again, in place of ${code}.`,
  ],
  'lost-update': ({ line, code, field, value, otherLine, waitLine }) => [
    `line ${line} overwrites a change of ${field} made during an await`,
    `Other handlers run while yours waits. What becomes of a change that one of them makes to ${field}?`,
    `Line ${otherLine} computes ${code} from ${field}. While line ${waitLine} waits, the state changes: ${value}. Line ${line} then overwrites that with ${code}.`,
    `After the await, look at ${field} again before line ${line} assigns it. Compute the new value from the current one, or stop if the change has made your work obsolete.`,
  ],
  'return-in-for-each': ({ line }) => [
    `the return on line ${line} leaves only the forEach callback`,
    'Your code finds a result inside a loop. Who receives it?',
    `Line ${line} returns from the callback. forEach discards that result, and goes on with the next item.`,
    'Use a for…of loop, in which return leaves your function.',
  ],
  'uncalled-function': ({ line, code }) => [
    `line ${line} names ${code}, but doesn’t call it`,
    'Does each statement of your handler have the effect that the step requires?',
    `On line ${line}, ${code} is a function. Without parentheses, it is not called.`,
    `Call it on line ${line}: write ${code}(), with any arguments that it needs.`,
  ],
  'promise-as-condition': ({ line }) => [
    `line ${line} tests a promise, which always counts as true`,
    'One of your conditions depends on an async call. Can that condition ever be false?',
    `The condition on line ${line} is a promise, not its result. A promise counts as true.`,
    `Await the call on line ${line}, or make the called function synchronous.`,
  ],
  'brackets-on-collection': ({ line }) => [
    `line ${line} uses brackets on a Map or Set`,
    'Your code relies on a Map or Set. Which entries does it have in this run, and which does your code find?',
    `The brackets on line ${line} reach a property of the Map or Set, which is not one of its entries.`,
    `On line ${line}, use its methods: get and set for a Map, has and add for a Set.`,
  ],
  'object-as-key': ({ line }) => [
    `line ${line} uses an object as a key`,
    'Your code must keep different things apart. Does each of them get its own key?',
    `The key on line ${line} is an object. Every such key becomes the same text, "[object Object]".`,
    `On line ${line}, build the key from the fields that identify the object.`,
  ],
  'object-as-text': ({ line }) => [
    `line ${line} turns an object into "[object Object]"`,
    'Your code turns a value into text. Do different values get different texts?',
    `Line ${line} converts an object to text. That gives "[object Object]", whatever its fields are.`,
    `On line ${line}, build the text from the object’s fields.`,
  ],
  'equal-objects': ({ line, code }) => [
    `line ${line} compares objects by identity, not by contents`,
    'Two values in this run have equal contents. Does your code treat them as equal?',
    `On line ${line}, ${code} gets two separate objects or arrays with equal contents. It only asks whether they are the very same one.`,
    `On line ${line}, compare the contents: use isEqual from #harness, or compare the fields that matter.`,
  ],
  'equal-item': ({ line, code }) => [
    `${code} on line ${line} misses an item with equal contents`,
    'A collection already has an item with the same contents. Does your code find it?',
    `On line ${line}, ${code} looks for the very same object. The collection has an equal one, which doesn’t count.`,
    'Identify the items by a string or a number, or search with isEqual from #harness.',
  ],
  'ordered-objects': ({ line, code }) => [
    `line ${line} uses ${code} on an object or array`,
    'Your code asks which of two values is greater. What kind of values are they?',
    `On line ${line}, ${code} gets an object or array, and turns it into text before it compares.`,
    `On line ${line}, compare the numbers inside the values. For ballots, use ctx.compare.`,
  ],
  'ordered-strings': ({ line, code }) => [
    `line ${line} compares numbers as text`,
    'Your code asks which of two numbers is greater. Is its answer right when they have different numbers of digits?',
    `On line ${line}, both sides of ${code} are strings. They are compared character by character, so "10" is less than "9".`,
    `Convert both with Number before line ${line} compares them. An object’s keys are always strings.`,
  ],
  'not-a-number': ({ line }) => [
    `line ${line} computes NaN`,
    'Your code computes a number in this run. Does each value that it starts from exist, and is it a number?',
    `A calculation on line ${line} gives NaN, which is neither less than, equal to nor greater than any number.`,
    `Check each operand on line ${line}. Initialize one that is undefined, or give it a default with ??.`,
  ],
};

/** Returns the slip that explains the counterexample. A type error that causes it, or the lesson's own trap, comes first. */
export function slipOf(result: TaskResult): Slip | undefined {
  const slip = explainingSlipOf(result);
  // A stored result may come from another version.
  return slip && Object.hasOwn(TEXTS, slip.kind) ? slip : undefined;
}

/** Returns the one line that names a slip. */
export function nameOfSlip(slip: Slip): string {
  return TEXTS[slip.kind](slip)[0];
}

/** Returns what a report names as the likely mistakes. A slip, or a type error that is the cause, leaves no other. */
export function namedMistakes(result: TaskResult): readonly NamedMistake[] {
  const slip = result.isPlannedFailure ? undefined : slipOf(result);
  if (slip)
    return [
      {
        title: nameOfSlip(slip),
        signs: [{ kind: 'trace', says: 'this happened in the failure, and led to it', line: slip.line }],
      },
    ];
  return hasTypeErrorAsCause(result) ? [] : (result.diagnoses ?? []);
}

export function hintTextsOf(slip: Slip): readonly [question: string, place: string, change: string] {
  const [, ...hints] = TEXTS[slip.kind](slip);
  return hints;
}
