import { isRecord } from '../../harness/kernel/plain.ts';
import { inlineValue, valueText } from '../../harness/protocol/value-text.ts';

const OPERANDS: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['noop', []],
  ['get', ['key']],
  ['delete', ['key']],
  ['put', ['key', 'value']],
  ['cas', ['key', 'expected', 'value']],
]);

/** Formats a command, for example `put x a (c1, request 3)`. */
export function commandText(command: unknown, operandText: (operand: unknown) => string = wordOrLiteral): string {
  if (!isRecord(command)) return inlineValue(command);
  const { op, key, value, expected, clientId, seq } = command;
  if (typeof op !== 'string') return inlineValue(command);
  const operands =
    op === 'cas'
      ? ` ${operandText(expected)}→${operandText(value)}`
      : op === 'put' && value !== undefined && value !== key
        ? ` ${operandText(value)}`
        : '';
  const client = clientId === undefined ? '' : ` (${operandText(clientId)}, request ${operandText(seq)})`;
  return `${op}${key === undefined ? '' : ` ${operandText(key)}`}${operands}${client}`;
}

/** Recognizes only a command with exactly its operation's fields, so that any other is shown field by field. */
export function commandNotation(value: Readonly<Record<string, unknown>>): string | undefined {
  const operands = OPERANDS.get(value['op']);
  if (!operands) return undefined;
  const fields = ['op', ...operands, ...('clientId' in value ? ['clientId', 'seq'] : [])];
  const isExact = Object.keys(value).length === fields.length && fields.every((field) => value[field] !== undefined);
  return isExact ? commandText(value) : undefined;
}

/** Only a single word can do without quotes. */
function wordOrLiteral(operand: unknown): string {
  return typeof operand === 'string' && /^\w+$/.test(operand) ? inlineValue(operand) : valueText(operand);
}
