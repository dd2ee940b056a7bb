import { isEqual, isObject, isRecord } from '../../harness/kernel/plain.ts';
import { FUNCTION, Opaque, PROMISE, type Copy } from '../../harness/protocol/safe-copy.ts';
import type { Expression, Statement } from './statements.ts';

/*
 * The catalogue of the errors of programming that any task can have, and that a recorded run shows. Results and a
 * learner's list of past mistakes store their ids. The errors that the source alone shows need the compiler, and are in
 * `grading/diagnosis/syntax`.
 */

export interface JavaScriptError {
  /** `title` and `rule` refer to no line, for the list of a learner's past mistakes. */
  readonly title: string;
  readonly rule: string;
  /** Set if the values of one statement show the error. A listing has the remark beside such a line. */
  readonly pitfall?: {
    readonly remark: string;
    readonly inStatement?: (seen: SeenStatement) => boolean;
    readonly inExpression?: (seen: SeenExpression) => boolean;
  };
  /**
   * Set if a trial can correct the error. A report names it if the failure then vanishes. The suspects are the
   * expressions with its pitfall. Without one, it takes several statements to see, and `slips/find-slip.ts` needs a search.
   */
  readonly slip?: {
    /** Returns what replaces the suspected expression's value. */
    readonly correct: (value: unknown, inputs: CorrectionInputs) => unknown;
    /** Returns the name of one occurrence, and its three hints. */
    readonly describe: (slip: Occurrence) => readonly [name: string, question: string, place: string, change: string];
  };
}

/** One execution of a statement. `subject` is its expression, without any `await` or `void`. */
export interface SeenStatement extends Pick<Statement, 'kind' | 'isInForEach'> {
  readonly subject: SeenExpression;
  readonly result: unknown;
}

/** One evaluation of an expression. What was not evaluated has no copy. */
export interface SeenExpression extends Pick<Expression, 'kind'> {
  readonly operator: string;
  readonly own: Copy | undefined;
  readonly operands: readonly (Copy | undefined)[];
}

interface CorrectionInputs {
  readonly operator: string | undefined;
  readonly operands: readonly unknown[];
  /** The current value of the field that the slip is about. */
  readonly stateValue: unknown;
}

/** Where an error happened. Code and values are text for display. */
export interface Occurrence {
  readonly line: number;
  /** The expression, variable, operator or method that it is about. */
  readonly code?: string | undefined;
  /** What that evaluated to. For a read before an `await`, the change that it missed. */
  readonly value?: string | undefined;
  /** The field of the state that it is about. */
  readonly field?: string | undefined;
  /** The line that goes with it: the loop, the next `case`, the read or the replicated change. */
  readonly otherLine?: number | undefined;
  readonly waitLine?: number | undefined;
}

