import { errorCodes, isDefinite, type KvOperation } from '../../../harness/node/kv.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { replyFields } from '../lin-kv.ts';
import type { Body } from '../wire.ts';

/** An operation's outcome as its client saw it, in Jepsen's terms. */
export type Outcome =
  /** The operation took effect and returned this result. */
  | { readonly type: 'ok'; readonly result: Plain }
  /** The operation had no effect and never will. Includes unanswered reads. */
  | { readonly type: 'fail'; readonly why: string }
  /** Unknown: the operation may have taken effect, may do so later, or may never. */
  | { readonly type: 'info'; readonly why: string };

/** Error codes that reveal the store's state, and so count as results. */
const resultCodes: Readonly<Record<KvOperation['type'], readonly unknown[]>> = {
  read: [errorCodes['key-does-not-exist'].code],
  write: [],
  cas: [errorCodes['key-does-not-exist'].code, errorCodes['precondition-failed'].code],
};

/**
 * Classifies a reply, or a timeout (null), like Maelstrom's lin-kv client, with one difference. Maelstrom discards
 * reads and compare-and-set (cas) operations that end in error 20 (missing key) or 22 (failed precondition), so a store
 * could lose all its data unnoticed. Here those errors are checked as results.
 */
export function outcomeOf(operation: KvOperation, reply: Body | null): Outcome {
  // A read has no effect, so an unknown outcome can safely count as a failure.
  const unknown = (why: string): Outcome => ({ type: operation.type === 'read' ? 'fail' : 'info', why });
  if (reply === null) return unknown('the request timed out');
  if (reply.type === `${operation.type}_ok`) {
    return {
      type: 'ok',
      result: operation.type === 'read' ? { type: reply.type, value: reply['value'] as Plain } : { type: reply.type },
    };
  }
  const code = reply['code'];
  if (resultCodes[operation.type].includes(code))
    return { type: 'ok', result: { type: 'error', code: code as number } };
  const why = `error ${String(code)}${typeof reply['text'] === 'string' ? `: ${reply['text']}` : ''}`;
  return isDefinite(code) ? { type: 'fail', why } : unknown(why);
}

/** Describes how a reply violates Maelstrom's schemas, or returns null if it is valid. */
export function replyProblem({ type }: KvOperation, reply: Body): string | null {
  if (reply.type === 'error')
    return Number.isInteger(reply['code']) ? null : 'an error needs a whole number as its `code`';
  if (reply.type !== `${type}_ok`) return `a ${type} is answered by \`${type}_ok\` or \`error\``;
  const allowed = ['type', 'msg_id', 'in_reply_to', ...(replyFields[reply.type] ?? [])];
  const unexpected = Object.keys(reply).find((field) => !allowed.includes(field));
  if (unexpected !== undefined) return `a \`${reply.type}\` has no field \`${unexpected}\``;
  return type === 'read' && reply['value'] === undefined ? 'a `read_ok` needs a `value`' : null;
}
