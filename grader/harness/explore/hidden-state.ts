import type { HostedNode, OpenNode } from '../cluster/hosted-node.ts';
import { canonicalText, isEqual } from '../kernel/plain.ts';
import { randomFor, type Random } from '../kernel/random.ts';
import type { NodeId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import type { InputId, LocalStateId } from './ids.ts';
import type { Transition } from './local-state.ts';
import { SEED, type LocalStateGraph } from './local-state-graph.ts';

/** Evidence that a node behaved differently in the same state. */
export interface HiddenStateEvidence {
  readonly node: NodeId;
  /** The node's transitions from its start, as recorded during model checking. */
  readonly explored: readonly Transition[];
  /** The transition that it took instead of the last one in `explored`. */
  readonly actual: Transition;
}

export interface WalkOptions {
  readonly walks: number;
  readonly stepsMax: number;
  readonly openInOtherInstance: OpenNode;
  /** Opens a node in the module instance that was explored. */
  readonly open: OpenNode;
  /** How many walks to run concurrently. */
  readonly concurrency?: number;
}

/**
 * Tests the model checker's assumption that a node's state determines its behaviour. Takes random walks on single
 * long-lived nodes in a separate module instance, and returns the first step that differs from the explored one.
 */
export async function findHiddenState(
  graph: LocalStateGraph,
  unstarted: readonly LocalStateId[],
  options: WalkOptions,
): Promise<HiddenStateEvidence | undefined> {
  const { walks, concurrency = 1 } = options;
  for (let from = 0; from < walks; from += concurrency) {
    const batch = Array.from({ length: Math.min(concurrency, walks - from) }, (_, i) => randomFor(from + i, 'walk'));
    const differences = await Promise.all(
      batch.map((random) => new Walk(graph, options, random).run(random.pick(unstarted))),
    );
    const found = differences.find((difference) => difference !== undefined);
    if (found) return found;
  }
  return undefined;
}

/** One random walk through a node's explored transitions. */
class Walk {
  readonly #graph: LocalStateGraph;
  readonly #options: WalkOptions;
  readonly #random: Random;
  readonly #explored: Transition[] = [];

  constructor(graph: LocalStateGraph, options: WalkOptions, random: Random) {
    this.#graph = graph;
    this.#options = options;
    this.#random = random;
  }

  async run(unstarted: LocalStateId): Promise<HiddenStateEvidence | undefined> {
    const graph = this.#graph;
    let localStateId = unstarted;
    let node: HostedNode | undefined;
    let state: StateCopy = {};
    let lastId = 0;
    let idsBefore = 0;
    while (this.#explored.length < this.#options.stepsMax) {
      const inputId = this.#pick(localStateId);
      if (inputId === undefined) break;
      const transition = graph.transition(graph.completeStepOf(localStateId, inputId));
      this.#explored.push(transition);
      if (graph.inputs.item(inputId).kind === 'crash') {
        node?.close();
        node = undefined;
      } else {
        if (!node) {
          node = await graph.open(localStateId, inputId, this.#options.openInOtherInstance, SEED);
          // `born` is the initial state.
          state = node.born;
          lastId = 0;
        }
        // Exploration reopens an idle node, which resets its request ids. This node keeps counting, so track the
        // offset.
        if (graph.states.item(localStateId).waiting === null) idsBefore = lastId;
        const run = await graph.runOn(node, state, localStateId, inputId, idsBefore);
        lastId = Math.max(lastId, run.lastId);
        const actual = graph.buildTransition(localStateId, inputId, run, transition.to);
        if (!isEqual(outcomeOf(actual), outcomeOf(transition))) {
          node.close();
          return (await this.#dependsOnKeyOrderOrSeed(state, localStateId, inputId))
            ? undefined
            : this.#difference(actual);
        }
        state = run.state;
      }
      if (transition.fault) break;
      localStateId = transition.to;
    }
    node?.close();
    return undefined;
  }

  /**
   * Picks a random input event that was explored in this state. `start` is only allowed first, even if it
   * changes nothing.
   */
  #pick(localStateId: LocalStateId): InputId | undefined {
    const isFirst = this.#explored.length === 0;
    const tried = this.#graph
      .exploredAt(localStateId)
      .filter((one) => isFirst || this.#graph.inputs.item(one).kind !== 'start');
    return tried.length === 0 ? undefined : this.#random.pick(tried);
  }

  #difference(actual: Transition): HiddenStateEvidence {
    const { nodeIndex } = this.#graph.states.item(actual.from);
    return { node: this.#graph.nodeAt(nodeIndex), explored: this.#explored, actual };
  }

  /**
   * Whether key order or the seed explains the difference. Exploration ignores key order, but correct code may depend
   * on it.
   */
  async #dependsOnKeyOrderOrSeed(state: StateCopy, localStateId: LocalStateId, inputId: InputId): Promise<boolean> {
    const explored = this.#graph.states.item(localStateId).state;
    const isReordered =
      isEqual(state, explored) &&
      Object.keys(state).some((field) => !isEqual(inIterationOrder(state[field]), inIterationOrder(explored[field])));
    return isReordered || this.#dependsOnSeed(localStateId, inputId);
  }

  /** Whether `ctx.random()` explains the difference: the outcome is stable for one seed and varies across seeds. */
  async #dependsOnSeed(localStateId: LocalStateId, inputId: InputId): Promise<boolean> {
    const withSameSeed = await this.#outcomes(localStateId, inputId, () => SEED);
    const withVariedSeeds = await this.#outcomes(localStateId, inputId, (i) => SEED + i);
    return withSameSeed.size === 1 && withVariedSeeds.size > 1;
  }

  async #outcomes(
    localStateId: LocalStateId,
    inputId: InputId,
    seedOf: (i: number) => number,
  ): Promise<ReadonlySet<string>> {
    const texts = new Set<string>();
    for (let i = 0; i < SEED_SAMPLES; i++) {
      const run = await this.#graph.runOnNewNode(localStateId, inputId, this.#options.open, seedOf(i));
      texts.add(canonicalText(outcomeOf(this.#graph.buildTransition(localStateId, inputId, run))));
    }
    return texts;
  }
}

/** The number of runs used to test whether a step depends on the seed. */
const SEED_SAMPLES = 20;

/**
 * The parts of a transition to compare: its target state, sent messages, emitted effects (`leave` events) and error,
 * but not its console output.
 */
function outcomeOf({ to, messageIds, events, fault }: Transition): readonly unknown[] {
  const effects = events.filter((event) => event.kind === 'leave').map(({ departure }) => departure);
  return [to, messageIds, effects, fault?.summary];
}

/** Replaces objects, maps and sets with lists of their entries. */
function inIterationOrder(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  return Array.from(Symbol.iterator in value ? (value as Iterable<unknown>) : Object.entries(value), inIterationOrder);
}
