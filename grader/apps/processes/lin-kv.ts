import { canonicalText, isRecord } from '../../harness/kernel/plain.ts';
import type { KvRequest } from '../../harness/node/kv.ts';
import type { Message } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Body } from './wire.ts';

/** The required fields and the success reply type of each request. */
const operations = {
  read: { requiredFields: ['key'], ok: 'read_ok' },
  write: { requiredFields: ['key', 'value'], ok: 'write_ok' },
  cas: { requiredFields: ['key', 'from', 'to'], ok: 'cas_ok' },
} as const;

/** The fields allowed in each reply besides `type`. Maelstrom fails a run on any extra field. */
export const replyFields: Readonly<Record<string, readonly string[]>> = {
  read_ok: ['value'],
  write_ok: [],
  cas_ok: [],
  error: ['code', 'text'],
};

/**
 * Translates Maelstrom's lin-kv messages. The program receives each key as canonical JSON text with sorted object
 * keys: `0` for 0 and `"0"` for "0". The client's name and message id serve as its session and sequence number (Raft
 * §8): a client has one request outstanding, and its ids increase.
 */
export const linKv = {
  types: Object.keys(operations),
  /** Converts a request body to the program's message, or explains why it is malformed. */
  toMessage: (from: string, body: Body & { readonly msg_id: number }): Message | { readonly problem: string } => {
    const type = body.type as keyof typeof operations;
    const missing = operations[type].requiredFields.find((field) => body[field] === undefined);
    if (missing !== undefined) return { problem: `a ${type} needs \`${missing}\`` };
    const common = { key: canonicalText(body['key']), clientId: from, seq: body.msg_id };
    switch (type) {
      case 'read':
        return { type, ...common } satisfies KvRequest;
      case 'write':
        return { type, ...common, value: body['value'] as Plain } satisfies KvRequest as Message;
      case 'cas':
        return { type, ...common, from: body['from'] as Plain, to: body['to'] as Plain } satisfies KvRequest as Message;
    }
  },
  /** Converts the program's reply to a body, or explains why it is invalid. The caller adds the message ids. */
  toBody: (request: Message, reply: unknown): Body | { readonly problem: string } => {
    if (!isRecord(reply) || typeof reply['type'] !== 'string') return { problem: 'it is not an object with a `type`' };
    const { type } = reply;
    const { ok } = operations[request.type as keyof typeof operations];
    if (type !== ok && type !== 'error')
      return { problem: `its type is \`${type}\`; a ${request.type} is answered by \`${ok}\` or \`error\`` };
    if (type === 'error' && !Number.isInteger(reply['code']))
      return { problem: 'an error needs a whole number as its `code`' };
    if (type === 'read_ok' && reply['value'] === undefined)
      return { problem: 'a `read_ok` needs a `value`; a missing key is error 20' };
    const fields = (replyFields[type] ?? []).filter((field) => reply[field] !== undefined);
    const unserializable = fields.find((field) => !isJson(reply[field]));
    if (unserializable !== undefined) return { problem: `its \`${unserializable}\` can't be written as JSON` };
    return { type, ...Object.fromEntries(fields.map((field) => [field, reply[field]])) } satisfies Body;
  },
};

/** Whether JSON can represent the value without loss. */
function isJson(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || value === null)
    return value === null || typeof value === 'string' || typeof value === 'boolean';
  if (value instanceof Map || value instanceof Set) return false;
  return Object.values(value).every(isJson);
}
