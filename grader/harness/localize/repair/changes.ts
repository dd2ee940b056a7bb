import { sourceOf } from '../path/describe-statement.ts';
import { inEvaluationOrder, operandsOf, type Expression, type PathHooks, type Statement } from '../path/statements.ts';

/** A small change to one expression: another comparison, or a number that is off by one. */
export interface Change {
  readonly statement: number;
  /** If the expression has no slot, it is a numeric literal and the statement's whole value. */
  readonly expression: Expression;
  readonly replacement: keyof typeof COMPARISONS | 1 | -1;
}

/** The pure call that activates a `Change`, or removes it if there is no argument. It returns the number of statements that ran with the previous change. */
export const APPLY_CHANGE = '$applyChange';

/** A change can make a loop endless. This stops it sooner than the loop counters would. */
const STATEMENTS_MAX = 200_000;

const COMPARISONS = {
  '<': (left, right) => left < right,
  '<=': (left, right) => left <= right,
  '>': (left, right) => left > right,
  '>=': (left, right) => left >= right,
  '===': (left, right) => left === right,
  '!==': (left, right) => left !== right,
} satisfies Record<string, (left: number, right: number) => boolean>;

/** Lists a statement's changes. `numberSlots` are the expressions that were seen to be numbers. */
export function listChanges(
  id: number,
  { expression }: Statement,
  numberSlots: ReadonlySet<number>,
): readonly Change[] {
  const isNumber = ({ slot = -1, literal }: Expression): boolean =>
    numberSlots.has(slot) || typeof literal === 'number';
  const replacementsOf = (part: Expression): readonly Change['replacement'][] => {
    if (part.kind === 'comparison' && operandsOf(part).every(isNumber))
      return (Object.keys(COMPARISONS) as (keyof typeof COMPARISONS)[]).filter((other) => other !== part.operator);
    const isChangeable = part.kind !== 'assignment' && (part.slot !== undefined || part === expression);
    return isChangeable && isNumber(part) ? [1, -1] : [];
  };
  return (expression ? inEvaluationOrder(expression) : []).flatMap((part) =>
    replacementsOf(part).map((replacement) => ({ statement: id, expression: part, replacement })),
  );
}

/** Completes the sentence "The example passes if …". */
export function describeChange({ expression, replacement }: Change, line: number): string {
  const change =
    typeof replacement === 'string'
      ? `uses the operator \`${replacement}\``
      : `is one ${replacement > 0 ? 'higher' : 'lower'}`;
  return `\`${sourceOf(expression)}\` on line ${line} ${change}`;
}

/** Returns hooks that apply a change and count statements. They run in the submission's process. */
export function changingHooks(
  { statement, expression, replacement }: Change,
  counter: { statements: number },
): PathHooks<{ statement?: number } | undefined> {
  const values: unknown[] = [];
  const apply = (value: unknown): unknown => {
    if (typeof replacement === 'number') return typeof value === 'number' ? value + replacement : value;
    const [left, right] = operandsOf(expression).map(({ slot = -1, literal }) => literal ?? values[slot]);
    return typeof left === 'number' && typeof right === 'number' ? COMPARISONS[replacement](left, right) : value;
  };
  return {
    enter: () => ({}),
    begin: (call, id) => {
      if (call) call.statement = id;
      if (++counter.statements > STATEMENTS_MAX) throw new Error('The changed code runs for too long.');
    },
    value: (_, value, slot) => (slot === expression.slot ? apply(value) : (values[slot] = value)),
    wait: (_, value) => value,
    end: (call, value) => (expression.slot === undefined && call?.statement === statement ? apply(value) : value),
  };
}
