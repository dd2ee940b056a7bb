import { canonicalText } from '../../harness/kernel/plain.ts';
import { isKvRequest, type KvOperation, type KvOutcome, type KvReply, type KvRequest } from '../../harness/node/kv.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';

/** Reply types without a payload. */

const ackTypes = ['write_ok', 'cas_ok'];

/** Formats a key-value operation, such as `write x = 1 (C1, request 2)`. Returns undefined for other messages. */
export function describeOperation(message: unknown): string | undefined {
  const candidate = (message ?? {}) as { readonly type: string; readonly key?: unknown };
  if (!isKvRequest(candidate) || typeof candidate.key !== 'string') return undefined;
  // An operation has no client id until the client sends it.
  const kv: KvOperation & Partial<KvRequest> = candidate;
  const clientSuffix =
    kv.clientId === undefined ? '' : ` (${formatValue(kv.clientId)}, request ${formatValue(kv.seq)})`;
  switch (kv.type) {
    case 'read':
      return `read ${kv.key}${clientSuffix}`;
    case 'write':
      return `write ${kv.key} = ${formatValue(kv.value)}${clientSuffix}`;
    case 'cas':
      return `cas ${kv.key} from ${formatValue(kv.from)} to ${formatValue(kv.to)}${clientSuffix}`;
  }
}

/** Formats a key-value reply, such as `read_ok 1` or `error 11`. Returns undefined for other values. */
export function describeKvReply(reply: unknown): string | undefined {
  const kv = (reply ?? {}) as KvReply;
  if (kv.type === 'error') return `error ${formatValue(kv.code)}`;
  if (kv.type === 'read_ok') return `read_ok ${formatValue(kv.value)}`;
  return ackTypes.includes(kv.type) ? kv.type : undefined;
}

/** Formats a `KvOutcome`. Returns undefined for other values. */
export function describeOutcome(answer: unknown): string | undefined {
  const kv = (answer ?? {}) as KvOutcome;
  switch (kv.type) {
    case 'ok':
      return describeKvReply(kv.result) ?? formatValue(kv.result);
    case 'fail':
      return `definitely failed, error ${formatValue(kv.code)}`;
    case 'info':
      return 'outcome unknown';
    default:
      return undefined;
  }
}

function formatValue(value: unknown): string {
  if (typeof value === 'object') return inlineValue(value);
  const full = canonicalText(value).replaceAll('"', '');
  // A value that is padded to fill a log differs from others only at its start.
  const unpadded = full.replace(/(\.{7})\.+$/, '$1…');
  return unpadded.length > 60 ? `${unpadded.slice(0, 57)}…` : unpadded;
}
