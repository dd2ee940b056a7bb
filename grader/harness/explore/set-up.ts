import { conditionHolds, type Condition } from '../cluster/script-step.ts';
import { isClient, type Milliseconds, type NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { InputId, LocalStateId, MessageId, TransitionId } from './ids.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import type { Model, SetupStep } from './model.ts';

/** The state from which model checking begins. */
export interface ExplorationStart {
  /** Each node's local state after the setup. */
  readonly localStateIds: readonly LocalStateId[];
  /** The nodes' local states before their start events. */
  readonly unstarted: readonly LocalStateId[];
  /** Messages that were sent and not delivered, oldest first. */
  readonly inFlight: readonly MessageId[];
  /** The transitions taken during the setup. `begin` is the trace's first event. */
  readonly transitionIds: readonly TransitionId[];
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
  readonly localStateIds: LocalStateId[];
  readonly unstarted: readonly LocalStateId[];
  readonly transitionIds: TransitionId[] = [];
  readonly begin: TraceEvent;
  inFlight: MessageId[] = [];
  readonly #graph: LocalStateGraph;
  #hasFailed = false;

  constructor(graph: LocalStateGraph, unstarted: readonly LocalStateId[]) {
    this.#graph = graph;
    this.unstarted = unstarted;
    this.localStateIds = [...unstarted];
    const states = unstarted.map(
      (localStateId, nodeIndex) => [graph.nodeAt(nodeIndex), graph.states.item(localStateId)] as const,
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
      if (until && conditionHolds(until, graph.states.item(this.#stateIdAt(this.#nodeIndexOf(until.node))).state))
        return;
      const messageId = this.inFlight.shift();
      if (messageId === undefined) return;
      const details = graph.envelopes.item(messageId);
      const isLost = details.kind !== 'client' && !(among.includes(details.from) && among.includes(details.to));
      const nodeIndex = this.#nodeIndexOf(details.to);
      if (!isLost && graph.canReceive(this.#stateIdAt(nodeIndex), messageId))
        await this.apply(nodeIndex, graph.arrivalOf(messageId));
    }
    this.inFlight = [];
  }

  /** Delivers an input event to a node and records the resulting transition. */
  async apply(nodeIndex: number, inputId: InputId): Promise<void> {
    if (this.#hasFailed) return;
    const localStateId = this.#stateIdAt(nodeIndex);
    if (!this.#graph.transitionIdsOf(localStateId, inputId)) await this.#graph.run([[localStateId, inputId]]);
    const transitionId = this.#graph.completeStepOf(localStateId, inputId);
    const transition = this.#graph.transition(transitionId);
    this.transitionIds.push(transitionId);
    this.localStateIds[nodeIndex] = transition.to;
    this.inFlight.push(...transition.messageIds);
    this.#hasFailed = transition.fault !== undefined || transition.isLivelocked === true;
  }

  #stateIdAt(nodeIndex: number): LocalStateId {
    const localStateId = this.localStateIds[nodeIndex];
    if (localStateId !== undefined) return localStateId;
    throw new RangeError(`The model's setup names an unknown node. Use one of ${this.#graph.nodes.join(', ')}.`);
  }

  #nodeIndexOf(node: NodeId): number {
    return this.#graph.nodes.indexOf(node);
  }
}
