import { isRecord } from '../../harness/kernel/plain.ts';
import { errorCodes } from '../../harness/node/kv.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';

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
