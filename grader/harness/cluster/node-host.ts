import { Disk, type DiskOptions } from '../disk/disk.ts';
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

/** An effect queued in the outbox: a disk write, or any other effect to emit (`leave`). */
export type Outgoing =
  | { readonly kind: 'leave'; readonly departure: EmittedEffect; readonly caller?: Caller }
  | { readonly kind: 'write'; readonly contents: StateCopy };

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

  /** Discards everything except the disk. Returns the number of effects that were still queued. */
  crash(): number {
    const unsent = this.outbox.length;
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
    this.held = hosted;
    this.recorded = hosted.born;
    this.isUp = true;
  }
}
