import type { Milliseconds, NodeId, RequestId } from '../node/node.ts';
import type { EmittedEffect, TraceEvent } from '../trace/events.ts';
import { restoreStepOf, trackOriginStep } from './calls.ts';
import type { Effect } from './hosted-node.ts';
import type { Caller, NodeHost, Outgoing } from './node-host.ts';
import type { MessageRef } from './schedule.ts';
import type { FleetEnvironment } from './fleet-environment.ts';

/** Callbacks into the `Fleet`, which runs all nodes of a simulation and records the trace. */
export interface DispatcherHooks {
  readonly record: (event: TraceEvent) => void;
  readonly hasStopped: () => boolean;
  readonly crash: (host: NodeHost) => void;
}

/**
 * Emits each node's effects (sends, replies, disk writes, ...) in order. A write blocks the effects after it until it
 * completes, and a crash can occur between any two. Each emitted effect is traced as a `leave` event, whose `departure`
 * field holds the effect.
 */
export class EffectDispatcher {
  readonly #environment: FleetEnvironment;
  readonly #hooks: DispatcherHooks;
  #timerGeneration = 0;
  /**
   * The current step's id. Together with the two lists of recipients below, it identifies the step's messages and RPCs.
   */
  #stepId = 0;
  #messageRecipients: NodeId[] = [];
  #rpcRecipients: NodeId[] = [];

  constructor(environment: FleetEnvironment, hooks: DispatcherHooks) {
    this.#environment = environment;
    this.#hooks = hooks;
  }

  /** Starts a step. Messages emitted from now on are identified by its id. */
  beginStep(step: number): void {
    this.#stepId = step;
    this.#messageRecipients = [];
    this.#rpcRecipients = [];
  }

  /** Queues an effect in the node's outbox. Timers bypass the outbox, so they run even during a write. */
  enqueue(host: NodeHost, effect: Effect): void {
    switch (effect.kind) {
      case 'timer': {
        const generation = ++this.#timerGeneration;
        host.timers.set(effect.name, generation);
        return this.#environment.plan(
          // `ctx.work()` has no fixed duration, so sample the state machine's latency.
          effect.afterMs === undefined ? host.machine.nextMs() : Math.round(effect.afterMs / host.clockRate),
          { kind: 'timer', node: host, name: effect.name, setting: generation },
        );
      }
      case 'cancel':
        host.timers.delete(effect.name);
        return;
      case 'persist':
        host.outbox.push(trackOriginStep({ kind: 'write', position: host.nextPosition(), contents: effect.contents }));
        return;
      case 'reply':
        return this.#enqueueReply(host, effect.request, effect.reply);
      case 'send': {
        const { to, message, id, timeoutMs } = effect;
        if (timeoutMs !== undefined) this.#registerRpc(host, effect, timeoutMs);
        return this.#enqueueEmission(host, { kind: 'send', to, message, id });
      }
      default:
        this.#enqueueEmission(host, effect);
    }
  }

  #enqueueReply(host: NodeHost, id: RequestId, reply: unknown): void {
    const caller = host.callers.get(id);
    if (!caller) return;
    host.callers.delete(id);
    const { request } = caller;
    const emitted: EmittedEffect =
      caller.kind === 'server'
        ? { kind: 'reply', to: caller.from, request: caller.request, reply, id }
        : { kind: 'answer', request, reply, id };
    this.#enqueueEmission(host, emitted, caller);
  }

  #enqueueEmission(host: NodeHost, departure: EmittedEffect, caller?: Caller): void {
    host.outbox.push(trackOriginStep({ kind: 'leave', position: host.nextPosition(), departure, caller }));
  }

  /** Marks an RPC as pending and schedules its timeout (`give-up`). */
  #registerRpc(host: NodeHost, { id, to }: Extract<Effect, { kind: 'send' }>, timeoutMs: Milliseconds): void {
    host.rpcs.set(id, true);
    // The request may still be blocked by a write, so the timeout is identified by the step that made the call.
    const name = this.#nextMessageRef(this.#rpcRecipients, to);
    this.#environment.plan(timeoutMs, { kind: 'give-up', node: host, id, life: host.incarnation, name });
  }

  /** Emits queued effects in order, stopping at an unfinished write. */
  flush(host: NodeHost): void {
    while (!host.isWriting && host.outbox.length > 0 && !this.#hooks.hasStopped()) {
      if (host.effectsUntilCrash <= 0) return this.#hooks.crash(host);
      host.effectsUntilCrash--;
      this.#emit(host, host.takeEffect());
    }
  }

  #emit(host: NodeHost, outgoing: Outgoing): void {
    restoreStepOf(outgoing);
    if (outgoing.kind === 'write') {
      this.#hooks.record({ kind: 'leave', at: this.#environment.now(), node: host.id, departure: { kind: 'persist' } });
      const { position, contents } = outgoing;
      // Schedule the write's completion after a random disk latency.
      return this.#environment.plan(host.disk.pace.nextMs(), {
        kind: 'written',
        node: host,
        life: host.incarnation,
        position,
        contents,
      });
    }
    this.#hooks.record({ kind: 'leave', at: this.#environment.now(), node: host.id, departure: outgoing.departure });
    this.#transmit(host, outgoing.departure, outgoing.caller);
  }

  #transmit(host: NodeHost, emitted: EmittedEffect, caller: Caller | undefined): void {
    const { id: from, incarnation } = host;
    if (emitted.kind === 'send') {
      const { to, message, id } = emitted;
      this.#environment.post({
        name: this.#nextMessageRef(this.#messageRecipients, to),
        from,
        to,
        label: message.type,
        message,
        id,
        incarnation,
      });
    } else if (emitted.kind === 'reply' && caller?.kind === 'server' && caller.call) {
      const { to, request, reply } = emitted;
      const response = { value: reply, incarnation: caller.call.incarnation };
      this.#environment.post({
        name: this.#nextMessageRef(this.#messageRecipients, to),
        from,
        to,
        label: `${request.type} reply`,
        message: request,
        id: caller.call.id,
        incarnation,
        reply: response,
      });
    }
  }

  /** Identifies a message by the current step, its recipient, and the number of earlier ones to that recipient. */
  #nextMessageRef(earlier: NodeId[], to: NodeId): MessageRef {
    const nth = earlier.filter((other) => other === to).length;
    earlier.push(to);
    return { cause: this.#stepId, to, nth };
  }
}
