import type { Fault } from '../cluster/code-error.ts';
import {
  isImmediateTimer,
  isSleep,
  type Effect,
  type HostedNode,
  type StepInput,
  type StepOutput,
} from '../cluster/hosted-node.ts';
import { defined, invariant } from '../kernel/invariant.ts';
import type { Message, Milliseconds, NodeEvent, NodeId, RequestId } from '../node/node.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../trace/events.ts';
import { changedFields } from '../trace/trace.ts';

/** The sender of a request: another node or a client. */
export interface Caller {
  /** Undefined for a client. */
  readonly from: NodeId | undefined;
  readonly request: unknown;
}

/** A pending RPC. Ids count from when the node was last idle. */
export interface Rpc {
  readonly id: RequestId;
  readonly message: Message;
}

/** A request or reply that a node sent. */
export type Sent =
  | { readonly kind: 'request'; readonly to: NodeId; readonly message: Message; readonly rpc: RequestId | undefined }
  | { readonly kind: 'reply'; readonly request: RequestId; readonly reply: unknown };

/** A point just before an effect, at which the node may crash. */
export interface CrashPoint {
  /** The number of effects emitted so far. `unsent` counts those still queued. */
  readonly effects: number;
  readonly unsent: number;
  readonly disk: StateCopy;
  /** The numbers of trace events and sent messages so far. */
  readonly events: number;
  readonly sent: number;
}

/** A node's situation before an event. */
export interface NodeRunStart {
  readonly id: NodeId;
  /** The node's clock. */
  readonly now: Milliseconds;
  readonly state: StateCopy;
  readonly disk: StateCopy;
  readonly timers: readonly string[];
  /** Whether the model lets this timer fire as a separate step. */
  readonly mayFire: (timer: string) => boolean;
  /** Whether this is a timer that the learner's code added and that the model allows without naming it. */
  readonly isCustomTimer: (timer: string) => boolean;
  /** Pending RPCs. */
  readonly rpcs: readonly Rpc[];
  /** Looks up a request's sender. Code may store a request id and reply in any later step. */
  readonly caller: (request: RequestId) => Caller | undefined;
  /** The number of request ids that the node had used when it was last idle. Zero for a reopened node. */
  readonly idsBefore?: number;
}

/** A node that takes more steps than this for one event is considered livelocked. */
export const MAX_STEPS_PER_EVENT = 1000;

/**
 * Runs one event to completion on one node, for the model checker. Effects are emitted in order, and each write
 * completes immediately and triggers a `durable` event, which may have effects of its own. Trace events get 0 as their
 * time and request id, so that equivalent runs compare equal.
 */
export class NodeRun {
  readonly events: TraceEvent[] = [];
  readonly sent: Sent[] = [];
  readonly crashPoints: CrashPoint[] = [];
  /** The inputs delivered, for replay. */
  readonly inputs: StepInput[] = [];
  readonly timers: Set<string>;
  rpcs: readonly Rpc[];
  state: StateCopy;
  disk: StateCopy;
  isPending = false;
  fault: Fault | undefined;
  // Whether the node exceeded `MAX_STEPS_PER_EVENT`.
  isLivelocked = false;
  /** The highest request id used in this run. */
  lastId: RequestId = 0;
  readonly #node: HostedNode;
  readonly #before: NodeRunStart;
  readonly #outbox: Effect[] = [];
  #writing: StateCopy | undefined;
  /** Timers of `ctx.work()` and `ctx.after(0)` that fire right after the current step. */
  readonly #immediateTimers: string[] = [];
  /** Only the first reply to a request is sent. */
  readonly #answered: RequestId[] = [];
  readonly #idsBefore: number;
  #emittedCount = 0;

  constructor(node: HostedNode, before: NodeRunStart) {
    this.#node = node;
    this.#before = before;
    this.#idsBefore = before.idsBefore ?? 0;
    this.state = before.state;
    this.disk = before.disk;
    this.timers = new Set(before.timers);
    this.rpcs = before.rpcs;
  }

