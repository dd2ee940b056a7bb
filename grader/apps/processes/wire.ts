import { tryParseJson } from '../../base/try-parse-json.ts';
import { decode, encode, type Json } from '../../harness/kernel/json.ts';
import { isRecord, frozenCopy } from '../../harness/kernel/plain.ts';
import { errorCodes } from '../../harness/node/kv.ts';
import type { Message } from '../../harness/node/node.ts';

/**
 * A message in Maelstrom's wire protocol, sent as one JSON object per line. See doc/protocol.md in
 * https://github.com/jepsen-io/maelstrom.
 */

export interface Envelope<B = Body> {
  readonly src: string;
  readonly dest: string;
  readonly body: B;
}

export interface Body {
  readonly type: string;
  /** Unique among its sender's messages; every request has one. */
  readonly msg_id?: number;
  /** The `msg_id` of the request that this answers. */
  readonly in_reply_to?: number;
  readonly [field: string]: unknown;
}

export function errorBody(name: keyof typeof errorCodes, text: string): Body {
  return { type: 'error', code: errorCodes[name].code, text };
}

export type ParsedLine<B = Body> =
  | { readonly envelope: Envelope<B> }
  /** `replyTo` is set if the sender and message id are readable, so that an error reply can be sent. */
  | { readonly problem: string; readonly replyTo?: { readonly src: string; readonly msgId: number } };

/** Parses one line whose body uses the reserved keys, or describes why it is invalid. */
export function parseLine(line: string): ParsedLine {
  return parseEnvelope(line, []) as ParsedLine;
}

/** Like `parseLine`, but a message to one of `servers` may have any body. */
export function parseEnvelope(line: string, servers: readonly string[]): ParsedLine<unknown> {
  const value = tryParseJson(line);
  if (value === undefined) return { problem: 'it is not JSON' };
  if (!isRecord(value)) return { problem: 'it is not a JSON object' };
  const { src, dest, body } = value;
  const problem = validateEnvelope(value, servers);
  if (problem === null) return { envelope: { src, dest, body } as Envelope<unknown> };
  const msgId = isRecord(body) ? body['msg_id'] : undefined;
  return { problem, ...(typeof src === 'string' && isInteger(msgId) && { replyTo: { src, msgId } }) };
}

function validateEnvelope(
  { src, dest, body }: Readonly<Record<string, unknown>>,
  servers: readonly string[],
): string | null {
  if (typeof src !== 'string') return '`src` is not a string';
  if (typeof dest !== 'string') return '`dest` is not a string';
  if (servers.includes(dest)) return body === undefined ? '`body` is missing' : null;
  if (!isRecord(body)) return '`body` is not an object';
  if (typeof body['type'] !== 'string') return "the body's `type` is not a string";
  for (const field of ['msg_id', 'in_reply_to']) {
    if (body[field] !== undefined && !isInteger(body[field])) return `the body's \`${field}\` is not a whole number`;
  }
  return null;
}

function isInteger(value: unknown): value is number {
  return Number.isSafeInteger(value);
}

/**
 * Builds the body of a request between nodes. The payload is nested so that its fields can't clash with Maelstrom's,
 * and its type is repeated outside for Maelstrom's log:
 *
 * `{ "type": "AppendEntries", "msg_id": 7, "message": { "type": "AppendEntries", ... } }`
 * `{ "type": "AppendEntries reply", "in_reply_to": 7, "reply": { "term": 3, "success": true } }`
 *
 * Values that JSON lacks, such as Map, Set and undefined, use the harness's codec.
 */
export function requestBody(message: Message, msgId: number): Body {
  return { type: message.type, msg_id: msgId, message: encode(message) };
}

export function replyBody(request: Message, reply: unknown): Body {
  return { type: `${request.type} reply`, reply: encode(reply) };
}

/** Extracts the message from a request body. Undefined if it is missing or malformed. */
export function extractMessage(body: Body): Message | undefined {
  const message = tryDecode(body['message']);
  return isRecord(message) && typeof message['type'] === 'string' ? (message as unknown as Message) : undefined;
}

/** Extracts the reply from a body, if present. It is wrapped because the reply itself may be undefined. */
export function extractReply(body: Body): { readonly value: unknown } | undefined {
  return Object.hasOwn(body, 'reply') ? { value: tryDecode(body['reply']) } : undefined;
}

/** Returns undefined if the sender didn't encode the value correctly. */
function tryDecode(json: unknown): unknown {
  try {
    return frozenCopy(decode(json as Json));
  } catch {
    return undefined;
  }
}
