import { conditionHolds, type Condition } from '../cluster/condition.ts';
import { isClient, type Milliseconds, type NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { Transition } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import type { Model, SetupStep } from './model.ts';

/** The state from which model checking begins. All numbers are ids in the `LocalStateGraph`. */
export interface ExplorationStart {
  /** Each node's local state after the setup. */
  readonly localStateIds: readonly number[];
  /** The nodes' local states before their start events. */
  readonly unstarted: readonly number[];
  /** Messages that were sent and not delivered, oldest first. */
  readonly inFlight: readonly number[];
  /** The transitions taken during the setup. `begin` is the trace's first event. */
  readonly transitionIds: readonly number[];
  readonly begin: TraceEvent;
}

/** Bounds a `deliver` step, in case servers respond to every message with another. */
const MAX_DELIVERIES = 1000;

/** Starts the nodes and runs the model's setup steps. Stops early if node code fails. */
export async function setUp(model: Model, graph: LocalStateGraph): Promise<ExplorationStart> {
  const unstarted = await Promise.all(
    graph.nodes.map((id, nodeIndex) => graph.createUnstarted(nodeIndex, model.start?.[id] ?? {})),
  );
  const setup = new Setup(graph, unstarted);
  for (const nodeIndex of unstarted.keys()) await setup.apply(nodeIndex, graph.inputIdOf({ kind: 'start' }));
  for (const step of model.setup ?? []) await setup.runStep(step);
  setup.advanceClocks(model.setupAgoMs ?? 0);
  return setup;
}

class Setup implements ExplorationStart {
  readonly localStateIds: number[];
  readonly unstarted: readonly number[];
  readonly transitionIds: number[] = [];
  readonly begin: TraceEvent;
  inFlight: number[] = [];
  readonly #graph: LocalStateGraph;
  #hasFailed = false;

  constructor(graph: LocalStateGraph, unstarted: readonly number[]) {
    this.#graph = graph;
    this.unstarted = unstarted;
    this.localStateIds = [...unstarted];
    const states = unstarted.map(
      (localStateId, nodeIndex) => [graph.nodes[nodeIndex] as NodeId, graph.states.item(localStateId)] as const,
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
    for (const [nodeIndex, localStateId] of this.localStateIds.entries())
      this.localStateIds[nodeIndex] = this.#graph.advanceClock(localStateId, ms);
  }

  async #deliver(among: readonly NodeId[], until: Condition | undefined): Promise<void> {
    const graph = this.#graph;
    for (let count = 0; count < MAX_DELIVERIES && !this.#hasFailed; count++) {
      if (
        until &&
        conditionHolds(until, graph.states.item(this.localStateIds[this.#nodeIndexOf(until.node)] as number).state)
      )
        return;
      const messageId = this.inFlight.shift();
      if (messageId === undefined) return;
      const details = graph.envelopes.item(messageId);
      const isLost = details.kind !== 'client' && !(among.includes(details.from) && among.includes(details.to));
      const nodeIndex = this.#nodeIndexOf(details.to);
      if (!isLost && graph.canReceive(this.localStateIds[nodeIndex] as number, messageId))
        await this.apply(nodeIndex, graph.arrivalOf(messageId));
    }
    this.inFlight = [];
  }

  /** Delivers an input event to a node and records the resulting transition. */
  async apply(nodeIndex: number, inputId: number): Promise<void> {
    if (this.#hasFailed) return;
    const localStateId = this.localStateIds[nodeIndex] as number;
    if (!this.#graph.transitionIdsOf(localStateId, inputId)) await this.#graph.run([[localStateId, inputId]]);
    const [transitionId] = this.#graph.transitionIdsOf(localStateId, inputId) as readonly [number];
    const transition = this.#graph.transitions[transitionId] as Transition;
    this.transitionIds.push(transitionId);
    this.localStateIds[nodeIndex] = transition.to;
    this.inFlight.push(...transition.messageIds);
    this.#hasFailed = transition.fault !== undefined || transition.isLivelocked === true;
  }

  #nodeIndexOf(node: NodeId): number {
    return this.#graph.nodes.indexOf(node);
  }
}
