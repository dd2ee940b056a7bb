import { isObject, isRecord } from '../../harness/kernel/plain.ts';
import { clip } from '../../harness/protocol/value-text.ts';
import { valueFact } from './call-path.ts';
import { copyText, isOpaqueInstance, Opaque, PROMISE, type Copy } from '../../harness/protocol/safe-copy.ts';
import {
  decidingOperands,
  expressionsIn,
  inEvaluationOrder,
  MUTATORS,
  operandsOf,
  splitCall,
  type Expression,
  type Statement,
} from './statements.ts';

/** A longer argument or receiver is shown by its name. */
const OPERAND_LENGTH = 32;
const VALUE_LENGTH = 56;
/** In a longer name of a compared value, calls lose their arguments. */
const NAME_LENGTH = 28;
const FACTS_MAX = 4;
const TESTS_MAX = 2;

/** The values of one execution of a statement. */
export interface ObservedValues {
  readonly slots: ReadonlyMap<number, Copy>;
  /** Absent if the statement did not finish. */
  readonly result?: Copy;
  /** The collection whose method the statement called, after that call. */
  readonly receiver?: Copy;
  /** Whether it called a function of the submission, and whether it reached an `await`. */
  readonly callsHelper?: boolean;
  readonly hasWaited?: boolean;
}

/** The fact that a call's notes have last stated about each variable or field, by its name. */
export type StatedValues = Map<string, string>;

/**
 * Describes operands and the result, such as `state.term is 2`. `hasActed` leaves out what a change or effect says.
 * Leaves out the values that are `stated` already, and adds the new ones there.
 */
export function describeStatement(
  statement: Statement,
  values: ObservedValues,
  hasActed: boolean,
  stated: StatedValues,
): readonly string[] {
  const describer = new StatementDescriber(values);
  const known = new Set(values.result ? stated.values() : []);
  const facts = [...new Set(describer.describe(statement, hasActed))]
    .filter((fact) => !known.has(fact))
    .slice(-FACTS_MAX);
  for (const [name, fact] of describer.namedValues(statement, facts)) stated.set(name, fact);
  return facts;
}

/** The one thing to say about an execution, apart from its changes and effects. */
export interface Summary {
  /** One fact, or one for each test that decided a condition. */
  readonly facts: readonly string[];
  /** The line of the operand that it is about. */
  readonly line?: number | undefined;
  readonly oddity?: readonly string[] | undefined;
}

export function summarizeStatement(statement: Statement, values: ObservedValues): Summary {
  return new StatementDescriber(values).summarize(statement);
}

/** Returns an operand's source with the values of its keys, as in `state.matchIndex["S2"]`. */
export function nameOfOperand(operand: Expression, values: ObservedValues): string {
  // A method's receiver would be replaced by its contents.
  return operand.kind === 'call' ? sourceOf(operand) : new StatementDescriber(values).expand(operand);
}

class StatementDescriber {
  readonly #values: ObservedValues;
  /** The facts so far whose last value is undefined. */
  readonly #undefinedFacts = new Set<string>();

  constructor(values: ObservedValues) {
    this.#values = values;
  }

