import { isClient, type Context, type Message, type NodeEvent, type NodeId } from './node.ts';

/** Wraps a node's context in a `Proxy` that replaces some of its members. */
export function withOverrides<C extends Context>(ctx: C, overrides: Partial<Context>): C {
  return new Proxy(ctx, {
    get(target, key) {
      if (Object.hasOwn(overrides, key)) return Reflect.get(overrides, key) as unknown;
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}

/** An upper bound on sender codes. A sender's code is twice its number, plus 1 for a client. */
const SENDER_CODES = 4096;

export function senderOfEvent(event: NodeEvent): NodeId | undefined {
  return event.kind === 'message' ? event.from : undefined;
}

/**
 * For protocols whose nodes receive only messages: changes `ctx` in place so that a reply for which `isMessage` holds is
 * also sent to the request's sender. The reply itself still resolves an RPC.
 *
 * A saved `ctx.request` must lead back to the sender without any state, so it is a negative number that encodes both.
 */
export function sendRepliesAsMessages(
  ctx: Context,
  sender: NodeId | undefined,
  isMessage: (response: unknown) => response is Message,
): void {
  const reply = ctx.reply.bind(ctx);
  const plainRequest = ctx.request;
  const code = sender === undefined || sender === ctx.id ? NaN : 2 * Number(sender.slice(1)) + Number(isClient(sender));
  const request = plainRequest !== undefined && code > 0 ? -(plainRequest * SENDER_CODES + code) : plainRequest;
  const replyAndSend: Context['reply'] = (response, id = request) => {
    if (id === undefined || !(id < 0)) return reply(response, id);
    const senderCode = -id % SENDER_CODES;
    if (isMessage(response)) ctx.send(`${senderCode % 2 === 1 ? 'C' : 'S'}${senderCode >> 1}`, response);
    reply(response, Math.floor(-id / SENDER_CODES));
  };
  Object.assign(ctx, { request, reply: replyAndSend });
}
