import { isAccess, statePathOf, type StatePath } from '../recorder/state-paths.ts';
import { decidingOperands, operandsOf, splitCall, type Expression } from '../recorder/statements.ts';
import { operandOf, type Step } from './execution-graph.ts';
import type { Link } from './link.ts';

/** Something that a statement's value was computed from. */
export type Input = (
  | { readonly kind: 'variable'; readonly name: string; readonly isAlias: boolean }
  | {
      readonly kind: 'state';
      readonly path: StatePath;
      /** If it was read through a variable: how many of the path's keys lead to that variable's object. */
      readonly aliasDepth?: number;
    }
  | { readonly kind: 'result'; readonly calls: readonly number[] }
) & {
  /** The part of it that matters, as a path of field names. */
  readonly fields: readonly string[];
  /** Set if it only chose which item or object was read. */
  readonly isKey: boolean;
};

/** Lists the inputs of an expression, as far as they bear on its `fields`, or on its truth if it `isTest`. */
export function inputsOf(step: Step, root: Expression, wanted: readonly string[], isTest: boolean): readonly Input[] {
  const visit = (expression: Expression, fields: readonly string[], isKey: boolean, isTested = false): Input[] => {
    const { kind, operator = '', parts } = expression;
    const operands = operandsOf(expression);
    const all = (list: readonly Expression[], inner = fields): Input[] =>
      list.flatMap((one) => visit(one, inner, isKey));
    const path = statePathOf(step.operands, expression);
    const [name] = parts;
    if (path?.length) {
      const whole = [...path, ...fields];
      const root = rootOf(expression);
      const aliasDepth = operandOf(step, root)?.path?.length ?? 0;
      const source = aliasDepth > 0 ? sourcesOf(root, whole.slice(aliasDepth), isKey) : [];
      return [{ kind: 'state', path: whole, aliasDepth, fields, isKey }, ...source, ...selectorsOf(expression)];
    }
    if (kind === 'name' && parts.length === 1 && typeof name === 'string')
      return path ? [] : [{ kind: 'variable', name, isAlias: false, fields, isKey }];
    if (kind === 'name' && operator !== '') return all(operands, [operator, ...fields]);
    if (kind === 'lookup')
      return [...all(operands.slice(0, 1)), ...operands.slice(1).flatMap((key) => visit(key, [], true))];
    if (kind === 'logic')
      return decidingOperands(expression, (one) => operandOf(step, one)?.isTruthy ?? false, isTested).flatMap(
        (one, i) =>
          visit(one, operator === '?' && i === 0 ? [] : fields, isKey, isTested || (operator === '?' && i === 0)),
      );
    if (kind === 'call') return visitCall(expression, fields, isKey);
    if (kind === 'assignment' && /^(\?\?|\|\||&&)?=$/.test(operator))
      return [...all(operands.slice(1)), ...operands.slice(0, 1).flatMap((target) => selectorsOf(target))];
    if (operator === '{…}') {
      const field = operands.findLast(({ key }) => key !== undefined && key === fields[0]);
      const spreads = fields.length > 0 ? operands.filter(({ key }) => key === undefined) : [];
      return field ? visit(field, fields.slice(1), isKey) : spreads.length > 0 ? all(spreads) : all(operands, []);
    }
    return all(operands, kind === 'arithmetic' || kind === 'comparison' || kind === 'size' ? [] : fields);
  };

  /** Returns the inputs of the keys in a chain such as `log[seq].votes.get(id)`. */
  const selectorsOf = (expression: Expression): Input[] => {
    const [owner, ...keys] = operandsOf(expression);
    return owner && isAccess(expression) ? [...keys.flatMap((key) => visit(key, [], true)), ...selectorsOf(owner)] : [];
  };

  /** Returns the variable or call that yielded an object of the state. */
  const sourcesOf = (alias: Expression, fields: readonly string[], isKey: boolean): Input[] => {
    const [name] = alias.parts;
    if (alias.kind === 'name' && typeof name === 'string')
      return [{ kind: 'variable', name, isAlias: true, fields, isKey }];
    return alias.kind === 'call'
      ? visitCall(alias, fields, isKey)
      : operandsOf(alias).flatMap((one) => visit(one, fields, isKey));
  };

  const visitCall = (call: Expression, fields: readonly string[], isKey: boolean): Input[] => {
    const { receivers, args } = splitCall(call);
    const { calls } = operandOf(step, call) ?? {};
    const results: Input[] = calls ? [{ kind: 'result', calls, fields, isKey }] : [];
    // A helper's parameters lead back to the arguments that it used.
    if (calls && call.operator === '') return results;
    // The functions of `ctx.log` get the whole state, and read its log.
    const takesState = args[0] !== undefined && statePathOf(step.operands, args[0])?.length === 0;
    const log: Input[] =
      takesState && receivers[0]?.operator === 'log' ? [{ kind: 'state', path: ['log'], fields: [], isKey }] : [];
    return [...results, ...log, ...[...receivers, ...args].flatMap((one) => visit(one, fields, isKey))];
  };

  return visit(root, wanted, false, isTest);
}

/** Returns the expression with which a chain of accesses starts. */
function rootOf(expression: Expression): Expression {
  const [owner] = operandsOf(expression);
  return owner && isAccess(expression) ? rootOf(owner) : expression;
}

export interface StateInput {
  /** What the expression reads, and the fields of that value which matter. */
  readonly path: StatePath;
  readonly fields: readonly string[];
}

/** Lists the parts of the state from which a link has its value, and then those that only chose an item. */
export function stateInputsOf({
  step,
  fields = [],
  expression = step.statement.expression,
}: Link): readonly StateInput[] {
  const { kind } = step.statement;
  if (!expression || kind === 'entry' || kind === 'item') return [];
  return inputsOf(step, expression, fields, kind === 'condition')
    .filter((input) => input.kind === 'state')
    .sort((a, b) => Number(a.isKey) - Number(b.isKey))
    .map((input) => ({ path: input.path.slice(0, input.path.length - input.fields.length), fields: input.fields }));
}

/** Whether a step gives a part of the state a new value, which may equal the old one. */
export function replaces({ statement: { expression }, operands }: Step, path: StatePath): boolean {
  if (expression?.operator !== '=' && expression?.operator !== 'clear') return false;
  const [target] = expression.operator === '=' ? operandsOf(expression) : splitCall(expression).receivers;
  const written = target && statePathOf(operands, target);
  return written !== undefined && written.length > 0 && written.every((key, i) => key === path[i]);
}
