import { conditionHolds, type Condition } from '../cluster/condition.ts';
import { isClient, type Milliseconds, type NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { Move } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import type { Model, SetupStep } from './model.ts';

/** The state from which model checking begins. All numbers are ids in the `LocalStateGraph`. */
export interface ExplorationStart {
  /** Each node's local state after the setup. */
  readonly locals: readonly number[];
  /** The nodes' local states before their start events. */
  readonly unborn: readonly number[];
  /** Messages that were sent and not delivered, oldest first. */
  readonly underWay: readonly number[];
  /** The transitions taken during the setup. `begin` is the trace's first event. */
  readonly moves: readonly number[];
  readonly begin: TraceEvent;
}

/** Bounds a `deliver` step, in case servers respond to every message with another. */
const MAX_DELIVERIES = 1000;

/** Starts the nodes and runs the model's setup steps. Stops early if node code fails. */
export async function setUp(model: Model, locals: LocalStateGraph): Promise<ExplorationStart> {
  const unstarted = await Promise.all(
    locals.nodes.map((id, nodeIndex) => locals.createUnstarted(nodeIndex, model.start?.[id] ?? {})),
  );
  const setup = new Setup(locals, unstarted);
  for (const nodeIndex of unstarted.keys()) await setup.apply(nodeIndex, locals.inputIdOf({ kind: 'start' }));
  for (const step of model.setup ?? []) await setup.runStep(step);
  setup.advanceClocks(model.setupAgoMs ?? 0);
  return setup;
}

class Setup implements ExplorationStart {
  readonly locals: number[];
  readonly unborn: readonly number[];
  readonly moves: number[] = [];
  readonly begin: TraceEvent;
  underWay: number[] = [];
  readonly #graph: LocalStateGraph;
  #hasFailed = false;

  constructor(graph: LocalStateGraph, unstarted: readonly number[]) {
    this.#graph = graph;
    this.unborn = unstarted;
    this.locals = [...unstarted];
    const states = unstarted.map(
      (local, nodeIndex) => [graph.nodes[nodeIndex] as NodeId, graph.states.item(local)] as const,
    );
    this.begin = {
      kind: 'begin',
      at: 0,
      states: Object.fromEntries(states.map(([id, { state }]) => [id, state])),
      disks: Object.fromEntries(states.filter(([id]) => !isClient(id)).map(([id, { disk }]) => [id, disk])),
      ...(Object.keys(graph.adversaries).length > 0 && { adversaries: graph.adversaries }),
    };
  }

  async runStep(step: SetupStep): Promise<void> {
    const graph = this.#graph;
    switch (step.do) {
      case 'fire':
        return this.apply(this.#nodeIndexOf(step.node), graph.inputIdOf({ kind: 'fire', timer: step.timer }));
      case 'ask':
        return this.apply(
          this.#nodeIndexOf(step.node),
          graph.arrival({ kind: 'client', to: step.node, message: step.message }),
        );
      case 'inject':
        return this.apply(this.#nodeIndexOf(step.to), graph.injection(step));
      case 'crash':
      case 'restart':
        return this.apply(this.#nodeIndexOf(step.node), graph.inputIdOf({ kind: step.do }));
      case 'deliver':
        return this.#deliver(step.among ?? graph.nodes, step.until);
    }
  }

  advanceClocks(ms: Milliseconds): void {
    for (const [nodeIndex, local] of this.locals.entries())
      this.locals[nodeIndex] = this.#graph.advanceClock(local, ms);
  }

  async #deliver(among: readonly NodeId[], until: Condition | undefined): Promise<void> {
    const graph = this.#graph;
    for (let count = 0; count < MAX_DELIVERIES && !this.#hasFailed; count++) {
      if (until && conditionHolds(until, graph.states.item(this.locals[this.#nodeIndexOf(until.node)] as number).state))
        return;
      const messageId = this.underWay.shift();
      if (messageId === undefined) return;
      const details = graph.envelopes.item(messageId);
      const isLost = details.kind !== 'client' && !(among.includes(details.from) && among.includes(details.to));
      const nodeIndex = this.#nodeIndexOf(details.to);
      if (!isLost && graph.canReceive(this.locals[nodeIndex] as number, messageId))
        await this.apply(nodeIndex, graph.arrivalOf(messageId));
    }
    this.underWay = [];
  }

  /** Delivers an input event to a node and records the resulting transition. */
  async apply(nodeIndex: number, inputId: number): Promise<void> {
    if (this.#hasFailed) return;
    const local = this.locals[nodeIndex] as number;
    if (!this.#graph.movesOf(local, inputId)) await this.#graph.run([[local, inputId]]);
    const [completeMove] = this.#graph.movesOf(local, inputId) as readonly [number];
    const move = this.#graph.moves[completeMove] as Move;
    this.moves.push(completeMove);
    this.locals[nodeIndex] = move.to;
    this.underWay.push(...move.messageIds);
    this.#hasFailed = move.fault !== undefined || move.isEndless === true;
  }

  #nodeIndexOf(node: NodeId): number {
    return this.#graph.nodes.indexOf(node);
  }
}
