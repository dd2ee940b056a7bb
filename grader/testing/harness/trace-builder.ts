import type { Adversaries } from '../../harness/node/behaviour.ts';
import { isClient, type Message, type NodeEvent } from '../../harness/node/node.ts';
import type { ApplyResult } from '../../protocols/raft/parts.ts';
import { freshRaftState, type RaftState } from '../../protocols/raft/state.ts';
import { CheckerSet, type Checker, type Violation } from '../../harness/trace/checker.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { changedFields } from '../../harness/trace/trace.ts';

/** Defines a protocol's initial node state and its durable fields. */
export interface StateShape<State extends object> {
  readonly stateOf: (node: string, fields: Partial<State>) => StateCopy;
  readonly diskOf: (state: StateCopy) => StateCopy;
}

/**
 * Builds a trace event by event for testing invariant checkers, and tracks each node's state. Defaults to Raft.
 * A 'leave' event records that a node emitted an effect (`departure`). A `reply` goes to another node, and an `answer`
 * to a client.
 */
export class TraceBuilder<State extends object = RaftState> {
  readonly events: TraceEvent[] = [];
  readonly #states: Record<string, StateCopy> = {};
  readonly #shape: StateShape<State>;

  constructor(
    start: Readonly<Record<string, Partial<NoInfer<State>>>>,
    shape: StateShape<State> = raftShape as unknown as StateShape<State>,
    adversaries?: Adversaries,
  ) {
    this.#shape = shape;
    for (const [node, fields] of Object.entries(start)) this.#states[node] = shape.stateOf(node, fields);
    const servers = Object.entries(this.#states).filter(([node]) => !isClient(node));
    const disks = Object.fromEntries(servers.map(([node, state]) => [node, shape.diskOf(state)]));
    this.#add({ kind: 'begin', at: 0, states: { ...this.#states }, disks, ...(adversaries && { adversaries }) });
  }

  /** Adds a step that sets these fields. Its trigger defaults to a timer. */
  step(
    node: string,
    fields: Partial<State>,
    { event = { kind: 'timer', name: 'test' }, digest }: { event?: NodeEvent; digest?: string } = {},
  ): this {
    const before = this.#states[node] ?? this.#shape.stateOf(node, {});
    const after: StateCopy = { ...before, ...fields };
    this.#states[node] = after;
    return this.#add({
      kind: 'step',
      at: 0,
      node,
      event,
      before,
      after,
      changed: changedFields(before, after),
      ...(digest !== undefined && { digest }),
      output: [],
    });
  }

  /** Adds a completed write of the node's current durable fields. */
  written(node: string): this {
    return this.#add({ kind: 'written', at: 0, node, disk: this.#shape.diskOf(this.#states[node] ?? {}) });
  }

  /** Adds a step followed by a completed write. */
  stepAndPersist(node: string, fields: Partial<State>): this {
    return this.step(node, fields).written(node);
  }

  send(node: string, to: string, message: Message): this {
    return this.#add({ kind: 'leave', at: 0, node, departure: { kind: 'send', to, message, id: 1 } });
  }

  reply(node: string, to: string, request: Message, reply: unknown): this {
    return this.#add({ kind: 'leave', at: 0, node, departure: { kind: 'reply', to, request, reply, id: 1 } });
  }

  apply(
    node: string,
    index: number,
    entry: unknown,
    result: unknown = { ok: true, value: null } satisfies ApplyResult,
  ): this {
    return this.#add({ kind: 'leave', at: 0, node, departure: { kind: 'apply', index, entry, result } });
  }

  decide(node: string, value: unknown): this {
    return this.#add({ kind: 'leave', at: 0, node, departure: { kind: 'decide', value } });
  }

  answer(node: string, request: unknown, reply: unknown): this {
    return this.#add({ kind: 'leave', at: 0, node, departure: { kind: 'answer', request, reply, id: 1 } });
  }

  /** Adds the start of a write. Effects produced after it wait until it completes. */
  beginWrite(node: string): this {
    return this.#add({ kind: 'leave', at: 0, node, departure: { kind: 'persist' } });
  }

  /** Resets the node's volatile fields and keeps the current values of its durable ones. */
  crashAndRestart(node: string): this {
    const disk = this.#shape.diskOf(this.#states[node] ?? {});
    const state = this.#shape.stateOf(node, disk as Partial<State>);
    this.#states[node] = state;
    this.#add({ kind: 'crash', at: 0, node, unsent: 0, disk });
    return this.#add({ kind: 'restart', at: 0, node, state });
  }

  /** Runs a checker over the trace and returns the first violation, if any. */
  violation(checker: Checker): Violation | undefined {
    const set = new CheckerSet([checker]);
    for (const event of this.events) {
      const found = set.step(event);
      if (found) return found.violation;
    }
    return undefined;
  }

  #add(event: TraceEvent): this {
    this.events.push(event);
    return this;
  }
}

const raftShape: StateShape<RaftState> = {
  stateOf: (_node, fields) => ({ ...freshRaftState(), ...fields }),
  diskOf: ({ currentTerm, votedFor, log, lastDiscardedIndex, snapshot }) => ({
    currentTerm,
    votedFor,
    log,
    lastDiscardedIndex,
    snapshot,
  }),
};
