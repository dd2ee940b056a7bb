import { canonicalText, frozenCopy } from '../kernel/plain.ts';
import type { Behaviour } from '../node/behaviour.ts';
import { andThen } from '../node/eventually.ts';
import {
  RpcTimeout,
  type Context,
  type Message,
  type Milliseconds,
  type NodeEvent,
  type NodeId,
  type NodeProgram,
  type RequestId,
} from '../node/node.ts';
import type { ShellPart, View } from './shell-part.ts';
import { defaultByzantineStrategy } from './default-strategy.ts';
import { createForger, type ForgeryOptions } from './forger.ts';

/** The wrapper's own state, stored in the server's state under `shell`. */
interface WrapperState {
  /** Distinct messages received so far, used as material for forgeries. */
  readonly heard: Message[];
  /** Keys of the messages that the wrapper itself has sent, so that each is sent only once. */
  readonly said: string[];
  /** Delayed messages, by the name of the timer that releases them. */
  readonly held: Record<string, { readonly to: NodeId; readonly message: Message }>;
  /** The sender of each request, for addressing its reply. */
  readonly asked: Record<RequestId, NodeId>;
  /** Numbers the delay timers, and selects the value to flip under `bit-flip`. */
  count: number;
}

type WrappedState = object & { shell: WrapperState };

/**
 * Limit on stored messages. The wrapper only forges messages in response to those it stores, so this also bounds its
 * traffic.
 */
const MAX_STORED_MESSAGES = 64;

const DELAY_TIMER_PREFIX = 'shell holds ';

/**
 * Makes a program Byzantine by rewriting its outgoing messages and replies according to `behaviour`. The wrapper can
 * only sign with its own server's key. `strategy` implements the behaviours.
 *
 * The result is an ordinary node program that keeps its data in the node's state, so replay, exploration and isolation
 * need no special support.
 */
export function wrapByzantine(
  program: NodeProgram<object>,
  behaviour: Behaviour,
  forgery: ForgeryOptions,
  strategy: ShellPart = defaultByzantineStrategy,
): NodeProgram<object> {
  // A puppet runs no code. The test injects messages in its name.
  if (behaviour.do === 'puppet') return { fresh: () => ({}), durable: [], step: () => undefined };
  const { afterStep } = program;
  const createWrapper = (state: object, context: Context): ByzantineWrapper =>
    new ByzantineWrapper((state as WrappedState).shell, behaviour, { forgery, strategy }, context);
  return {
    ...program,
    handlesTimer: () => true,
    fresh: (id, peers, incarnation) =>
      Object.assign(program.fresh(id, peers, incarnation), {
        shell: { heard: [], said: [], held: {}, asked: {}, count: 0 } satisfies WrapperState,
      }),
    step: (state, event, context) => {
      const wrapper = createWrapper(state, context);
      if (event.kind === 'timer' && event.name.startsWith(DELAY_TIMER_PREFIX)) return wrapper.sendDelayed(event.name);
      const forgedReply = event.kind === 'message' ? wrapper.receive(event) : undefined;
      if (forgedReply !== undefined) return forgedReply;
      return andThen(program.step(state, event, wrapper.context), (result) =>
        event.kind === 'message' ? wrapper.rewriteResult(event, result) : result,
      );
    },
    ...(afterStep && {
      afterStep: (state, before, context) => afterStep(state, before, createWrapper(state, context).context),
    }),
  };
}

/** Intercepts one step of the wrapped program. */
class ByzantineWrapper {
  /** The intercepting context passed to the wrapped program. */
  readonly context: Context;
  readonly #state: WrapperState;
  readonly #behaviour: Behaviour;
  readonly #strategy: ShellPart;
  readonly #forgery: ForgeryOptions;
  readonly #realContext: Context;

  constructor(
    state: WrapperState,
    behaviour: Behaviour,
    { forgery, strategy }: { readonly forgery: ForgeryOptions; readonly strategy: ShellPart },
    realContext: Context,
  ) {
    this.#state = state;
    this.#behaviour = behaviour;
    this.#strategy = strategy;
    this.#forgery = forgery;
    this.#realContext = realContext;
    this.context = this.#createContext(realContext);
  }

  /**
   * Records an incoming message and sends any forgeries that it triggers. Returns a forged reply if the wrapped program
   * is to be bypassed.
   */
  receive({ from, message }: Extract<NodeEvent, { kind: 'message' }>): unknown {
    const { heard, asked } = this.#state;
    const { request } = this.#realContext;
    if (request !== undefined) asked[request] = from;
    const isNew =
      heard.length < MAX_STORED_MESSAGES && !heard.some((one) => canonicalText(one) === canonicalText(message));
    if (isNew) heard.push(message);
    // `says` lists extra messages to send, and `grants` is a forged reply.
    const { says, grants } = this.#strategy.hears(this.#behaviour, { from, message }, this.#strategyContext());
    // Don't react to duplicates.
    if (isNew) for (const { to, message: outgoing } of says) this.#sendOnce(outgoing, to);
    return grants;
  }

