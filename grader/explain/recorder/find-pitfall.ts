import { isEqual, isObject, isRecord } from '../../harness/kernel/plain.ts';
import type { PitfallKind } from './pitfalls.ts';
import type { ObservedValues } from './describe-statement.ts';
import type { Pitfall } from './recording.ts';
import { copyText, FUNCTION, Opaque, PROMISE, type Copy } from '../../harness/protocol/safe-copy.ts';
import { inEvaluationOrder, operandsOf, type Expression, type Statement } from './statements.ts';

/** What each method returns if it doesn't find its argument. */
const NOT_FOUND: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['includes', false],
  ['has', false],
  ['delete', false],
  ['indexOf', -1],
  ['get', undefined],
]);

const VALUE_LENGTH = 40;

/** Finds a pitfall of JavaScript that took effect in one execution of a statement. */
export function findPitfall(
  { kind, expression, isInForEach }: Statement,
  { slots, result }: ObservedValues,
): Pitfall | undefined {
  if (!expression) return undefined;
  if (isInForEach && kind === 'return' && result?.value !== undefined) return { kind: 'return-in-for-each' };
  const [subject = expression] =
    expression.kind === 'await' || expression.operator === 'void' ? operandsOf(expression) : [];
  const copyOf = ({ slot = -1, literal }: Expression): Copy | undefined =>
    literal === undefined ? slots.get(slot) : { value: literal, isComplete: true };
  if (kind === 'action' && subject.kind === 'name' && copyOf(subject)?.value === FUNCTION)
    return { kind: 'uncalled-function', slot: subject.slot };
  if (kind === 'condition' && result?.value === PROMISE) return { kind: 'promise-as-condition' };
  for (const one of inEvaluationOrder(expression)) {
    const found = pitfallOf(one, copyOf);
    const value = found === 'default-sort' ? copyText(copyOf(one)?.value, VALUE_LENGTH) : undefined;
    if (found) return { kind: found, slot: one.slot, value };
  }
  return undefined;
}

function pitfallOf(
  expression: Expression,
  copyOf: (expression: Expression) => Copy | undefined,
): PitfallKind | undefined {
  const { kind, operator = '' } = expression;
  const operands = operandsOf(expression);
  const [own, left, right] = [expression, ...operands].map(copyOf);
  if (kind === 'lookup') return right && pitfallOfLookup(left?.value, right.value);
  if (!own) return undefined;
  if (/^(sort|toSorted)$/.test(operator) && kind === 'call' && operands.length === 1 && isMisordered(own.value))
    return 'default-sort';
  if (kind === 'comparison' && left && right) return pitfallOfComparison(operator, left, right, own.value);
  if (kind === 'call' && left && right && missesEqualItem(operator, left.value, right, own.value)) return 'equal-item';
  const arisesHere = (test: (value: unknown) => boolean): boolean =>
    ['arithmetic', 'call', 'other'].includes(kind) &&
    test(own.value) &&
    !operands.some((one) => test(copyOf(one)?.value));
  if (arisesHere(Number.isNaN)) return 'not-a-number';
  return arisesHere((value) => typeof value === 'string' && value.includes('[object Object]'))
    ? 'object-as-text'
    : undefined;
}

function pitfallOfLookup(owner: unknown, key: unknown): PitfallKind | undefined {
  if (!(owner instanceof Map || owner instanceof Set)) return isPlainRecord(key) ? 'object-as-key' : undefined;
  const isMember = key instanceof Opaque || (typeof key === 'string' && key in owner);
  return isMember ? undefined : 'brackets-on-collection';
}

/** Whether a list has only numbers, or only numeric keys, and they are not in ascending order. */
function isMisordered(list: unknown): boolean {
  const isNumeric = (item: unknown): boolean =>
    typeof item === 'number' || (typeof item === 'string' && /^\d+$/.test(item));
  return Array.isArray(list) && list.every(isNumeric) && list.some((item, i) => Number(item) < Number(list[i - 1]));
}

function pitfallOfComparison(operator: string, left: Copy, right: Copy, result: unknown): PitfallKind | undefined {
  const values = [left.value, right.value];
  if (/^[!=]=/.test(operator)) {
    const saysDifferent = result === operator.startsWith('!');
    return saysDifferent && isObject(left.value) && left.isComplete && isEqual(left.value, right.value)
      ? 'equal-objects'
      : undefined;
  }
  if (!/^[<>]/.test(operator)) return undefined;
  if (values.some((value) => Array.isArray(value) || isPlainRecord(value))) return 'ordered-objects';
  const [a, b] = values;
  const isWrong =
    typeof a === 'string' && typeof b === 'string' && /^\d+$/.test(a + b) && a < b !== Number(a) < Number(b);
  return isWrong ? 'ordered-strings' : undefined;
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