export const JAVASCRIPT_ERRORS = {
  'default-sort': {
    title: 'numbers are sorted as text',
    rule: 'Without a comparator, sort() compares text, so 10 comes before 9.',
    pitfall: {
      remark: 'without a comparator, numbers are sorted as text',
      inExpression: ({ kind, operator, own, operands }) =>
        kind === 'call' && /^(sort|toSorted)$/.test(operator) && operands.length === 1 && isMisordered(own?.value),
    },
    slip: {
      correct: (value) => (Array.isArray(value) ? value.sort((a, b) => Number(a) - Number(b)) : value),
      describe: ({ line, code, value }) => [
        `line ${line} sorts numbers as text`,
        'Your result depends on the order of some numbers. Is that order still right when they have different numbers of digits?',
        `Line ${line} calls ${code}() without a comparator, and gets ${value}. By default, JavaScript compares the items as text, so 10 comes before 9.`,
        `Pass a comparator on line ${line}: ${code}((a, b) => a - b). An object's keys are strings, so convert those with Number first.`,
      ],
    },
  },
  'equal-objects': {
    title: 'objects are compared by identity',
    rule: '=== is false for two separate objects with equal contents.',
    pitfall: {
      remark: 'equal contents, but two different arrays or objects',
      inExpression: ({ kind, operator, own, operands: [left, right] }) => {
        const saysDifferent =
          kind === 'comparison' && /^[!=]=/.test(operator) && own?.value === operator.startsWith('!');
        return saysDifferent && isWholeObject(left) && isEqual(left.value, right?.value);
      },
    },
    slip: {
      correct: (value, { operands: [a, b] }) => (isObject(a) && a !== b && isEqual(a, b) ? !value : value),
      describe: ({ line, code }) => [
        `line ${line} compares objects by identity, not by contents`,
        'Two values in this run have equal contents. Does your code treat them as equal?',
        `On line ${line}, ${code} gets two separate objects or arrays with equal contents. It only checks whether they are the same object.`,
        `On line ${line}, compare the contents: use isEqual from #harness, or compare the fields that matter.`,
      ],
    },
  },
  'fall-through': {
    title: 'a switch falls through',
    rule: 'A case continues into the next one unless it ends with break or return.',
    slip: {
      correct: takeDetour,
      describe: ({ line, otherLine }) => [
        `the switch falls through from line ${line} into the next case`,
        'A switch chooses where to start. How many of its cases should run for this input, and how many did?',
        `The case that ran line ${line} doesn't leave the switch. So the case on line ${otherLine} runs too.`,
        `End the case with break or return, before line ${otherLine}.`,
      ],
    },
  },
  'removal-in-loop': {
    title: 'an item is removed during a loop',
    rule: 'Removing an item moves the later ones down, so the loop skips the next.',
    slip: {
      // The slot is the loop's collection, or else the detour of a loop with a counter, which is false.
      correct: (value) => (Array.isArray(value) ? copyForIteration(value) : value === false || value),
      describe: ({ line, code }) => [
        `line ${line} removes an item during a loop, which skips the next`,
        `Your loop must look at every item of ${code}. Which of them does it reach in this run?`,
        `Line ${line} removes an item from ${code} while the loop runs over it. The later items move down, but the loop moves on, so it skips one.`,
        `Leave ${code} unchanged during the loop. Afterwards, use filter to keep the items that remain.`,
      ],
    },
  },
  'postfix-value': {
    title: 'the value from before x++ is used',
    rule: 'x++ gives the old value, and ++x the new one.',
    slip: {
      correct: (value, { operator }) => Number(value) + (operator === '++' ? 1 : -1),
      describe: ({ line, code = '', value }) => [
        `line ${line} uses the value from before ${code}`,
        'A counter changes in this run, and its value is used at once. Do you need the value from before the change, or after it?',
        `On line ${line}, ${code} changes the counter, but gives its old value, ${value}.`,
        `Change the counter in a statement of its own, before line ${line}, and then use its new value.`,
      ],
    },
  },
  'ordered-undefined': {
    title: 'undefined is compared with a number',
    rule: 'With undefined, each of <, <=, > and >= gives false.',
    slip: {
      correct: (value, { operands }) => operands.includes(undefined) || value,
      describe: ({ line, code }) => [
        `line ${line} compares with undefined, which is always false`,
        'One of the values that your code compares is absent in this run. What does the step require in that case?',
        `On line ${line}, ${code} is undefined. With undefined, each of <, <=, > and >= gives false.`,
        `Handle the absent value on line ${line}: test ${code} === undefined first, or give it a default with ??. If it should never be absent, find out why it is.`,
      ],
    },
  },
  'falsy-value': {
    title: 'a valid value is treated as missing',
    rule: 'A condition treats 0, "" and false just like undefined.',
    slip: {
      correct: (value, { operator, operands: [first] }) =>
        operator === '||' ? (first ?? value) : value === 0 || value === '' || value,
      describe: ({ line, code, value }) => [
        `line ${line} treats ${value} as a missing value`,
        `This run has the value ${value}, which is as valid as any other. Can your code distinguish it from a missing value?`,
        `On line ${line}, ${code} is ${value}. Conditions and the operators !, && and || treat that like undefined or null.`,
        `On line ${line}, test for the missing value itself: compare with undefined or null, whichever means “none” there. For a default, ?? replaces only those two.`,
      ],
    },
  },
  'return-in-loop': {
    title: 'a return skips the rest of a loop',
    rule: 'A return leaves the whole function. Use continue to skip one item.',
    slip: {
      correct: takeDetour,
      describe: ({ line }) => [
        `the return on line ${line} also skips the rest of the loop`,
        'Your loop reaches an item that needs no more work. What must still happen to the items after that one?',
        `Line ${line} returns from the whole function, so the loop never reaches its remaining items.`,
        `To skip only the current item, write continue in place of return on line ${line}.`,
      ],
    },
  },
  'replicated-time': {
    title: 'the replicated state depends on a clock',
    rule: 'Each server applies an entry at a different time, so the result may depend only on the log.',
    slip: {
      correct: () => 0,
      describe: ({ line, otherLine }) => [
        `the replicated state depends on ctx.now() on line ${line}`,
        'Every server must reach the same state from the same log. What does your code use that differs between servers?',
        `Line ${line} reads this server's clock, and the change of the state machine on line ${otherLine} depends on it. Other servers run that line at other times.`,
        "Change the state machine only by what the log's entries say. If the time matters, let the leader read its clock and put the outcome in an entry.",
      ],
    },
  },
  'stale-read': {
    title: 'a value from before an await is used',
    rule: 'Other events change the state while a handler waits.',
    slip: {
      correct: (_value, { stateValue }) => stateValue,
      describe: ({ line, code, field, value, otherLine, waitLine }) => [
        `line ${line} uses a value of ${field} from before an await`,
        `Other handlers run while yours waits. Which value of ${field} does your code act on after the wait?`,
        `Line ${otherLine} copies ${field} into ${code}. While line ${waitLine} waits, the state changes: ${value}. Line ${line} still uses the copy.`,
        `On line ${line}, read ${field} from the state again, in place of ${code}.`,
      ],
    },
  },
  'return-in-for-each': {
    title: 'a return leaves only a forEach callback',
    rule: 'forEach ignores what its callback returns.',
    pitfall: {
      remark: 'this returns only from the callback, and forEach discards the result',
      inStatement: ({ kind, isInForEach, result }) => isInForEach === true && kind === 'return' && result !== undefined,
    },
  },
  'uncalled-function': {
    title: 'a function is named but not called',
    rule: 'Only parentheses call a function.',
    pitfall: {
      remark: 'this is a function, and without () it is not called',
      inStatement: ({ kind, subject }) =>
        kind === 'action' && subject.kind === 'name' && subject.own?.value === FUNCTION,
    },
  },
  'promise-as-condition': {
    title: 'a promise is used as a condition',
    rule: 'A promise counts as true. Await it to get its result.',
    pitfall: {
      remark: 'a promise counts as true, whatever its result',
      inStatement: ({ kind, result }) => kind === 'condition' && result === PROMISE,
    },
  },
  'brackets-on-collection': {
    title: 'brackets are used on a Map or Set',
    rule: 'Reach their entries with get, set, add and has.',
    pitfall: {
      remark: 'brackets use a property of the Map or Set, which is not one of its entries',
      inExpression: ({ kind, operands: [owner, key] }) => {
        if (kind !== 'lookup' || !key || !isCollection(owner?.value)) return false;
        const isMember = key.value instanceof Opaque || (typeof key.value === 'string' && key.value in owner.value);
        return !isMember;
      },
    },
  },
  'object-as-key': {
    title: 'an object is used as a key',
    rule: "An object's keys are text, and every object gives the same text.",
    pitfall: {
      remark: 'an object as a key becomes the text "[object Object]"',
      inExpression: ({ kind, operands: [owner, key] }) =>
        kind === 'lookup' && !isCollection(owner?.value) && isPlainRecord(key?.value),
    },
  },
  'object-as-text': {
    title: 'an object is turned into text',
    rule: 'An object becomes "[object Object]", whatever its fields are.',
    pitfall: {
      remark: 'every object becomes the same text, "[object Object]"',
      inExpression: (seen) => arisesIn(seen, (value) => typeof value === 'string' && value.includes('[object Object]')),
    },
  },
  'equal-item': {
    title: 'a search misses an item with equal contents',
    rule: 'includes, indexOf and has look for the very same object.',
    pitfall: {
      remark: 'an equal item is there, but this looks for the very same object',
      inExpression: missesEqualItem,
    },
  },
  'ordered-objects': {
    title: 'objects are compared with < or >',
    rule: 'These operators turn an object into text first.',
    pitfall: {
      remark: 'this turns an object or array into text before it compares',
      inExpression: (seen) => orderedValuesIn(seen).some((value) => Array.isArray(value) || isPlainRecord(value)),
    },
  },
  'ordered-strings': {
    title: 'numbers are compared as text',
    rule: 'Strings are compared by character, so "10" is less than "9".',
    pitfall: {
      remark: 'these are strings, so they are compared character by character',
      inExpression: (seen) => {
        const [a, b] = orderedValuesIn(seen);
        return typeof a === 'string' && typeof b === 'string' && /^\d+$/.test(a + b) && a < b !== Number(a) < Number(b);
      },
    },
  },
  'not-a-number': {
    title: 'a calculation gives NaN',
    rule: 'NaN is neither less than, equal to nor greater than any number.',
    pitfall: {
      remark: 'the result is NaN, which is neither less than, equal to nor greater than any number',
      inExpression: (seen) => arisesIn(seen, Number.isNaN),
    },
  },
  // No grading names these any more, but a learner's stored list of past mistakes may have them.
  'change-after-persist': {
    title: 'a durable field changes after its write has begun',
    rule: 'A write saves the state as it is when ctx.persist() is called.',
  },
  'lost-update': {
    title: 'a change made during an await is overwritten',
    rule: 'Read and write a field without an await in between.',
  },
} satisfies Record<string, JavaScriptError>;

