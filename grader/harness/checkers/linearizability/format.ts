import { withAbridgedStrings } from '../../kernel/abridged-text.ts';
import { canonicalText } from '../../kernel/plain.ts';
import type { KvOperation, KvReply } from '../../node/kv.ts';
import type { Plain } from '../../node/plain.ts';

/** Formats a call as a label, such as `write x 2`. */
export function callText(call: Plain): string {
  const operation = call as unknown as KvOperation | undefined;
  switch (operation?.type) {
    case 'read':
      return `read ${operation.key}`;
    case 'write':
      return `write ${operation.key} ${dataText(operation.value)}`;
    case 'cas':
      return `cas ${operation.key} ${dataText(operation.from)}→${dataText(operation.to)}`;
    default:
      return dataText(call);
  }
}

/** Formats a call as a noun phrase, such as `write of 2 to x`. */
export function callNoun(call: Plain): string {
  const operation = call as unknown as KvOperation | undefined;
  switch (operation?.type) {
    case 'read':
      return `read of ${operation.key}`;
    case 'write':
      return `write of ${dataText(operation.value)} to ${operation.key}`;
    case 'cas':
      return `cas of ${operation.key} from ${dataText(operation.from)} to ${dataText(operation.to)}`;
    default:
      return `call ${dataText(call)}`;
  }
}

/** Formats a result, such as `2`, `ok` or `error 22 (another value)`. */
export function resultText(result: Plain): string {
  const reply = result as unknown as KvReply | undefined;
  switch (reply?.type) {
    case 'read_ok':
      return dataText(reply.value);
    case 'write_ok':
    case 'cas_ok':
      return 'ok';
    case 'error':
      return `error ${reply.code}${{ 20: ' (no value)', 22: ' (another value)' }[reply.code] ?? ''}`;
    default:
      return dataText(result);
  }
}

function dataText(value: unknown): string {
  return withAbridgedStrings(canonicalText(value));
}

const LISTED_MAX = 5;

/** Joins texts as `1`, `1 or 2` or `1, 2 or 3`, abbreviating long lists. */
export function formatAlternatives(texts: readonly string[]): string {
  const shown =
    texts.length > LISTED_MAX
      ? [...texts.slice(0, LISTED_MAX - 1), `one of ${texts.length - LISTED_MAX + 1} others`]
      : texts;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} or ${shown.at(-1) ?? ''}`;
}

/** Formats results, deduplicated and sorted. */
export function resultTexts(results: readonly Plain[]): readonly string[] {
  return [...new Set(results.map(resultText))].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}
