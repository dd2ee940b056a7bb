import type { HostedNode, OpenNode } from '../cluster/hosted-node.ts';
import { canonicalText, isEqual } from '../kernel/plain.ts';
import { randomFor, type Random } from '../kernel/random.ts';
import type { NodeId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import type { Move } from './local-state.ts';
import { SEED, type LocalStateGraph } from './local-state-graph.ts';

/** Evidence that a node behaved differently in the same state. */
export interface HiddenStateEvidence {
  readonly node: NodeId;
  /** The node's moves (transitions) from its start, as recorded during model checking. */
  readonly explored: readonly Move[];
  /** The move that it made instead of the last one in `explored`. */
  readonly now: Move;
}

export interface WalkOptions {
  readonly walks: number;
  readonly stepsMax: number;
  /** Opens a node in a separate instance of the module. */
  readonly openApart: OpenNode;
  /** Opens a node in the module instance that was explored. */
  readonly open: OpenNode;
  /** How many walks to run concurrently. */
  readonly atOnce?: number;
}

/**
 * Tests the model checker's assumption that a node's state determines its behaviour. Takes random walks on single
 * long-lived nodes in a separate module instance, and returns the first step that differs from the explored one.
 */
export async function findHiddenState(
  locals: LocalStateGraph,
  unstarted: readonly number[],
  options: WalkOptions,
): Promise<HiddenStateEvidence | undefined> {
  const { walks, atOnce = 1 } = options;
  for (let from = 0; from < walks; from += atOnce) {
    const batch = Array.from({ length: Math.min(atOnce, walks - from) }, (_, i) => randomFor(from + i, 'walk'));
    const differences = await Promise.all(
      batch.map((random) => new Walk(locals, options, random).run(random.pick(unstarted))),
    );
    const found = differences.find((difference) => difference !== undefined);
    if (found) return found;
  }
  return undefined;
}

/** One random walk through a node's explored transitions. `local` is the id of a node state. */
class Walk {
  readonly #locals: LocalStateGraph;
  readonly #options: WalkOptions;
  readonly #random: Random;
  readonly #explored: Move[] = [];

  constructor(locals: LocalStateGraph, options: WalkOptions, random: Random) {
    this.#locals = locals;
    this.#options = options;
    this.#random = random;
  }

  async run(unstarted: number): Promise<HiddenStateEvidence | undefined> {
    const locals = this.#locals;
    let local = unstarted;
    let node: HostedNode | undefined;
    let state: StateCopy = {};
    let lastId = 0;
    let idsBefore = 0;
    while (this.#explored.length < this.#options.stepsMax) {
      const inputId = this.#pick(local);
      if (inputId === undefined) break;
      const [completeMove] = locals.movesOf(local, inputId) as readonly [number];
      const move = locals.moves[completeMove] as Move;
      this.#explored.push(move);
      if (locals.inputs.item(inputId).kind === 'crash') {
        node?.close();
        node = undefined;
      } else {
        if (!node) {
          node = await locals.open(local, inputId, this.#options.openApart, SEED);
          // `born` is the initial state.
          state = node.born;
          lastId = 0;
        }
        // Exploration reopens an idle node, which resets its request ids. This node keeps counting, so track the
        // offset.
        if (locals.states.item(local).waiting === null) idsBefore = lastId;
        const run = await locals.runOn(node, state, local, inputId, idsBefore);
        lastId = Math.max(lastId, run.lastId);
        const actual = locals.buildMove(local, inputId, run, move.to);
        if (!isEqual(outcomeOf(actual), outcomeOf(move))) {
          node.close();
          return (await this.#dependsOnKeyOrderOrSeed(state, local, inputId)) ? undefined : this.#difference(actual);
        }
        state = run.state;
      }
      if (move.fault) break;
      local = move.to;
    }
    node?.close();
    return undefined;
  }

  /**
   * Picks a random input event that was explored in this state. `start` is only allowed first, even if it
   * changes nothing.
   */
  #pick(local: number): number | undefined {
    const isFirst = this.#explored.length === 0;
    const tried = this.#locals
      .exploredAt(local)
      .filter((one) => isFirst || this.#locals.inputs.item(one).kind !== 'start');
    return tried.length === 0 ? undefined : this.#random.pick(tried);
  }

  #difference(actual: Move): HiddenStateEvidence {
    const { nodes, states } = this.#locals;
    return { node: nodes[states.item(actual.from).nodeIndex] as NodeId, explored: this.#explored, now: actual };
  }

  /** Exploration merges states that differ only in the order of their keys, which correct code may iterate over. */
  async #dependsOnKeyOrderOrSeed(state: StateCopy, local: number, inputId: number): Promise<boolean> {
    const explored = this.#locals.states.item(local).state;
    const isReordered =
      isEqual(state, explored) &&
      Object.keys(state).some((field) => !isEqual(inIterationOrder(state[field]), inIterationOrder(explored[field])));
    return isReordered || this.#dependsOnSeed(local, inputId);
  }

  /** Whether `ctx.random()` explains the difference: the outcome is stable for one seed and varies across seeds. */
  async #dependsOnSeed(local: number, inputId: number): Promise<boolean> {
    const withSameSeed = await this.#outcomes(local, inputId, () => SEED);
    const withVariedSeeds = await this.#outcomes(local, inputId, (i) => SEED + i);
    return withSameSeed.size === 1 && withVariedSeeds.size > 1;
  }

  async #outcomes(local: number, inputId: number, seedOf: (i: number) => number): Promise<ReadonlySet<string>> {
    const texts = new Set<string>();
    for (let i = 0; i < SEED_SAMPLES; i++) {
      const run = await this.#locals.runOnNewNode(local, inputId, this.#options.open, seedOf(i));
      texts.add(canonicalText(outcomeOf(this.#locals.buildMove(local, inputId, run))));
    }
    return texts;
  }
}

/** The number of runs used to test whether a step depends on the seed. */
const SEED_SAMPLES = 20;

/**
 * The parts of a move to compare: its target state, sent messages, emitted effects (`leave` events) and error, but not
 * its console output.
 */
function outcomeOf({ to, messageIds, events, fault }: Move): readonly unknown[] {
  const effects = events.filter((event) => event.kind === 'leave').map(({ departure }) => departure);
  return [to, messageIds, effects, fault?.summary];
}

/** Replaces objects, maps and sets with lists of their entries. */
function inIterationOrder(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  return Array.from(Symbol.iterator in value ? (value as Iterable<unknown>) : Object.entries(value), inIterationOrder);
}