  /** Rewrites a handler's return value, which is its reply to the current message. */
  rewriteResult({ from }: Extract<NodeEvent, { kind: 'message' }>, result: unknown): unknown {
    return result === undefined ? undefined : this.#rewriteReply(from, result);
  }

  sendDelayed(timer: string): void {
    const { held } = this.#state;
    const delayed = held[timer];
    Reflect.deleteProperty(held, timer);
    if (delayed) this.#realContext.send(delayed.to, delayed.message);
  }

  // Interception of the wrapped program's output.

  #send(to: NodeId, message: Message): void {
    for (const outgoing of this.#rewriteMessage(to, message)) {
      if (this.#behaviour.do === 'delay') this.#delay(to, outgoing, this.#behaviour.byMs);
      else this.#realContext.send(to, outgoing);
    }
  }

  #rpc(to: NodeId, original: Message, timeoutMs: Milliseconds = 1000): Promise<unknown> {
    const realContext = this.#realContext;
    const behaviour = this.#behaviour;
    // An RPC has a single reply, so only the first rewritten message is sent.
    const [message] = this.#rewriteMessage(to, original);
    if (message === undefined)
      return realContext.after(timeoutMs).then(() => Promise.reject(new RpcTimeout(to, original.type, timeoutMs)));
    return behaviour.do === 'delay'
      ? realContext.after(behaviour.byMs).then(() => realContext.rpc(to, message, timeoutMs))
      : realContext.rpc(to, message, timeoutMs);
  }

  #rewriteMessage(to: NodeId, original: Message): readonly Message[] {
    return this.#strategy.sends(
      this.#behaviour,
      { to, message: frozenCopy(original, undefined, 'the message') },
      this.#strategyContext(),
    );
  }

  #strategyContext(): View {
    const { id, peers } = this.#realContext;
    const state = this.#state;
    // The counter is part of the state. Incrementing it needlessly would make equivalent states look different.
    const count = this.#behaviour.do === 'bit-flip' ? state.count++ : state.count;
    return { self: id, peers, count, lies: createForger(this.#forgery, id, state.heard) };
  }

  #delay(to: NodeId, message: Message, byMs: Milliseconds): void {
    const timer = `${DELAY_TIMER_PREFIX}${this.#state.count++}`;
    this.#state.held[timer] = { to, message };
    this.#realContext.setTimer(timer, byMs);
  }

  #sendOnce(message: Message, to: NodeId): void {
    const { said } = this.#state;
    const key = canonicalText([message, to]);
    if (said.includes(key)) return;
    said.push(key);
    this.#realContext.send(to, message);
  }

  /**
   * Returns the reply to send, or undefined to drop it. `from` is undefined for an external client, whose replies may
   * be dropped but are never forged.
   */
  #rewriteReply(from: NodeId | undefined, reply: unknown): unknown {
    if (from === undefined)
      return this.#behaviour.do === 'silent' || this.#behaviour.do === 'selective' ? undefined : reply;
    return this.#strategy.replies(
      this.#behaviour,
      { to: from, reply: frozenCopy(reply, undefined, 'the reply') },
      this.#strategyContext(),
    )[0];
  }

  #reply(response: unknown, request: RequestId | undefined = this.#realContext.request): void {
    if (request === undefined) return;
    const { asked } = this.#state;
    const rewritten = this.#rewriteReply(asked[request], response);
    Reflect.deleteProperty(asked, request);
    if (rewritten !== undefined) this.#realContext.reply(rewritten, request);
  }

  #createContext(realContext: Context): Context {
    return {
      id: realContext.id,
      peers: realContext.peers,
      request: realContext.request,
      get disk() {
        return realContext.disk;
      },
      send: (to, message) => this.#send(to, message),
      rpc: (to, message, timeoutMs) => this.#rpc(to, message, timeoutMs),
      reply: (response, request) => this.#reply(response, request),
      persist: () => realContext.persist(),
      after: (ms) => realContext.after(ms),
      work: () => realContext.work(),
      runExclusive: (task) => realContext.runExclusive(task),
      setTimer: (name, afterMs) => realContext.setTimer(name, afterMs),
      cancelTimer: (name) => realContext.cancelTimer(name),
      now: () => realContext.now(),
      random: () => realContext.random(),
      apply: (index, entry, result) => realContext.apply(index, entry, result),
      decide: (value) => realContext.decide(value),
    };
  }
}