  describe({ kind, expression, variables = [] }: Statement, hasActed: boolean): readonly string[] {
    const { result, callsHelper, hasWaited } = this.#values;
    if (kind === 'entry' || kind === 'item') {
      const items: readonly unknown[] = Array.isArray(result?.value) ? result.value : [];
      return items.flatMap((item, i) =>
        item instanceof Opaque ? [] : `${variables[i]} = ${copyText(item, VALUE_LENGTH)}`,
      );
    }
    if (!expression) return kind === 'return' ? ['returns'] : [];
    // Any name may be the reason that a statement itself threw.
    if (!result) return this.#facts(expression, false, !callsHelper && !hasWaited);
    if (kind === 'condition' || kind === 'subject') return this.#facts(expression, true);
    if (kind === 'action') return this.#describeAction(expression, hasActed);
    const text = copyText(result.value, VALUE_LENGTH);
    const facts = this.#facts(expression, false);
    if (kind === 'return') {
      const isPassedOn = expression.kind === 'call' && callsHelper === true && expression.operator === '';
      const shown = facts.filter((fact) => !isPassedOn || fact !== this.#ownFact(expression, false));
      return [
        ...shown,
        result.value === PROMISE || (isPassedOn && result.value === undefined) ? 'returns' : `returns ${text}`,
      ];
    }
    if (variables[0] === undefined || expression.kind === 'constant') return facts;
    if (expression.kind === 'name' && !this.#isData(expression)) return facts;
    // The last fact may already end with the value.
    return facts.length > 0 && facts.at(-1) === this.#ownFact(expression, false)
      ? facts
      : [...facts, `${variables[0]} = ${text}`];
  }

  /** Lists the variables and fields whose values a statement's `facts` give, each with the fact that would repeat it. */
  namedValues(statement: Statement, facts: readonly string[]): readonly (readonly [name: string, fact: string])[] {
    const { kind, expression, variables = [] } = statement;
    const [target] = expression?.operator === '=' ? operandsOf(expression) : [];
    const value = this.#values.result?.value;
    const defined: readonly unknown[] =
      kind === 'definition' || target ? [value] : kind === 'item' && Array.isArray(value) ? value : [];
    const read = expressionsIn(statement).flatMap((operand) => {
      const fact = operand.kind === 'name' ? this.#ownFact(operand, true) : undefined;
      return fact !== undefined && facts.includes(fact) ? [[sourceOf(operand), fact] as const] : [];
    });
    const targets = target ? [this.expand(target)] : variables;
    const names = this.#values.result ? targets.slice(0, defined.length) : [];
    return [...read, ...names.map((name, i) => [name, valueFact(name, copyText(defined[i], VALUE_LENGTH))] as const)];
  }

  summarize(statement: Statement): Summary {
    const { kind, expression, variables: [variable] = [] } = statement;
    const { result } = this.#values;
    if (!expression || !result) {
      const facts = kind === 'item' || expression ? this.describe(statement, false) : [];
      const text =
        kind === 'item' ? facts.join(', ') : (facts.findLast((fact) => this.#undefinedFacts.has(fact)) ?? facts.at(-1));
      return { facts: asFacts(text) };
    }
    if (kind === 'condition' || (typeof result.value === 'boolean' && isTest(expression))) {
      const tests = this.#decidingTests(expression).slice(-TESTS_MAX);
      const facts = [...new Set(tests.flatMap((test) => this.#describeTest(test) ?? []))];
      const hasUndefined = tests.some((test) => this.#undefinedOperand(test));
      return { facts, line: tests.at(-1)?.line, oddity: hasUndefined ? facts : undefined };
    }
    const odd = this.#undefinedOperand(expression);
    const oddity = odd && asFacts(this.#ownFact(odd, true));
    const value = clip(copyText(result.value, VALUE_LENGTH), VALUE_LENGTH);
    if (kind === 'action') return { facts: this.#describeAction(expression, false).slice(-1), oddity };
    if (kind === 'subject') return { facts: asFacts(this.#ownFact(expression, true)), oddity };
    if (isOpaqueInstance(result.value)) return { facts: [] };
    // A formula's terms say more than its result.
    const terms = isFormula(expression) && this.expand(expression);
    const text =
      terms && terms !== sourceOf(expression) && terms.length <= VALUE_LENGTH ? `${terms} = ${value}` : value;
    // A chain of methods gets its value on its last line.
    const line = expression.kind === 'call' ? expression.line : undefined;
    if (kind === 'return') return { facts: result.value === undefined ? [] : [`returns ${text}`], line, oddity };
    return { facts: variable === undefined ? [] : [`${variable} = ${text}`], line, oddity };
  }

  #decidingTests(expression: Expression): readonly Expression[] {
    if (expression.kind !== 'logic' || expression.operator === '??') return [expression];
    const isTruthy = (operand: Expression): boolean => Boolean(this.#copyOf(operand)?.value);
    return decidingOperands(expression, isTruthy, true).flatMap((operand) => this.#decidingTests(operand));
  }

  #describeTest(test: Expression, isTested = true): string | undefined {
    return this.#describeComparison(test) ?? this.#ownFact(test, isTested);
  }

  /** Names the compared values, as in `term is 2, state.term is 3, so > is false`. Leaves out an evident outcome. */
  #describeComparison(test: Expression): string | undefined {
    const outcome = this.#copyOf(test);
    if (test.kind !== 'comparison' || !outcome) return undefined;
    const sides = operandsOf(test).filter(({ kind }) => kind !== 'constant');
    const [left, right] = sides;
    if (!left || sides.some((side) => side.kind === 'other' || !this.#copyOf(side))) return undefined;
    const { operator = '' } = test;
    const isEquality = /^[!=]=/.test(operator);
    const [a = '', b = ''] = sides.map((side) => copyText(this.#copyOf(side)?.value, VALUE_LENGTH));
    const so = `, so ${/^\w/.test(operator) ? `“${operator}”` : operator} is ${String(outcome.value)}`;
    const first = valueFact(this.#nameOf(left), a);
    if (!right) return isEquality ? (this.#ownFact(left, true) ?? this.#rememberIfUndefined(left, first)) : first + so;
    const named =
      a === b
        ? `${this.#nameOf(left)} and ${this.#nameOf(right)} are both ${a}`
        : `${first}, ${valueFact(this.#nameOf(right), b)}`;
    const isEqual = outcome.value === operator.startsWith('=');
    return isEquality && isEqual === (a === b) ? this.#rememberIfUndefined(right, named) : named + so;
  }

  /** Returns `fact`, which ends with the operand's value. Adds it to `#undefinedFacts` if that value is undefined. */
  #rememberIfUndefined(operand: Expression, fact: string): string {
    if (this.#copyOf(operand)?.value === undefined) this.#undefinedFacts.add(fact);
    return fact;
  }

  /** Returns how a note refers to an operand. A call or lookup shows its arguments' values, if they are short. */
  #nameOf(operand: Expression): string {
    if (isThreeWayComparison(operand)) return this.expand(operand);
    const names = [
      ...(isFormula(operand) || operand.kind === 'logic' ? [] : [this.expand(operand)]),
      sourceOf(operand),
    ];
    return names.find((name) => name.length <= NAME_LENGTH) ?? sourceWithoutArguments(operand);
  }

  /** Finds a field or item that was undefined, and that is then ordered, computed with or replaced by a default. */
  #undefinedOperand(expression: Expression): Expression | undefined {
    return inEvaluationOrder(expression)
      .filter(({ kind, operator = '' }) => kind === 'arithmetic' || /^([<>]=?|\?\?)$/.test(operator))
      .flatMap(operandsOf)
      .find((operand) => this.#copyOf(operand) && this.#copyOf(operand)?.value === undefined);
  }

  #describeAction(expression: Expression, hasActed: boolean): readonly string[] {
    const { kind, operator = '' } = expression;
    const [first, second] = operandsOf(expression);
    if (first && (kind === 'await' || operator === 'void')) return this.#describeAction(first, hasActed);
    const facts = operandsOf(expression).flatMap((operand) => this.#facts(operand, kind === 'logic'));
    if (hasActed && kind === 'call' && sourceOf(expression).startsWith('ctx.send(')) return [];
    // The change shows the new collection.
    if (hasActed && operator === '=' && second && isObject(this.#copyOf(second)?.value))
      return facts.filter((fact) => fact !== this.#ownFact(second, false));
    if (hasActed || !first) return facts;
    const { result, receiver } = this.#values;
    if (kind === 'assignment') {
      const step = operator === '++' ? 1 : operator === '--' ? -1 : 0;
      const value = typeof result?.value === 'number' ? result.value + step : result?.value;
      const isEvident = operator === '=' && second?.kind === 'constant' && first.kind === 'name';
      return isEvident
        ? facts
        : [
            ...facts,
            `${this.expand(first)} ${/^[?|&]{2}=$/.test(operator) ? 'is' : '='} ${copyText(value, VALUE_LENGTH)}`,
          ];
    }
    if (receiver && MUTATORS.includes(operator) && !isRecord(receiver.value))
      return [
        ...facts,
        `${first.kind === 'assignment' ? 'it' : sourceOf(first)} is now ${copyText(receiver.value, VALUE_LENGTH)}`,
      ];
    const call = this.expand(expression);
    return kind === 'call' && call !== sourceOf(expression) ? [...facts, call] : facts;
  }

  /** Lists what an expression evaluated, innermost first. A variable counts only if it `isTested`, or with `includesVariables`. */
  #facts(expression: Expression, isTested: boolean, includesVariables = false): readonly string[] {
    const { kind, operator } = expression;
    const inner = operandsOf(expression).flatMap((operand, i) => {
      const decides = kind === 'logic' && (i === 0 || (isTested && operator !== '?' && operator !== '??'));
      const facts = this.#facts(operand, decides, includesVariables);
      return this.#isEvident(operand, expression)
        ? facts.filter((fact) => fact !== this.#ownFact(operand, decides))
        : facts;
    });
    const own = this.#describeTest(
      expression,
      isTested || (includesVariables && this.#fits(expression, OPERAND_LENGTH)),
    );
    return own === undefined ? inner : [...inner, own];
  }

  /** Whether an operand's own fact adds nothing to that of the expression around it. */
  #isEvident(operand: Expression, parent: Expression): boolean {
    const value = this.#copyOf(operand)?.value;
    if (!this.#copyOf(parent)) return false;
    if (parent.kind === 'logic') return operand.kind === 'name' && isObject(value);
    if (parent.kind === 'lookup' && parent.parts[0] === operand) return true;
    if (this.#describeComparison(parent) !== undefined) return operand.kind !== 'size';
    const showsValue =
      isFormula(parent) || parent.kind === 'comparison' || parent.kind === 'call' || parent.kind === 'lookup';
    const isUnexpandedCall = operand.kind === 'call' && !isObject(value) && this.expand(operand) === sourceOf(operand);
    return showsValue && (isFormula(operand) || isUnexpandedCall);
  }

  #ownFact(expression: Expression, isTested: boolean): string | undefined {
    const { kind } = expression;
    const copy = this.#copyOf(expression);
    if (!copy || (isOpaqueInstance(copy.value) && !isTested)) return undefined;
    const [collection] = operandsOf(expression);
    if (
      kind === 'size' &&
      collection?.kind === 'name' &&
      sourceOf(collection) !== 'ctx.peers' &&
      this.#fits(collection, VALUE_LENGTH)
    )
      return this.#ownFact(collection, true);
    const isComputed = kind === 'lookup' || kind === 'call' || kind === 'arithmetic' || kind === 'comparison';
    const isPlain = kind === 'name' || kind === 'size' || kind === 'await';
    return isComputed || (isTested && isPlain)
      ? this.#rememberIfUndefined(expression, valueFact(this.expand(expression), copyText(copy.value, VALUE_LENGTH)))
      : undefined;
  }

  /** Returns the expression's source with its operands' values. The object of a field or key keeps its name. */
  expand(expression: Expression): string {
    const { kind, parts } = expression;
    const texts = parts.map((part, i) => {
      if (typeof part === 'string') return part;
      if (i === 0 && (kind === 'name' || kind === 'lookup' || kind === 'size')) return this.expand(part);
      const isTerm = kind === 'comparison' || isFormula(expression);
      if (isTerm && (isFormula(part) || isThreeWayComparison(part))) return this.expand(part);
      const copy = this.#copyOf(part);
      if (copy && (isTerm || this.#fits(part, OPERAND_LENGTH)))
        return copyText(copy.value, isTerm ? VALUE_LENGTH : OPERAND_LENGTH);
      return part.kind === 'call' && i === 0 ? '…' : sourceOf(part);
    });
    return texts.join('');
  }

  #fits(expression: Expression, lengthMax: number): boolean {
    const copy = this.#copyOf(expression);
    return copy?.isComplete === true && copyText(copy.value, Infinity).length <= lengthMax;
  }

  #isData(expression: Expression): boolean {
    const copy = this.#copyOf(expression);
    return copy !== undefined && (copy.isComplete || !isObject(copy.value) || Array.isArray(copy.value));
  }

  #copyOf({ slot = -1 }: Expression): Copy | undefined {
    return this.#values.slots.get(slot);
  }
}

function asFacts(fact: string | undefined): readonly string[] {
  return fact ? [fact] : [];
}

function isTest({ kind }: Expression): boolean {
  return kind === 'comparison' || kind === 'logic';
}

/** The arguments of a call such as `ctx.compare(a, b)` say more than its result. */
function isThreeWayComparison(expression: Expression): boolean {
  return (
    expression.kind === 'call' &&
    splitCall(expression).args.length === 2 &&
    /^[\w.]*compare/i.test(sourceOf(expression))
  );
}

/** A formula is shown with the values of its terms, as in `Math.floor(5 / 2) + 1`. */
function isFormula({ kind, parts: [first] }: Expression): boolean {
  return kind === 'arithmetic' || (kind === 'call' && typeof first === 'object' && sourceOf(first) === 'Math');
}

function sourceWithoutArguments(expression: Expression): string {
  const { kind, parts } = expression;
  if (kind === 'other') return sourceOf(expression);
  const isCut = kind === 'call' && !isFormula(expression) && splitCall(expression).args.length > 0;
  const kept = isCut ? [...parts.slice(0, parts.lastIndexOf('(')), '(…)'] : parts;
  return kept.map((part) => (typeof part === 'string' ? part : sourceWithoutArguments(part))).join('');
}

export function sourceOf({ kind, parts, operator }: Expression): string {
  return kind === 'other'
    ? (operator ?? '…')
    : parts.map((part) => (typeof part === 'string' ? part : sourceOf(part))).join('');
}
