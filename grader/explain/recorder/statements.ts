/** A statement of the submission, or the header of a branch, loop or function. Its id is its index. */
export interface Statement {
  /**
   * `entry` and `end` are a function's header and closing brace. `subject` is the value of a `switch` or the collection
   * of a loop, `item` the start of one iteration over it, and `jump` a `break`, `continue` or `throw`.
   */
  readonly kind: 'entry' | 'end' | 'condition' | 'subject' | 'item' | 'definition' | 'action' | 'return' | 'jump';
  readonly line: number;
  readonly lastLine: number;
  /** Its position in the compiled code. */
  readonly offset: number;
  /** The enclosing top-level function or method. */
  readonly function: string;
  readonly expression?: Expression;
  /** The variables that receive the value, each of them whole. */
  readonly variables?: readonly string[];
  /** All variables that it declares, including those of a pattern. */
  readonly declares?: readonly string[];
  /** For `entry`: the position of the parameter that declares each variable. */
  readonly positions?: readonly number[];
  /** The variables that it assigns, or through which it changes an object. */
  readonly changes?: readonly string[];
  /** The names that it mentions, and those that it assigns. A field is written `.name`, and a key of an object literal `name:`. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** Whether it contains a call or an assignment. */
  readonly canAct?: true;
  /** Set in the block of a callback of `forEach`. */
  readonly isInForEach?: true;
  readonly isLoop?: true;
  readonly isThrow?: true;
  /** Set for the header of a branch or loop, and for a statement that waits. */
  readonly branches?: Branches;
  /**
   * The slot of an inserted condition that is false, unless a trial of a slip corrects it. Then a `return` in a loop
   * becomes `continue`, and a `splice` at a loop's counter takes the counter back.
   */
  readonly detour?: number;
  /** For a `switch`: the cases with code that another case follows. Their detour is a `break`. */
  readonly cases?: readonly { readonly range: CodeRange; readonly detour: number; readonly nextLine: number }[];
}

/** Offsets in the compiled code. The end is excluded. */
export type CodeRange = readonly [start: number, end: number];

/** The code that a statement can keep from running. A wait that never ends counts as false. */
export interface Branches {
  /** What each outcome skips for certain. */
  readonly whenTrue: readonly CodeRange[];
  readonly whenFalse: readonly CodeRange[];
  /** What either outcome may skip, also through the branches inside it. */
  readonly controlled: readonly CodeRange[];
}

/** An expression as a template, in which each operand can be replaced by its value. */
export interface Expression {
  /** A `name` is a variable or a field, a `lookup` has a computed key, and a `size` reads `length` or `size`. */
  readonly kind:
    | 'constant'
    | 'name'
    | 'lookup'
    | 'size'
    | 'call'
    | 'arithmetic'
    | 'comparison'
    | 'logic'
    | 'assignment'
    | 'await'
    | 'other';
  readonly parts: readonly (string | Expression)[];
  /** Identifies the recorded value. Absent if observing the value could change the program's meaning. */
  readonly slot?: number;
  /** The line on which an observed expression starts. For a call, the line of the function's name. */
  readonly line?: number | undefined;
  /** The value of a constant that is a string or a finite number. */
  readonly literal?: string | number;
  /** The operator, or the name of the field or method. For `other`, the text that stands for the expression. */
  readonly operator?: string;
  /** For a field's value in an object literal: the field's name. */
  readonly key?: string;
}

/** The statements of an instrumented file, and its original lines. */
export interface SourceOutline {
  readonly statements: readonly Statement[];
  readonly source: readonly string[];
}

/** What instrumented code calls. `call` is the result of `enter`, which identifies a call across its `await`s. */
export interface PathHooks<Call> {
  enter(statement: number, args: readonly unknown[]): Call;
  begin(call: Call, statement: number): void;
  /** This hook and the following ones return `value`. */
  value(call: Call, value: unknown, slot: number): unknown;
  wait(call: Call, value: unknown): unknown;
  end(call: Call, value?: unknown): unknown;
}

/** The export through which an instrumented module receives its hooks. It returns a sparse array that marks the statements that ran while no hooks were set. */
export const SET_PATH_HOOKS = '$setPathHooks';

/** The methods that change an array, a Map or a Set. */
export const MUTATORS: readonly string[] = [
  'push',
  'pop',
  'shift',
  'unshift',
  'splice',
  'sort',
  'reverse',
  'fill',
  'add',
  'set',
  'getOrInsert',
  'getOrInsertComputed',
  'delete',
  'clear',
];

export function spansLine(
  { line, lastLine }: Pick<Statement, 'line' | 'lastLine'>,
  other: number | undefined,
): boolean {
  return other !== undefined && line <= other && other <= lastLine;
}

/** Returns the name of the variable that an expression consists of, if any. */
export function variableOf({ kind, parts: [name, ...rest] }: Expression): string | undefined {
  return kind === 'name' && typeof name === 'string' && rest.length === 0 ? name : undefined;
}

export function operandsOf({ parts }: Expression): readonly Expression[] {
  return parts.filter((part) => typeof part !== 'string');
}

/** Splits a call into what stands before its parenthesis, such as the receiver, and its arguments. */
export function splitCall({ parts }: Expression): Record<'receivers' | 'args', readonly Expression[]> {
  const open = parts.lastIndexOf('(');
  const within = (list: Expression['parts']): readonly Expression[] => list.filter((part) => typeof part !== 'string');
  return { receivers: within(parts.slice(0, open)), args: within(parts.slice(open)) };
}

/** Returns the operands of a logical expression that gave it its outcome. With `isTest`, only its truth matters. */
export function decidingOperands(
  expression: Expression,
  isTruthy: (operand: Expression) => boolean,
  isTest: boolean,
): readonly Expression[] {
  const { operator } = expression;
  const [first, second, third] = operandsOf(expression);
  if (!first || !second) return operandsOf(expression);
  if (third) return [first, isTruthy(first) ? second : third];
  if (operator === '??') return isTruthy(first) ? [first] : [first, second];
  const endsWith = operator === '||';
  if (isTruthy(first) === endsWith) return [first];
  return isTest && isTruthy(second) === endsWith ? [second] : [first, second];
}

export function isInRanges({ offset }: Statement, ranges: readonly CodeRange[] = []): boolean {
  return ranges.some(([start, end]) => start <= offset && offset < end);
}

/** Lists an expression's operands at all depths in the order of their evaluation, and then the expression. */
export function inEvaluationOrder(expression: Expression): readonly Expression[] {
  return [...operandsOf(expression).flatMap(inEvaluationOrder), expression];
}

export function expressionsIn({ expression }: Statement): readonly Expression[] {
  return expression ? inEvaluationOrder(expression) : [];
}

/** Returns the name by which statements know an export: `termAt` for `log.termAt`. */
export function localNameOf(exportName: string | undefined): string | undefined {
  return exportName?.split('.').at(-1);
}
