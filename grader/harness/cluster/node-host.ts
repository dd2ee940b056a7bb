import { Disk, type DiskOptions } from '../disk/disk.ts';
import { defined, invariant } from '../kernel/invariant.ts';
import type { LatencyModel } from '../kernel/latency-model.ts';
import type { Random } from '../kernel/random.ts';
import type { Message, NodeId, RequestId } from '../node/node.ts';
import type { EmittedEffect, StateCopy } from '../trace/events.ts';
import type { HostedNode } from './hosted-node.ts';

/** The sender of an unanswered request: another node or an external client. */
export type Caller =
  | {
      readonly kind: 'server';
      readonly from: NodeId;
      readonly request: Message;
      /** The sender's request id and incarnation. Undefined for an injected message. */
      readonly call: { readonly id: RequestId; readonly incarnation: number } | undefined;
    }
  | { readonly kind: 'client'; readonly request: unknown };

/**
 * An effect queued in the outbox: a disk write, or any other effect to emit (`leave`). `position` is the number of
 * effects that the node had queued before it.
 */
export type Outgoing =
  | {
      readonly kind: 'leave';
      readonly position: number;
      readonly departure: EmittedEffect;
      readonly caller: Caller | undefined;
    }
  | { readonly kind: 'write'; readonly position: number; readonly contents: StateCopy };

/** A write that a node began in its incarnation `life`. */
export interface Write {
  readonly life: number;
  /** Its position among the node's effects. */
  readonly position: number;
  readonly contents: StateCopy;
}

/** The simulator's state for one node, across restarts: its disk, timers, unanswered requests and queued effects. */
export class NodeHost {
  readonly id: NodeId;
  readonly disk: Disk<StateCopy>;
  /** How long the node's state machine takes to execute a command. */
  readonly machine: LatencyModel;
  /** The speed of its clock relative to virtual time. */
  readonly clockRate: number;
  readonly outbox: Outgoing[] = [];
  /** The current generation of each timer. Expiries of older generations are ignored. */
  readonly timers = new Map<string, number>();
  /** Events that arrived while the node was paused. */
  readonly backlog: (() => void)[] = [];
  /** The senders of unanswered requests. */
  readonly callers = new Map<RequestId, Caller>();
  /** This incarnation's RPCs: true while pending, false after a reply or timeout. */
  readonly rpcs = new Map<RequestId, boolean>();
  // The running instance of the node's code. Each restart replaces it.
  held: HostedNode;
  /** The state as of the last step. */
  recorded: StateCopy;
  isUp = true;
  isPaused = false;
  isWriting = false;
  /** Incremented by each crash. Events for earlier incarnations are ignored. */
  incarnation = 0;
  /** How many more effects the node may emit before it crashes. Infinity if no crash is scheduled. */
  effectsUntilCrash = Infinity;
  /** The number of effects ever queued, and the number of those that were emitted or lost in a crash. */
  #queuedCount = 0;
  #removedCount = 0;

  constructor(
    id: NodeId,
    hosted: HostedNode,
    disk: { readonly options: DiskOptions; readonly random: Random },
    machine: LatencyModel,
    clockRate = 1,
  ) {
    this.machine = machine;
    this.clockRate = clockRate;
    this.id = id;
    this.held = hosted;
    this.recorded = hosted.born;
    this.disk = new Disk(hosted.durable, disk.options, disk.random);
  }

  /** Returns the position of the effect that is about to be queued. */
  nextPosition(): number {
    return this.#queuedCount++;
  }

  /** Removes the effect to emit next. If it is a write, no other may follow until `finishWrite`. */
  takeEffect(): Outgoing {
    invariant(this.isUp, 'a crashed node to emit nothing');
    invariant(!this.isWriting, 'effects to wait for the write before them');
    const outgoing = defined(this.outbox.shift(), 'a queued effect');
    invariant(outgoing.position === this.#removedCount++, 'effects to leave once each, in the order of the outbox');
    this.isWriting = outgoing.kind === 'write';
    return outgoing;
  }

  finishWrite({ life, position, contents }: Write): void {
    invariant(life === this.incarnation, 'a write to complete only in the incarnation that began it');
    invariant(this.isWriting && position === this.#removedCount - 1, 'only the write in progress to complete');
    this.disk.finish(contents);
    this.isWriting = false;
  }

  /** Discards everything except the disk. Returns the number of effects that were still queued. */
  crash(): number {
    invariant(this.isUp, 'only a node that is up to crash');
    const unsent = this.outbox.length;
    this.#removedCount += unsent;
    this.held.close();
    this.outbox.length = 0;
    this.timers.clear();
    this.backlog.length = 0;
    this.callers.clear();
    this.rpcs.clear();
    this.isUp = this.isPaused = this.isWriting = false;
    this.effectsUntilCrash = Infinity;
    this.incarnation++;
    return unsent;
  }

  restart(hosted: HostedNode): void {
    invariant(!this.isUp && this.outbox.length === 0, 'only a crashed node to restart, with no effects left');
    this.held = hosted;
    this.recorded = hosted.born;
    this.isUp = true;
  }
}