  async run(first: Omit<StepInput, 'now' | 'disk'>): Promise<this> {
    this.fault = this.#node.fault;
    if (this.fault === undefined) await this.#step(first);
    while ((this.#writing !== undefined || this.#immediateTimers.length > 0) && this.fault === undefined) {
      if (this.inputs.length >= MAX_STEPS_PER_EVENT) {
        this.isLivelocked = true;
        break;
      }
      const name = this.#immediateTimers.shift();
      if (name !== undefined) {
        await this.#step({ event: { kind: 'timer', name } });
        continue;
      }
      this.disk = defined(this.#writing, 'only a write in progress to complete');
      this.#writing = undefined;
      this.events.push({ kind: 'written', at: 0, node: this.#before.id, disk: this.disk });
      // Emit the effects blocked by this write before notifying the node.
      this.#flush();
      await this.#step({ event: { kind: 'durable' }, settle: { kind: 'written' } });
    }
    invariant(this.#outbox.length === 0 || this.#writing !== undefined, 'only a write to hold back effects');
    return this;
  }

  async #step(partialInput: Omit<StepInput, 'now' | 'disk'>): Promise<void> {
    const input: StepInput = { now: this.#before.now, disk: this.disk, ...partialInput };
    this.inputs.push(input);
    const { settle, event } = input;
    // Sleeps and custom timers fire once. Timers that the model lists stay set and may fire again.
    if (event.kind === 'timer' && (isSleep(event.name) || this.#before.isCustomTimer(event.name)))
      this.timers.delete(event.name);
    if (settle && settle.kind !== 'written') this.rpcs = this.rpcs.filter(({ id }) => id !== settle.id);
    const output = await this.#node.step(this.#withIdOffset(input));
    this.fault = output.fault;
    if (this.fault !== undefined) return;
    this.#record(input.event, output);
    for (const effect of output.effects) this.#enqueue(effect);
    this.#flush();
  }

  /** Translates an RPC id to the node's own numbering. */
  #withIdOffset(input: StepInput): StepInput {
    const { settle } = input;
    if (!settle || settle.kind === 'written' || this.#idsBefore === 0) return input;
    return { ...input, settle: { ...settle, id: settle.id + this.#idsBefore } };
  }

  #record(event: NodeEvent, { after, digest, output, pending }: StepOutput): void {
    const before = this.state;
    this.state = after;
    this.isPending = pending !== undefined;
    this.events.push({
      kind: 'step',
      at: 0,
      node: this.#before.id,
      event,
      before,
      after,
      changed: changedFields(before, after),
      ...(digest !== undefined && { digest }),
      output,
    });
  }

  /**
   * Applies timer changes immediately and queues all other effects. Immediate timers fire after this step, unless the
   * model schedules them.
   */
  #enqueue(effect: Effect): void {
    if (effect.kind === 'timer' && isImmediateTimer(effect.name) && !this.#before.mayFire(effect.name))
      this.#immediateTimers.push(effect.name);
    else if (effect.kind === 'timer') this.timers.add(effect.name);
    else if (effect.kind === 'cancel') this.timers.delete(effect.name);
    else this.#outbox.push(effect);
    if (effect.kind !== 'send') return;
    this.lastId = effect.id;
    if (effect.timeoutMs !== undefined)
      this.rpcs = [...this.rpcs, { id: effect.id - this.#idsBefore, message: effect.message }];
  }

  #flush(): void {
    while (this.#writing === undefined && this.#outbox.length > 0) {
      this.crashPoints.push({
        effects: this.#emittedCount++,
        unsent: this.#outbox.length,
        disk: this.disk,
        events: this.events.length,
        sent: this.sent.length,
      });
      this.#emit(defined(this.#outbox.shift(), 'a queued effect'));
    }
  }

  #emit(effect: Effect): void {
    invariant(this.#writing === undefined, 'effects to wait for the write before them');
    switch (effect.kind) {
      case 'persist':
        this.#writing = effect.contents;
        return this.#recordEffect({ kind: 'persist' });
      case 'send':
        this.sent.push({
          kind: 'request',
          to: effect.to,
          message: effect.message,
          rpc: effect.timeoutMs === undefined ? undefined : effect.id - this.#idsBefore,
        });
        return this.#recordEffect({ kind: 'send', to: effect.to, message: effect.message, id: 0 });
      case 'reply':
        return this.#reply(effect.request, effect.reply);
      case 'apply':
      case 'decide':
        return this.#recordEffect(effect);
    }
  }

  #reply(request: RequestId, reply: unknown): void {
    const caller = this.#before.caller(request);
    if (caller === undefined || this.#answered.includes(request)) return;
    this.#answered.push(request);
    if (caller.from === undefined) return this.#recordEffect({ kind: 'answer', request: caller.request, reply, id: 0 });
    this.sent.push({ kind: 'reply', request, reply });
    this.#recordEffect({ kind: 'reply', to: caller.from, request: caller.request as Message, reply, id: 0 });
  }

  /** Appends a `leave` event, the trace's record of an emitted effect. */
  #recordEffect(effect: EmittedEffect): void {
    this.events.push({ kind: 'leave', at: 0, node: this.#before.id, departure: effect });
  }
}
