import type { ObservedNode } from '../../cluster/step-observer.ts';
import { ASSIGNMENT_TARGET, type ChangeKind, type Intervention, type Probe } from './probes.ts';
import { resolvePath, type Scope } from './substitutes.ts';

/** Reduces a value to a coarse class, which determines the changes that can affect it. */
export function classify(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'string') return `${typeof value}${value ? '' : ' falsy'}`;
  if (typeof value === 'boolean' || value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return value.length > 0 ? 'array' : 'empty';
  return value instanceof Promise ? 'promise' : 'object';
}

const FALSY_CLASSES = ['false', 'null', 'undefined', 'number falsy', 'string falsy'];

const CHANGES_BY_TYPE = new Map<string | undefined, readonly ChangeKind[]>([
  ['true', ['false', 'negate']],
  ['false', ['true', 'negate']],
  ['number', ['increment', 'decrement']],
  ['string', ['distinct']],
  ['array', ['drop-first', 'drop-last']],
  ['promise', ['no-wait']],
]);

/** Returns the changes that would affect a probe whose values had these classes. */
export function changesFor(probe: Probe | undefined, classes: readonly string[]): readonly ChangeKind[] {
  if (!probe) return [];
  const { kind, isOperand, text, hasTarget } = probe;
  if (kind === 'loop' || kind === 'action') return [];
  if (kind === 'statement' || kind === 'jump') return ['skip'];
  const types = classes.map((one) => (kind === 'condition' ? String(!FALSY_CLASSES.includes(one)) : one.split(' ')[0]));
  const changes = new Set(types.flatMap((type) => CHANGES_BY_TYPE.get(type) ?? []));
  // Only computed strings, such as keys, are varied. Corrupting a name would merely disable the code that checks it.
  if (isOperand === true || text === undefined) changes.delete('distinct');
  if (hasTarget && changes.has('increment')) changes.add('no-decrease');
  return [...changes];
}

const COMPARISONS = new Map<string, (left: number, right: number) => boolean>([
  ['<', (left, right) => left < right],
  ['<=', (left, right) => left <= right],
  ['>', (left, right) => left > right],
  ['>=', (left, right) => left >= right],
  ['===', (left, right) => left === right],
  ['!==', (left, right) => left !== right],
]);

/** Returns the operators that the author may have meant instead of the probe's. */
export function otherOperators(probe: Probe | undefined): readonly Omit<Intervention, 'probe'>[] {
  const { operator, operands } = probe ?? {};
  if (!operands) return [];
  const others = operator === '||' ? ['??'] : [...COMPARISONS.keys()].filter((other) => other !== operator);
  return others.map((replacement) => ({ change: 'operator', replacement, operands }));
}

/** What is known when a probe is hit. */
export interface HitContext {
  /** Counts the probe's hits from 1. */
  readonly nth: number;
  readonly scope: Scope | undefined;
  readonly operands: readonly unknown[];
  readonly node: ObservedNode | undefined;
}

/** Returns the changed value, or the original if it has the wrong type. */
// oxlint-disable-next-line complexity -- one case per kind of change
export function applyChange({ change, replacement = '' }: Intervention, value: unknown, context: HitContext): unknown {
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
      return typeof value === 'string' ? `${value}#${context.nth}` : value;
    case 'no-wait':
      return value instanceof Promise ? Promise.resolve() : value;
    case 'no-decrease': {
      const old = resolvePath(ASSIGNMENT_TARGET, context.scope);
      return typeof value === 'number' && typeof old === 'number' ? Math.max(old, value) : value;
    }
    case 'persist':
      void context.node?.persist();
      return value;
    case 'operator':
      return applyOperator(replacement, context.operands) ?? value;
    case 'substitute':
      return resolvePath(replacement, context.scope) ?? value;
  }
}

function applyOperator(operator: string, [left, right]: readonly unknown[]): unknown {
  if (operator === '??') return left;
  return typeof left === 'number' && typeof right === 'number' ? COMPARISONS.get(operator)?.(left, right) : undefined;
}

const CHANGE_DESCRIPTIONS: Readonly<Record<ChangeKind, string>> = {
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
  'no-decrease': 'is stored only when it is higher than the old value',
  persist: 'is followed by ctx.persist()',
  operator: 'uses the operator',
  substitute: 'is replaced by',
};

/** Completes the sentence "The example passes if <the expression or statement> ...". */
export function describeChange({ change, replacement }: Intervention): string {
  return `${CHANGE_DESCRIPTIONS[change]}${replacement === undefined ? '' : ` \`${replacement}\``}`;
}