type Catalogue = typeof JAVASCRIPT_ERRORS;
type KindWith<Part extends string> = {
  [Id in keyof Catalogue]: Part extends keyof Catalogue[Id] ? Id : never;
}[keyof Catalogue];

export type PitfallKind = KindWith<'pitfall'>;
export type SlipKind = KindWith<'slip'>;

/** A stored id may come from another version, or be a catalogued mistake's. */
export function javaScriptErrorOf(id: string): JavaScriptError | undefined {
  return Object.hasOwn(JAVASCRIPT_ERRORS, id) ? JAVASCRIPT_ERRORS[id as keyof Catalogue] : undefined;
}

export function isPitfallKind(id: unknown): id is PitfallKind {
  return typeof id === 'string' && javaScriptErrorOf(id)?.pitfall !== undefined;
}

export function isSlipKind(id: string): id is SlipKind {
  return javaScriptErrorOf(id)?.slip !== undefined;
}

/** Whether a list has only numbers, or only numeric keys, and they are not in ascending order. */
function isMisordered(list: unknown): boolean {
  const isNumeric = (item: unknown): boolean =>
    typeof item === 'number' || (typeof item === 'string' && /^\d+$/.test(item));
  return Array.isArray(list) && list.every(isNumeric) && list.some((item, i) => Number(item) < Number(list[i - 1]));
}

