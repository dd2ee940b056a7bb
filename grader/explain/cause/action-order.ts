import type { CallAction } from '../../harness/cluster/trial-data.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { type ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import type { ReportedAction } from '../findings.ts';

/** Longer sequences are too long to be a useful hint. */
const LINES_MAX = 9;

/**
 * Lists the actions of a call to a learner's function if their order may be the bug: it persisted (`write`) or sent
 * (`leave`) before changing the state, sent before persisting, or changed the state after other handlers did during its
 * wait (`meanwhile`). Otherwise returns undefined. Implementation-defined fields (`freeFields`) are ignored.
 */
export function describeSuspiciousOrder(
  actions: readonly CallAction[],
  { freeFields, value }: Pick<ProtocolAdapter, 'freeFields' | 'value'>,
): readonly ReportedAction[] | undefined {
  const visible = actions.filter((one) => !('field' in one) || !freeFields.includes(one.field));
  const comesBefore = (kind: CallAction['kind'], other: CallAction['kind']): boolean => {
    const first = visible.findIndex((one) => one.kind === kind);
    return first >= 0 && visible.findLastIndex((one) => one.kind === other) > first;
  };
  const mayBeWrong =
    comesBefore('write', 'change') ||
    comesBefore('leave', 'change') ||
    comesBefore('leave', 'write') ||
    comesBefore('meanwhile', 'change');
  // Drop a trailing wait and merge consecutive ones.
  const lines = visible.filter(
    ({ kind }, i) => kind !== 'wait' || (i < visible.length - 1 && visible[i + 1]?.kind !== 'wait'),
  );
  return mayBeWrong && lines.length <= LINES_MAX ? lines.map((one) => describeAction(one, value)) : undefined;
}

function describeAction(action: CallAction, formatField: ProtocolAdapter['value']): ReportedAction {
  if (action.kind === 'wait') return { kind: 'wait', did: 'waits' };
  if (!('field' in action)) return { kind: action.kind, did: action.says, ...(action.at && { line: action.at.line }) };
  const { kind, field, value } = action;
  return {
    kind,
    field,
    did: `${kind === 'meanwhile' ? 'meanwhile, ' : ''}${field} becomes ${formatField?.(field, value) ?? inlineValue(value ?? null)}`,
  };
}
