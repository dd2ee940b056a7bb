import type { ChangeKind, Probe } from './probes.ts';

/** Shorter strings, such as roles and node ids, each form a class of their own. */
const NAME_LENGTH_MAX = 12;

/** Reduces a value to a coarse class, so that failing and passing cases can be compared. */
export function classify(value: unknown): string {
  if (typeof value === 'number')
    return value > 0 ? 'number positive' : value < 0 ? 'number negative' : `number ${value}`;
  if (typeof value === 'string') return value.length > NAME_LENGTH_MAX ? 'string' : `string ${value}`;
  if (typeof value === 'boolean' || value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return value.length > 0 ? 'array' : 'empty';
  return value instanceof Promise ? 'promise' : 'object';
}

const FALSY_CLASSES = ['false', 'null', 'undefined', 'number 0', 'number NaN', 'string '];

const CHANGES_BY_TYPE = new Map<string | undefined, readonly ChangeKind[]>([
  ['true', ['false', 'negate']],
  ['false', ['true', 'negate']],
  ['number', ['increment', 'decrement']],
  ['string', ['distinct']],
  ['array', ['drop-first', 'drop-last']],
  ['promise', ['no-wait']],
]);

/** Returns the changes that would affect a probe whose values had these classes. */
export function changesFor({ kind, isOperand, text }: Probe, classes: readonly string[]): readonly ChangeKind[] {
  if (kind === 'loop' || kind === 'action') return [];
  if (kind === 'statement' || kind === 'jump') return ['skip'];
  const types = classes.map((one) => (kind === 'condition' ? String(!FALSY_CLASSES.includes(one)) : one.split(' ')[0]));
  const changes = new Set(types.flatMap((type) => CHANGES_BY_TYPE.get(type) ?? []));
  // Only computed strings, such as keys, are varied. Corrupting a name would merely disable the code that checks it.
  if (isOperand === true || text === undefined) changes.delete('distinct');
  return [...changes];
}

/** Returns the changed value, or the original if it has the wrong type. `nonce` must differ between calls. */
export function applyChange(change: ChangeKind, value: unknown, nonce: number): unknown {
  switch (change) {
    case 'negate':
      return !value;
    case 'true':
      return true;
    case 'false':
    case 'skip':
      return false;
    case 'increment':
    case 'decrement':
      return typeof value === 'number' ? value + (change === 'increment' ? 1 : -1) : value;
    case 'drop-first':
      return Array.isArray(value) ? value.slice(1) : value;
    case 'drop-last':
      return Array.isArray(value) ? value.slice(0, -1) : value;
    case 'distinct':
      return typeof value === 'string' ? `${value}#${nonce}` : value;
    case 'no-wait':
      return value instanceof Promise ? Promise.resolve() : value;
  }
}

/** Completes the sentence "The example passes if <the expression or statement> ...". */
export const changeDescriptions: Readonly<Record<ChangeKind, string>> = {
  skip: 'is skipped',
  negate: 'is negated',
  true: 'is true',
  false: 'is false',
  increment: 'is one higher',
  decrement: 'is one lower',
  'drop-first': 'loses its first element',
  'drop-last': 'loses its last element',
  distinct: 'has a different value each time',
  'no-wait': 'is not awaited',
};
