import { isEqual, isObject, isRecord } from '../../kernel/plain.ts';
import { sourceOf, type ObservedValues } from './describe-statement.ts';
import { FUNCTION, Opaque, PROMISE, type Copy } from './safe-copy.ts';
import { inEvaluationOrder, operandsOf, type Expression, type Statement } from './statements.ts';

/** What each method returns if it doesn't find its argument. */
const NOT_FOUND: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['includes', false],
  ['has', false],
  ['delete', false],
  ['indexOf', -1],
  ['get', undefined],
]);

/** Describes a pitfall of JavaScript that took effect in one execution of a statement. */
export function findPitfall(
  { kind, expression, isInForEach }: Statement,
  { slots, result }: ObservedValues,
): string | undefined {
  if (!expression) return undefined;
  if (isInForEach && kind === 'return' && result?.value !== undefined)
    return 'this returns only from the callback, and forEach discards the result';
  const [subject = expression] =
    expression.kind === 'await' || expression.operator === 'void' ? operandsOf(expression) : [];
  const copyOf = ({ slot = -1, literal }: Expression): Copy | undefined =>
    literal === undefined ? slots.get(slot) : { value: literal, isComplete: true };
  if (kind === 'action' && subject.kind === 'name' && copyOf(subject)?.value === FUNCTION)
    return `${sourceOf(subject)} is a function, and without () it is not called`;
  if (kind === 'condition' && result?.value === PROMISE) return 'a promise counts as true, whatever its result';
  return inEvaluationOrder(expression)
    .map((one) => pitfallOf(one, copyOf))
    .find((text) => text !== undefined);
}

function pitfallOf(expression: Expression, copyOf: (expression: Expression) => Copy | undefined): string | undefined {
  const { kind, operator = '' } = expression;
  const operands = operandsOf(expression);
  const [own, left, right] = [expression, ...operands].map(copyOf);
  if (kind === 'lookup' && right && (left?.value instanceof Map || left?.value instanceof Set))
    return 'brackets use a property of the Map or Set, which is not one of its entries';
  if (kind === 'lookup' && isPlainRecord(right?.value)) return 'an object as a key becomes the text "[object Object]"';
  if (!own) return undefined;
  if (kind === 'comparison' && left && right) return pitfallOfComparison(operator, left, right, own.value);
  if (kind === 'call' && left && right && missesEqualItem(operator, left.value, right, own.value))
    return `an equal item is there, but ${operator} looks for the very same object`;
  const arisesHere = (test: (value: unknown) => boolean): boolean =>
    ['arithmetic', 'call', 'other'].includes(kind) &&
    test(own.value) &&
    !operands.some((one) => test(copyOf(one)?.value));
  if (arisesHere(Number.isNaN))
    return 'the result is NaN, which is neither less than, equal to nor greater than any number';
  return arisesHere((value) => typeof value === 'string' && value.includes('[object Object]'))
    ? 'every object becomes the same text, "[object Object]"'
    : undefined;
}

function pitfallOfComparison(operator: string, left: Copy, right: Copy, result: unknown): string | undefined {
  const values = [left.value, right.value];
  if (/^[!=]=/.test(operator)) {
    const saysDifferent = result === operator.startsWith('!');
    return saysDifferent && isObject(left.value) && left.isComplete && isEqual(left.value, right.value)
      ? `equal contents, but two different ${Array.isArray(left.value) ? 'arrays' : 'objects'}`
      : undefined;
  }
  if (!/^[<>]/.test(operator)) return undefined;
  if (values.some((value) => Array.isArray(value) || isPlainRecord(value)))
    return `${operator} turns an object or array into text before it compares`;
  const [a, b] = values;
  const isMisordered =
    typeof a === 'string' && typeof b === 'string' && /^\d+$/.test(a + b) && a < b !== Number(a) < Number(b);
  return isMisordered ? 'these are strings, so they are compared character by character' : undefined;
}

function missesEqualItem(method: string, collection: unknown, { value, isComplete }: Copy, result: unknown): boolean {
  if (!isObject(value) || !isComplete) return false;
  const items: readonly unknown[] = Array.isArray(collection)
    ? collection
    : collection instanceof Map || collection instanceof Set
      ? [...(collection.keys() as Iterable<unknown>)]
      : [];
  const hasGrown = (result instanceof Set || result instanceof Map) && result.size > items.length;
  const isMissed =
    method === 'add' || method === 'set' ? hasGrown : NOT_FOUND.has(method) && NOT_FOUND.get(method) === result;
  return isMissed && items.some((item) => isEqual(item, value));
}

function isPlainRecord(value: unknown): boolean {
  return isRecord(value) && !(value instanceof Opaque);
}
