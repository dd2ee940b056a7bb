import { isRecord } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/short.ts';

/** Formats a command, for example `put x a (c1, request 3)`. */
export function commandText(command: unknown): string {
  if (!isRecord(command)) return short(command);
  const { op, key, value, expected, clientId, seq } = command as Partial<
    Record<'op' | 'key' | 'value' | 'expected' | 'clientId' | 'seq', unknown>
  >;
  if (typeof op !== 'string') return short(command);
  const operands =
    op === 'cas'
      ? ` ${short(expected)}→${short(value)}`
      : op === 'put' && value !== undefined && value !== key
        ? ` ${short(value)}`
        : '';
  return `${op}${key === undefined ? '' : ` ${short(key)}`}${operands}${clientId === undefined ? '' : ` (${short(clientId)}, request ${short(seq)})`}`;
}
