import { isEqual, isObject } from '../../harness/kernel/plain.ts';
import { clip } from '../../harness/protocol/value-text.ts';
import { nameOfOperand } from './describe-statement.ts';
import type { Operand, StateRead } from './recording.ts';
import type { RunningStatement } from './running-statement.ts';
import { copyText } from '../../harness/protocol/safe-copy.ts';
import type { StateHistory } from './state-history.ts';
import { isAccess, statePathOf, type StatePath } from './state-paths.ts';
import { expressionsIn, MUTATORS, operandsOf, type Expression, type Statement } from './statements.ts';

const READS_MAX = 6;
const TEXT_LENGTH = 56;

interface Read {
  readonly name: string;
  readonly path: StatePath;
  readonly version: number;
}

/** Lists the parts of the state that one execution of a statement used, each with the origin of its value. */
export function stateReadsOf(
  running: RunningStatement,
  statement: Statement,
  operands: readonly Operand[],
  history: StateHistory,
): readonly StateRead[] {
  const { expression: whole, kind, variables } = statement;
  if (!whole) return [];
  const pathOf = (expression: Expression): StatePath | undefined => statePathOf(operands, expression);
  const visit = (expression: Expression): readonly Read[] => {
    const parts = operandsOf(expression);
    const [first] = parts;
    // The target of an assignment or of `push` is written, and only its keys are read.
    if (first && isWrite(expression))
      return [...(isAccess(first) ? operandsOf(first).slice(1) : []), ...parts.slice(1)].flatMap(visit);
    const path = isAccess(expression) && expression.operator !== 'has' ? pathOf(expression) : undefined;
    const seen = running.slots.get(expression.slot ?? -1);
    if (!path || !seen) return parts.flatMap(visit);
    const keys = parts.slice(1).flatMap(visit);
    // A statement that only makes an alias of an object reads none of its values.
    if (isObject(seen.value) && expression === whole && kind !== 'subject') return keys;
    // An object may have moved since it got its path.
    const stored = history.valueAt(path, seen.version);
    const isAtPath = seen.isComplete ? isEqual(stored, seen.value) : isObject(stored) && isObject(seen.value);
    return isAtPath ? [...keys, { name: nameOfOperand(expression, running), path, version: seen.version }] : keys;
  };
  const owner = kind === 'definition' && !variables ? pathOf(whole) : undefined;
  const reads = owner ? fieldsOfPattern(statement, owner, running.version, history) : visit(whole);
  return reads.slice(0, READS_MAX).map(({ name, path, version }) => {
    const origin = history.originOf(path, version);
    const value = history.valueAt(path, version);
    const isEmpty = value === undefined || value === null;
    return {
      name: clip(name, TEXT_LENGTH),
      path,
      value: isObject(value) ? undefined : copyText(value, TEXT_LENGTH),
      isEmpty,
      origin,
    };
  });
}

function isWrite({ kind, operator = '' }: Expression): boolean {
  return kind === 'assignment' ? /^(\?\?)?=$/.test(operator) : kind === 'call' && MUTATORS.includes(operator);
}

/** Lists the plain values that a pattern takes, as `const { term } = state` does. */
function fieldsOfPattern(
  statement: Statement,
  owner: StatePath,
  version: number,
  history: StateHistory,
): readonly Read[] {
  const named = expressionsIn(statement).map(({ operator }) => operator);
  return statement.reads
    .flatMap((name) => (name.startsWith('.') ? name.slice(1) : []))
    .map((name) => ({ name, path: [...owner, name], version }))
    .filter(({ name, path }) => {
      const value = history.valueAt(path, version);
      return !named.includes(name) && statement.declares?.includes(name) && value !== undefined && !isObject(value);
    });
}