/** Returns the operands of `<`, `<=`, `>` or `>=`, and nothing for another expression. */
function orderedValuesIn({ kind, operator, own, operands: [left, right] }: SeenExpression): readonly unknown[] {
  return kind === 'comparison' && /^[<>]/.test(operator) && own && left && right ? [left.value, right.value] : [];
}

/** Whether the expression computes such a value, and doesn't just pass it on. */
function arisesIn({ kind, own, operands }: SeenExpression, isSuch: (value: unknown) => boolean): boolean {
  return (
    ['arithmetic', 'call', 'other'].includes(kind) && isSuch(own?.value) && !operands.some((one) => isSuch(one?.value))
  );
}

/** What each method returns if it doesn't find its argument. */
const NOT_FOUND: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['includes', false],
  ['has', false],
  ['delete', false],
  ['indexOf', -1],
  ['get', undefined],
]);

function missesEqualItem({ kind, operator: method, own, operands: [owner, sought] }: SeenExpression): boolean {
  if (kind !== 'call' || !own || !isWholeObject(sought)) return false;
  const [collection, result] = [owner?.value, own.value];
  const items: readonly unknown[] = Array.isArray(collection)
    ? collection
    : isCollection(collection)
      ? [...collection.keys()]
      : [];
  const hasGrown = isCollection(result) && result.size > items.length;
  const isMissed =
    method === 'add' || method === 'set' ? hasGrown : NOT_FOUND.has(method) && NOT_FOUND.get(method) === result;
  return isMissed && items.some((item) => isEqual(item, sought.value));
}

function isWholeObject(copy: Copy | undefined): copy is Copy {
  return isObject(copy?.value) && copy.isComplete;
}

function isCollection(value: unknown): value is Map<unknown, unknown> | Set<unknown> {
  return value instanceof Map || value instanceof Set;
}

function isPlainRecord(value: unknown): boolean {
  return isRecord(value) && !(value instanceof Opaque);
}

/** See `Statement.detour`. */
function takeDetour(): boolean {
  return true;
}

/** Returns a copy to iterate over. Its `forEach` passes each item's current index in the original. */
function copyForIteration(array: readonly unknown[]): readonly unknown[] {
  const items = [...array];
  const forEach = (visit: (item: unknown, index: number, all: readonly unknown[]) => void): void => {
    for (const item of items) visit(item, array.indexOf(item), array);
  };
  return Object.assign(items, { forEach });
}
