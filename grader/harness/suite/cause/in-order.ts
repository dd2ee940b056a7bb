import type { Doing } from '../../cluster/trial-data.ts';
import { short } from '../../kernel/short.ts';
import { type Lore } from '../../protocol/lore.ts';
import type { Done } from '../outcome.ts';

/** More than that nobody reads. */
const LINES_MAX = 9;

/**
 * What a call did, in order, where the order may be the mistake: something was written or sent before the state had changed, or it changed
 * while the call waited. Undefined for all others. What the code keeps for itself is left out.
 */
export function inOrder(
  doings: readonly Doing[],
  { freeFields, value }: Pick<Lore, 'freeFields' | 'value'>,
): readonly Done[] | undefined {
  const told = doings.filter((one) => !('field' in one) || !freeFields.includes(one.field));
  const comesBefore = (kind: Doing['kind'], other: Doing['kind']): boolean => {
    const first = told.findIndex((one) => one.kind === kind);
    return first >= 0 && told.findLastIndex((one) => one.kind === other) > first;
  };
  const mayBeWrong =
    comesBefore('write', 'change') ||
    comesBefore('leave', 'change') ||
    comesBefore('leave', 'write') ||
    comesBefore('meanwhile', 'change');
  // That it waits at last, or twice on end, says nothing.
  const lines = told.filter(({ kind }, i) => kind !== 'wait' || (i < told.length - 1 && told[i + 1]?.kind !== 'wait'));
  return mayBeWrong && lines.length <= LINES_MAX ? lines.map((one) => lineOf(one, value)) : undefined;
}

function lineOf(doing: Doing, valueOf: Lore['value']): Done {
  if (doing.kind === 'wait') return { kind: 'wait', did: 'waits' };
  if (!('field' in doing)) return { kind: doing.kind, did: doing.says, ...(doing.at && { line: doing.at.line }) };
  const { kind, field, value } = doing;
  return {
    kind,
    field,
    did: `${kind === 'meanwhile' ? 'meanwhile, ' : ''}${field} becomes ${valueOf?.(field, value) ?? short(value ?? null)}`,
  };
}
