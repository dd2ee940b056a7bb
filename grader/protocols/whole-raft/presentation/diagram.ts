import { isRecord } from '../../../harness/kernel/plain.ts';
import type { DiagramAdapter } from '../../../harness/protocol/diagram-adapter.ts';
import { isWrappedMessage, nodeFieldNames, type WholeRaftTypes } from '../trace-types.ts';
import { formatKey, formatValue } from './format-value.ts';

const FIELD_LENGTH_MAX = 48;
const LABEL_LENGTH_MAX = 34;

export const wholeRaftDiagram: DiagramAdapter = {
  fields: (state) =>
    Object.fromEntries(
      Object.entries(state)
        .filter(([field]) => !nodeFieldNames.includes(field))
        .map(([field, value]) => [field, formatValue(value, FIELD_LENGTH_MAX)]),
    ),
  standing: ({ $status }: WholeRaftTypes['state'], eraOf) => {
    if (!$status) return undefined;
    const term = `term ${$status.term}`;
    return $status.isLeader
      ? { era: eraOf(term), role: 'leads', text: `leads ${term}` }
      : { era: eraOf(term), role: 'follows', text: term };
  },
  label: (message) => (isWrappedMessage(message) ? labelOf(message.type, message.$message) : undefined),
  replyLabel: (request, reply) => {
    if (!isWrappedMessage(request)) return undefined;
    return isRecord(reply) ? labelOf('reply', reply) : `reply ${formatValue(reply, LABEL_LENGTH_MAX)}`;
  },
};

/** Adds as many fields to a name as an arrow has room for. Flags and non-empty lists come first, then numbers. */
function labelOf(name: string, content: object): string {
  const fields: readonly (readonly [string, unknown])[] = Object.entries(content);
  const candidates = [
    ...fields.flatMap(([key, value]) => (typeof value === 'boolean' ? [`${formatKey(key)}: ${value}`] : [])),
    ...fields.flatMap(([key, value]) =>
      Array.isArray(value) && value.length > 0 ? [`${formatKey(key)} × ${value.length}`] : [],
    ),
    ...fields.flatMap(([key, value]) => (typeof value === 'number' ? [`${formatKey(key)}: ${value}`] : [])),
  ];
  const labelWith = (count: number): string => `${name}(${candidates.slice(0, count).join(', ')})`;
  const count = candidates.findLastIndex((_, i) => i === 0 || labelWith(i + 1).length <= LABEL_LENGTH_MAX) + 1;
  return count === 0 ? name : labelWith(count);
}
