import { decode, encode, type Json } from '../../harness/kernel/codec.ts';
import { frozenCopy, isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { Body } from './wire.ts';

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
