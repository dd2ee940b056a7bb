import type { PendingEvent, Envelope, FleetEnvironment } from '../../harness/cluster/fleet-environment.ts';
import { Fleet, fastMachine, type NodeError } from '../../harness/cluster/fleet.ts';
import { isImmediateTimer, type OpenNode } from '../../harness/cluster/hosted-node.ts';
import { instantDisk } from '../../harness/disk/disk.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { Message, Milliseconds, NodeId, RequestId } from '../../harness/node/node.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import type { NodeDisk } from './node-disk.ts';
import type { RealTime } from './real-time.ts';

interface PendingRequest {
  readonly to: NodeId;
  readonly message: Message;
  /** The length of the message on the wire. */
  readonly characters: number;
}

/**
 * A server's unanswered requests, which it needs to handle their replies. Their size is limited, because a leader sends
 * its whole snapshot to a dead follower with every heartbeat. The reply to a forgotten request counts as lost.
 */
export class PendingRequests {
  readonly #requests = new Map<RequestId, PendingRequest>();
  readonly #charactersMax: number;
  #characters = 0;

  constructor(charactersMax = 16_000_000) {
    this.#charactersMax = charactersMax;
  }

  add(id: RequestId, request: PendingRequest): void {
    this.#requests.set(id, request);
    this.#characters += request.characters;
    if (this.#characters <= this.#charactersMax) return;
    // Forget every second request, not the oldest ones. A slow peer's replies could otherwise all come too late.
    const toPeer = [...this.#requests].filter(([, { to }]) => to === request.to);
    for (const [age, [other]] of toPeer.reverse().entries()) if (age % 2 === 1) this.delete(other);
  }

  get(id: RequestId): PendingRequest | undefined {
    return this.#requests.get(id);
  }

  delete(id: RequestId): void {
    this.#characters -= this.#requests.get(id)?.characters ?? 0;
    this.#requests.delete(id);
  }
}

/** Limit on the requests that the fleet tracks in each direction. The oldest are evicted first. */
const REQUESTS_MAX = 20_000;

/** Each start of the server (incarnation) gets its own range of message ids, so a restart never reuses an id. */
const IDS_PER_INCARNATION = 2 ** 32;

export interface LiveServerOptions {
  readonly id: NodeId;
  /** All servers, including this one. */
  readonly servers: readonly NodeId[];
  /** Creates the node that runs the task's code. */
  readonly open: OpenNode;
  readonly disk: NodeDisk;
  readonly seed: number;
  readonly time: RealTime;
  /** Sends a request to another server, and returns its length on the wire. */
  readonly onRequest: (to: NodeId, message: Message, msgId: number) => number;
  /** Sends a reply. */
  readonly onReply: (to: NodeId, request: Message, reply: unknown, inReplyTo: number) => void;
  /** Receives the code's console output. */
  readonly onOutput: (lines: readonly string[]) => void;
  /** The owner must call `handleNext` once for each queued event. */
  readonly onEventQueued: () => void;
  /** Called when a write fails. The effects waiting for it are never emitted. */
  readonly onDiskProblem: (error: unknown) => void;
}

/**
 * Runs one server in real time. It reuses `Fleet`, the simulator's component that steps nodes and carries out their
 * effects, with a single node and a real clock, disk and network. Effects therefore behave as they do in a simulation.
 */
export class LiveServer implements FleetEnvironment {
  /** A shallow copy of the state after the latest step. */
  state: StateCopy = {};
  readonly #options: LiveServerOptions;
  readonly #firstId: number;
  #fleet: Fleet | undefined;
  readonly #queue: (() => void)[] = [];
  readonly #pendingRequests = new PendingRequests();
  /** Cancel functions for timers (by name) and RPC timeouts (by id). */
  readonly #timers = new Map<string | RequestId, () => void>();

  constructor(options: LiveServerOptions) {
    this.#options = options;
    this.#firstId = options.disk.incarnation * IDS_PER_INCARNATION;
  }

  /** Opens the node from its disk contents and queues its start event. */
  async open(): Promise<void> {
    const { id, servers, open, disk, seed } = this.#options;
    // A fleet pairs nodes with server ids by position, so this server must come first.
    const selfFirst = [id, ...servers.filter((other) => other !== id)];
    const hosted = await open({
      node: id,
      servers: selfFirst,
      life: disk.incarnation,
      seed,
      contents: frozenCopy(disk.contents),
      isUntraced: true,
    });
    const onEvent = (event: TraceEvent): boolean => {
      if (event.kind !== 'step') return false;
      this.state = event.after;
      if (event.output.length > 0) this.#options.onOutput(event.output);
      return false;
    };
    const fleet = new Fleet(
      {
        seed,
        servers: selfFirst,
        open,
        start: {},
        // Minimize the simulated disk and processing delays, since real ones apply.
        disk: instantDisk,
        machine: fastMachine,
        exchangeStates: false,
        onEvent,
      },
      [hosted],
      this,
    );
    this.#fleet = fleet;
    this.#enqueue(() => fleet.start(id));
  }

  get error(): NodeError | null {
    return this.#fleet?.error ?? null;
  }

  request(from: NodeId, message: Message, msgId: number): void {
    // Keep the sender's message id, because the reply must echo it.
    this.#receive({ from, message, id: msgId });
  }

  /** Queues an incoming reply. Returns false if it matches no pending request. */
  reply(from: NodeId, reply: unknown, inReplyTo: number): boolean {
    const id = inReplyTo - this.#firstId;
    const pending = this.#pendingRequests.get(id);
    if (pending?.to !== from) return false;
    this.#pendingRequests.delete(id);
    this.#receive({ from, message: pending.message, id, reply: { value: reply, incarnation: 0 } });
    return true;
  }

  /** Handles the oldest queued event and waits for its step to finish. */
  async handleNext(): Promise<void> {
    this.#queue.shift()?.();
    const fleet = this.#fleet;
    if (!fleet) return;
    await fleet.settle();
    // A live run is never replayed, so discard the recorded steps.
    fleet.schedule.length = 0;
    const { callers, rpcs } = fleet.node(this.#options.id);
    for (const requests of [callers, rpcs]) evictOldest(requests);
  }

  close(): void {
    for (const cancel of this.#timers.values()) cancel();
    this.#fleet?.close();
  }

  // The `FleetEnvironment` implementation.

  now(): Milliseconds {
    return this.#options.time.now();
  }

  /** Sends a request or reply over the real network. */
  post({ to, message, id, reply }: Envelope): void {
    if (reply) return this.#options.onReply(to, message, reply.value, id);
    const characters = this.#options.onRequest(to, message, this.#firstId + id);
    this.#pendingRequests.add(id, { to, message, characters });
  }

  /** Schedules a timer, an RPC timeout (`give-up`) or a disk write (`written`). */
  plan(afterMs: Milliseconds, due: PendingEvent): void {
    switch (due.kind) {
      case 'timer':
        return this.#planTimer(afterMs, due.name, () => this.#fleet?.handle(due));
      case 'give-up':
        return this.#wait(afterMs, due.id, () => this.#timeOutRpc(due));
      case 'written':
        this.#options.disk.write(due.contents).then(
          () => this.#enqueue(() => this.#fleet?.handle(due)),
          (error: unknown) => this.#options.onDiskProblem(error),
        );
        return;
      case 'envelope':
        throw new Error("A live server can't schedule message delivery, because its network is not simulated.");
    }
  }

  /** Schedules a timer, replacing any with the same name. */
  #planTimer(afterMs: Milliseconds, name: string, fire: () => void): void {
    this.#timers.get(name)?.();
    this.#timers.delete(name);
    // In real time, `ctx.work()` and `ctx.after(0)` need no simulated delay.
    if (isImmediateTimer(name)) this.#enqueue(fire);
    else this.#wait(afterMs, name, fire);
  }

  #wait(afterMs: Milliseconds, name: string | RequestId, run: () => void): void {
    const cancel = this.#options.time.after(afterMs, () => {
      this.#timers.delete(name);
      this.#enqueue(run);
    });
    this.#timers.set(name, cancel);
  }

  #timeOutRpc(due: Extract<PendingEvent, { kind: 'give-up' }>): void {
    this.#fleet?.handle(due);
    this.#pendingRequests.delete(due.id);
  }

  #receive(incoming: Pick<Envelope, 'from' | 'message' | 'id' | 'reply'>): void {
    const { id: to } = this.#options;
    // A placeholder: the simulator needs this message identifier only for replay.
    const name = { cause: 0, to, nth: 0 };
    this.#enqueue(() =>
      this.#fleet?.handle({
        kind: 'envelope',
        envelope: { ...incoming, name, to, label: incoming.message.type, incarnation: 0 },
      }),
    );
  }

  #enqueue(run: () => void): void {
    this.#queue.push(run);
    this.#options.onEventQueued();
  }
}

function evictOldest(requests: Map<RequestId, unknown>): void {
  for (const id of requests.keys()) {
    if (requests.size <= REQUESTS_MAX) return;
    requests.delete(id);
  }
}
