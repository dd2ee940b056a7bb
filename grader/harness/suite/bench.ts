import type { Fault } from '../cluster/fault.ts';
import { isSleep, type Effect, type HeldNode, type StepInput } from '../cluster/held-node.ts';
import { isEqual, isRecord } from '../kernel/plain.ts';
import type { Milliseconds } from '../node/node.ts';
import type { Departure, StateCopy } from '../trace/events.ts';

/**
 * One call of an exported function. A handler gets the state before `with` and the context after it.
 * `parts.machine.applyCommitted` names another part's: what happens to the state between two calls.
 */
export interface Call {
  readonly call: string;
  readonly with?: unknown;
  /** What follows the state where it is no handler and gets no context, such as an accessor of the log; all that a pure function of several arguments gets. */
  readonly args?: readonly unknown[];
  /**
   * The place, from 0, of an earlier call of the row: `with` is then its result, with the fields of
   * `with` laid over it. Or such places for some of those fields.
   */
  readonly resultOf?: number | Readonly<Record<string, number>>;
  /** Fields of the state that others have changed before it. */
  readonly sets?: Readonly<Record<string, unknown>>;
  /** The field of the state that it is about, such as `machine`: it gets that before `with`, and nothing else. */
  readonly on?: string;
  /** It is asked without a state: it gets `with` and the context. */
  readonly stateless?: true;
  /** This server's clock when it is called; 0 unless given. */
  readonly atMs?: Milliseconds;
  /** It may wait for what other servers answer: on a bench, until a later call hands over their answer. */
  readonly mayWait?: true;
  /** So many timers fire during it, the ends of the machine's work among them; the others only when the next call has been made. All unless given. */
  readonly timers?: number;
  /** Must throw an error of its own: then the result is `refused`, and what it returned otherwise. */
  readonly refused?: true;
  /** Whoever gets the result changes what lies in it, as deep as it goes; whoever judges it sees it as it was. */
  readonly spoiled?: true;
}

/** How a call on the bench ended. */
export interface Performed {
  /** What it returned, or what its promise resolved to. */
  readonly result: unknown;
  readonly state: StateCopy;
  /** What left the node, in order. */
  readonly effects: readonly Departure[];
  readonly output: readonly string[];
  readonly fault?: Fault;
  /** Its promise has not settled, though nothing is left to wait for. */
  readonly isPending: boolean;
}

type Due = Pick<StepInput, 'event' | 'settle' | 'disk'>;

/** Code that goes on for ever by itself is left alone after so many steps, until the next call. */
const STEPS_MAX = 200;

/** One node on a bench: handlers are called one by one, and every write succeeds at once. */
export class Bench {
  readonly #held: HeldNode;
  #disk: StateCopy;
  #state: StateCopy;
  #requests = 0;
  /** RPCs that have no answer yet. */
  readonly #asked = new Set<Extract<Effect, { kind: 'send' }>>();
  /** Timers that had not fired when the code was left alone, or when the next call came. */
  #left: Effect[] = [];

  constructor(held: HeldNode) {
    this.#held = held;
    this.#disk = held.durable;
    this.#state = held.born;
  }

  async perform(message: Call): Promise<Performed> {
    const request = ++this.#requests;
    const now = message.atMs ?? 0;
    let last = await this.#held.step({ event: { kind: 'client', message }, now, disk: this.#disk, request });
    const effects: Departure[] = [];
    const output: string[] = [...last.output];
    const waiting: Effect[] = [...this.#left.splice(0), ...last.effects];
    const take = async (due: Due): Promise<void> => {
      last = await this.#held.step({ now, ...due });
      output.push(...last.output);
      waiting.push(...last.effects);
    };
    const awaited = this.#awaitedIn(message);
    // Code that awaits `ctx.rpc` may leave the handler of answers empty: in a cluster, nobody calls it.
    const isPassedOn =
      awaited !== undefined &&
      !last.fault &&
      last.effects.length === 0 &&
      isEqual(last.after, { ...this.#state, ...message.sets });
    if (isPassedOn) await take(awaited);
    let result: unknown;
    let steps = 0;
    let timers = message.timers ?? Infinity;
    for (let effect = waiting.shift(); effect !== undefined && !last.fault; effect = waiting.shift()) {
      // Then the result is that of the call which has waited.
      if (effect.kind === 'reply' && (effect.request === request || isPassedOn)) result = effect.reply;
      if (effect.kind === 'send' && effect.timeoutMs !== undefined) this.#asked.add(effect);
      effects.push(...departureOf(effect));
      const due = this.#dueBy(effect, waiting);
      if (!due) continue;
      if (++steps > STEPS_MAX || (effect.kind === 'timer' && timers-- <= 0)) {
        if (effect.kind === 'timer') this.#left.push(effect);
        continue;
      }
      await take(due);
    }
    this.#state = last.after;
    return {
      result,
      state: last.after,
      effects,
      output,
      isPending: last.pending === 'handler',
      ...(last.fault && { fault: last.fault }),
    };
  }

  /** Where a call hands over the answer to an open RPC, the end of that RPC. */
  #awaitedIn({ with: answer }: Call): Due | undefined {
    if (!isRecord(answer)) return undefined;
    const { from, request, reply } = answer;
    const rpc = [...this.#asked].find(({ to, message }) => to === from && isEqual(saidIn(message), saidIn(request)));
    if (!rpc) return undefined;
    this.#asked.delete(rpc);
    return {
      event: { kind: 'reply', from: rpc.to, request: rpc.message, reply },
      settle: { kind: 'reply', id: rpc.id, reply },
      disk: this.#disk,
    };
  }

  /** What the node hears of next: on a bench a write is done at once, what code waits for with `ctx.after` is over, and a timer fires unless it is set anew or cancelled. */
  #dueBy(effect: Effect, later: readonly Effect[]): Due | undefined {
    if (effect.kind === 'timer') {
      const isMoved =
        !isSleep(effect.name) &&
        later.some((other) => (other.kind === 'timer' || other.kind === 'cancel') && other.name === effect.name);
      return isMoved ? undefined : { event: { kind: 'timer', name: effect.name }, disk: this.#disk };
    }
    if (effect.kind !== 'persist') return undefined;
    this.#disk = effect.contents;
    return { event: { kind: 'durable' }, settle: { kind: 'written' }, disk: this.#disk };
  }
}

/** A flag that is off says as much as none, as with `preVote: false`. */
function saidIn(message: unknown): unknown {
  return isRecord(message)
    ? Object.fromEntries(Object.entries(message).filter(([, value]) => value !== undefined && value !== false))
    : message;
}

/** Timers leave nothing behind on a bench. */
function departureOf(effect: Effect): readonly Departure[] {
  switch (effect.kind) {
    case 'timer':
    case 'cancel':
      return [];
    case 'persist':
      return [{ kind: 'persist' }];
    case 'reply':
      return [{ kind: 'answer', request: null, reply: effect.reply, id: effect.request }];
    case 'send': {
      const { timeoutMs: _timeoutMs, ...departure } = effect;
      return [departure];
    }
    default:
      return [effect];
  }
}
