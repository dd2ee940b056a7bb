import { statePathOf, type StatePath } from '../recorder/state-paths.ts';
import { operandsOf, splitCall } from '../recorder/statements.ts';
import type { Step } from './execution-graph.ts';
import { inputsOf } from './inputs-of.ts';
import type { Link } from './link.ts';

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
