import type { Milliseconds, NodeId, RequestId } from '../node/node.ts';
import type { Departure, TraceEvent } from '../trace/events.ts';
import { recallStep, rememberStep } from './calls.ts';
import type { Effect } from './held-node.ts';
import type { Caller, NodeHost, Outgoing } from './node-host.ts';
import type { ParcelName } from './schedule.ts';
import type { Surroundings } from './surroundings.ts';

/** What the way out asks of the fleet. */
export interface Gatekeeper {
  readonly record: (event: TraceEvent) => void;
  readonly hasStopped: () => boolean;
  readonly crash: (host: NodeHost) => void;
}

/** The way of effects out of their nodes: they leave in order, writes hold up what is behind them, crashes fall between them. */
export class Departures {
  readonly #around: Surroundings;
  readonly #fleet: Gatekeeper;
  #settings = 0;
  /** Id of the step in hand, and to whom it has sent, and made RPCs, in order. */
  #cause = 0;
  #posted: NodeId[] = [];
  #called: NodeId[] = [];

  constructor(around: Surroundings, fleet: Gatekeeper) {
    this.#around = around;
    this.#fleet = fleet;
  }

  /** What leaves from now on is named by this step. */
  begin(step: number): void {
    this.#cause = step;
    this.#posted = [];
    this.#called = [];
  }

  /** Timers are no effects: they run while a write is under way. Everything else takes its turn. */
  take(host: NodeHost, effect: Effect): void {
    switch (effect.kind) {
      case 'timer': {
        const setting = ++this.#settings;
        host.timers.set(effect.name, setting);
        return this.#around.plan(
          effect.afterMs === undefined ? host.machine.nextMs() : Math.round(effect.afterMs / host.clockRate),
          { kind: 'timer', node: host, name: effect.name, setting },
        );
      }
      case 'cancel':
        host.timers.delete(effect.name);
        return;
      case 'persist':
        host.outbox.push(rememberStep({ kind: 'write', contents: effect.contents }));
        return;
      case 'reply':
        return this.#takeReply(host, effect.request, effect.reply);
      case 'send': {
        const { timeoutMs, ...departure } = effect;
        if (timeoutMs !== undefined) this.#takeRpc(host, effect, timeoutMs);
        host.outbox.push(rememberStep({ kind: 'leave', departure }));
        return;
      }
      default:
        host.outbox.push(rememberStep({ kind: 'leave', departure: effect }));
    }
  }

  #takeReply(host: NodeHost, id: RequestId, reply: unknown): void {
    const caller = host.callers.get(id);
    if (!caller) return;
    host.callers.delete(id);
    const { request } = caller;
    const departure: Departure =
      caller.kind === 'server'
        ? { kind: 'reply', to: caller.from, request: caller.request, reply, id }
        : { kind: 'answer', request, reply, id };
    host.outbox.push(rememberStep({ kind: 'leave', departure, caller }));
  }

  #takeRpc(host: NodeHost, { id, to }: Extract<Effect, { kind: 'send' }>, timeoutMs: Milliseconds): void {
    host.rpcs.set(id, true);
    // The request itself may still wait for a write, so the call is named by the step that made it.
    const name = this.#nameAmong(this.#called, to);
    this.#around.plan(timeoutMs, { kind: 'give-up', node: host, id, life: host.incarnation, name });
  }

  /** Lets effects leave in order, up to a write that is not finished. */
  flush(host: NodeHost): void {
    while (!host.isWriting && host.outbox.length > 0 && !this.#fleet.hasStopped()) {
      if (host.effectsUntilCrash <= 0) return this.#fleet.crash(host);
      host.effectsUntilCrash--;
      this.#release(host, host.outbox.shift() as Outgoing);
    }
  }

  #release(host: NodeHost, outgoing: Outgoing): void {
    recallStep(outgoing);
    if (outgoing.kind === 'write') {
      this.#fleet.record({ kind: 'leave', at: this.#around.now(), node: host.id, departure: { kind: 'persist' } });
      host.isWriting = true;
      const { contents } = outgoing;
      return this.#around.plan(host.disk.pace.nextMs(), {
        kind: 'written',
        node: host,
        life: host.incarnation,
        contents,
      });
    }
    this.#fleet.record({ kind: 'leave', at: this.#around.now(), node: host.id, departure: outgoing.departure });
    this.#transmit(host, outgoing.departure, outgoing.caller);
  }

  #transmit(host: NodeHost, departure: Departure, caller: Caller | undefined): void {
    const { id: from, incarnation } = host;
    if (departure.kind === 'send') {
      const { to, message, id } = departure;
      this.#around.post({
        name: this.#nameAmong(this.#posted, to),
        from,
        to,
        label: message.type,
        message,
        id,
        incarnation,
      });
    } else if (departure.kind === 'reply' && caller?.kind === 'server' && caller.call) {
      const { to, request, reply } = departure;
      const back = { value: reply, incarnation: caller.call.incarnation };
      this.#around.post({
        name: this.#nameAmong(this.#posted, to),
        from,
        to,
        label: `${request.type} reply`,
        message: request,
        id: caller.call.id,
        incarnation,
        reply: back,
      });
    }
  }

  #nameAmong(earlier: NodeId[], to: NodeId): ParcelName {
    const nth = earlier.filter((other) => other === to).length;
    earlier.push(to);
    return { cause: this.#cause, to, nth };
  }
}
