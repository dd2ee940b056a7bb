import { conditionHolds } from '../cluster/script-step.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import type { Schedule } from '../cluster/schedule.ts';
import { defined } from '../kernel/invariant.ts';
import type { Checker } from '../trace/checker.ts';
import { Cells, type CellId, type Edge } from './cells.ts';
import { EnabledInputs } from './enabled-inputs.ts';
import type { LocalStateId, MessageId, RunRequest, TransitionId } from './ids.ts';
import { MessageQueues, type QueueId } from './message-queues.ts';
import { StateEquivalence } from './state-equivalence.ts';
import { BudgetTracker, NO_COST } from './budget-tracker.ts';
import type { Transition } from './local-state.ts';
import { LocalStateGraph } from './local-state-graph.ts';
import { CheckerMemories, type BrokenRule } from './checker-memories.ts';
import { withForgedMessages, type Goal, type Model } from './model.ts';
import { doubleCapacity, RowSet } from './row-set.ts';
import { scheduleOf } from './schedule-of.ts';
import { setUp } from './set-up.ts';

// Messages are not limited, so a flood can use up the whole budget of states. A smaller budget would miss bugs.

export interface ExploreOptions {
  readonly model: Model;
  readonly checkers: readonly Checker[];
  /** Instantiates a node's code. */
  readonly open: OpenNode;
  /** How many node steps to run concurrently. Use 1 if the code runs in this realm. */
  readonly concurrency?: number;
  /** Called periodically with the number of states found so far. */
  readonly onProgress?: (states: number) => void;
  /** Called after each depth of the search. It may throw to end the search. */
  readonly onDepth?: (soFar: PartialExploration) => Promise<void>;
  /** The state count at which the search restarts with equivalent states merged. */
  readonly mergeThreshold?: number;
}

const DEFAULT_MERGE_THRESHOLD = 20_000;

/** A shortest path to a rule violation or a failure in node code. */
export interface Counterexample {
  readonly schedule: Schedule;
  /** Absent if the code threw, livelocked, or produced data that made a checker throw. */
  readonly broken?: BrokenRule;
  /** The failing transition. */
  readonly transition: Transition;
}

export interface Exploration {
  /**
   * `complete`: all states were visited without a violation. `cut`: the limit on states, code runs or memory was reached
   * without a violation.
   */
  readonly verdict: 'complete' | 'cut' | 'violated';
  readonly states: number;
  /** The depth that the breadth-first search reached. */
  readonly depth: number;
  readonly found?: Counterexample;
  /** The first unreachable goal. Only set if the search is complete. */
  readonly missed?: Goal;
  /** Every distinct local transition that was taken. */
  readonly transitions: readonly Transition[];
  /** The nodes' local states and transitions. */
  readonly graph: LocalStateGraph;
  /** The id of each node's local state before it starts. */
  readonly unstarted: readonly LocalStateId[];
}

export type PartialExploration = Pick<Exploration, 'states' | 'graph' | 'unstarted'>;

/**
 * Model-checks node code by trying everything that the model allows in every order. The search is breadth-first, so the
 * first counterexample is a shortest one. There is no symmetry reduction, because the tasks' models are small enough
 * without it.
 */
export async function explore(options: ExploreOptions): Promise<Exploration> {
  const { checkers, open, concurrency = 1, mergeThreshold = DEFAULT_MERGE_THRESHOLD } = options;
  const model = withSleepTimers(withForgedMessages(options.model));
  const graph = new LocalStateGraph(model, open, concurrency);
  if (!canMergeStates(model, checkers)) return new Explorer({ ...options, model }, graph, null).run();
  const unmerged = await new Explorer(
    { ...options, model: { ...model, statesMax: Math.min(model.statesMax, mergeThreshold) } },
    graph,
    null,
  ).run();
  if (unmerged.verdict !== 'cut' || unmerged.states < mergeThreshold) return unmerged;
  return new Explorer({ ...options, model }, graph, await computeEquivalence(model, graph)).run();
}

/** Merging equivalent states requires a reordering network and checkers that read only effects. */
function canMergeStates({ network }: Model, checkers: readonly Checker[]): boolean {
  return network === 'reordering' && checkers.length > 0 && checkers.every(({ ofEffects }) => ofEffects);
}

async function computeEquivalence(model: Model, graph: LocalStateGraph): Promise<StateEquivalence | null> {
  const { runs } = graph;
  const start = await setUp(model, graph);
  const equivalence = await StateEquivalence.compute({
    graph,
    start: start.localStateIds,
    inFlight: start.inFlight,
    enabled: new EnabledInputs(model, graph),
    labelOf: (localStateId) =>
      (model.goals ?? []).map((goal) => (satisfiesGoal(goal, localStateId, graph) ? 'x' : '-')).join(''),
  });
  // The analysis doesn't count against the exploration's run limit.
  graph.runs = runs;
  return equivalence;
}

function satisfiesGoal({ node, when }: Goal, localStateId: LocalStateId, { nodes, states }: LocalStateGraph): boolean {
  const { nodeIndex, isUp, state } = states.item(localStateId);
  return isUp && nodes[nodeIndex] === node && when.every((one) => conditionHolds(one, state));
}

/**
 * A global state is a row of integers: for each node the id of its cell (its state and inbox), followed by these
 * columns for the ids of the message queue, the checkers' state and the usage of the model's event limits.
 */
const QUEUE = 0;
const MEMORY = 1;
const BUDGET_USAGE = 2;
const COLUMNS = 3;

/** The default for `Model.runsMax`. */
const RUNS_MAX = 20_000;

/** Progress reporting intervals, in states and in runs of node code. */
const STATES_PER_REPORT = 10_000;
const RUNS_PER_REPORT = 1000;

/** How many concurrent sleeps per node can be woken. */
const MAX_CONCURRENT_SLEEPS = 4;

/** Lets `ctx.after()` timers fire at any time, unless the model already lists them. */
function withSleepTimers(model: Model): Model {
  const named = model.may.flatMap((one) => (one.do === 'fire' ? [one.timer] : []));
  const wake = Array.from(
    { length: MAX_CONCURRENT_SLEEPS },
    (_, n) => ({ do: 'fire', timer: `after ${n + 1}` }) as const,
  );
  return { ...model, may: [...model.may, ...wake.filter(({ timer }) => !named.includes(timer))] };
}

class Explorer {
  readonly #options: ExploreOptions;
  readonly #graph: LocalStateGraph;
  readonly #budgets = new BudgetTracker();
  readonly #cells: Cells;
  readonly #queues = new MessageQueues();
  readonly #memories: CheckerMemories;
  readonly #nodeCount: number;
  readonly #isOrdered: boolean;
  readonly #rows: RowSet;
  /** For each row, its parent row and the transition that led to it; -1 for a dropped message. */
  #parents = new Int32Array(1024);
  #transitionIds = new Int32Array(1024);
  readonly #row: Int32Array;
  readonly #next: Int32Array;
  /** Whether each transition was taken from some global state. */
  readonly #taken: boolean[] = [];
  #setupTransitionIds: readonly TransitionId[] = [];
  #unstarted: readonly LocalStateId[] = [];
  /** The nodes' states after the setup. */
  #startStateIds: readonly LocalStateId[] = [];
  #counterexample: Counterexample | undefined;

  constructor(options: ExploreOptions, graph: LocalStateGraph, equivalence: StateEquivalence | null) {
    const { checkers, model } = options;
    this.#options = options;
    this.#graph = graph;
    this.#cells = new Cells(graph, new EnabledInputs(model, graph), this.#budgets, equivalence);
    this.#memories = new CheckerMemories(checkers, this.#graph.transitions);
    this.#nodeCount = this.#graph.nodes.length;
    this.#isOrdered = model.network === 'immediate';
    const width = this.#nodeCount + COLUMNS;
    this.#rows = new RowSet(width);
    this.#row = new Int32Array(width);
    this.#next = new Int32Array(width);
  }

  async run(): Promise<Exploration> {
    await this.#begin();
    let depth = 0;
    let from = 0;
    while (!this.#hasFailed() && from < this.#rows.size && !this.#isFull()) {
      const to = this.#rows.size;
      if (!(await this.#computeTransitions(from, to))) break;
      this.#expand(from, to);
      if (this.#rows.size > to || this.#hasFailed()) depth++;
      from = to;
      if (!this.#hasFailed())
        await this.#options.onDepth?.({ states: this.#rows.size, graph: this.#graph, unstarted: this.#unstarted });
    }
    const verdict = this.#hasFailed() ? 'violated' : from === this.#rows.size ? 'complete' : 'cut';
    const missed =
      verdict === 'complete' ? this.#options.model.goals?.find((goal) => !this.#isReached(goal)) : undefined;
    return {
      verdict,
      states: this.#rows.size,
      depth,
      transitions: this.#graph.transitions.filter((_, transitionId) => this.#taken[transitionId]),
      graph: this.#graph,
      unstarted: this.#unstarted,
      ...(this.#counterexample && { found: this.#counterexample }),
      ...(missed && { missed }),
    };
  }

  /** A goal concerns one node, so it is enough to check the local states that were visited. */
  #isReached(goal: Goal): boolean {
    const { transitions } = this.#graph;
    return (
      this.#startStateIds.some((localStateId) => satisfiesGoal(goal, localStateId, this.#graph)) ||
      transitions.some(({ to }, transitionId) => this.#taken[transitionId] && satisfiesGoal(goal, to, this.#graph))
    );
  }

  #hasFailed(): boolean {
    return this.#counterexample !== undefined;
  }

  #isFull(): boolean {
    return this.#rows.size >= this.#options.model.statesMax;
  }

  async #begin(): Promise<void> {
    const { model } = this.#options;
    const start = await setUp(model, this.#graph);
    this.#unstarted = start.unstarted;
    this.#startStateIds = start.localStateIds;
    const nodes = this.#nodeCount;
    const row = this.#next;
    for (const [nodeIndex, localStateId] of start.localStateIds.entries())
      row[nodeIndex] = this.#cells.withEmptyInbox(localStateId);
    row[nodes + QUEUE] = this.#queues.empty;
    row[nodes + BUDGET_USAGE] = this.#budgets.start;
    this.#addMessages(start.inFlight);
    let memory = this.#memories.begin(start.begin);
    for (const [i, transitionId] of start.transitionIds.entries()) {
      this.#setupTransitionIds = start.transitionIds.slice(0, i);
      this.#taken[transitionId] = true;
      memory = this.#memories.after(memory, transitionId);
      if (memory < 0) return this.#report(-1, transitionId, memory);
    }
    row[nodes + MEMORY] = memory;
    this.#setupTransitionIds = start.transitionIds;
    this.#add(-1, -1);
  }

  /** Runs node code for all uncached transitions out of these rows. Returns false if a limit is reached. */
  async #computeTransitions(from: number, to: number): Promise<boolean> {
    const { runsMax = RUNS_MAX } = this.#options.model;
    const wanted = new Map<string, RunRequest>();
    const cells = this.#cells;
    const row = this.#row;
    for (let index = from; index < to; index++) {
      this.#rows.read(index, row);
      const queue = row[this.#nodeCount + QUEUE] as QueueId;
      if (queue !== this.#queues.empty) {
        const messageId = this.#queues.oldest(queue);
        for (const pair of cells.requestDeliveryRuns(row[this.#graph.recipientOf(messageId)] as CellId, messageId))
          wanted.set(pair.join(), pair);
      } else {
        for (let nodeIndex = 0; nodeIndex < this.#nodeCount; nodeIndex++) {
          for (const pair of cells.requestRuns(row[nodeIndex] as CellId)) wanted.set(pair.join(), pair);
        }
      }
    }
    const pairs = [...wanted.values()];
    for (let done = 0; done < pairs.length; done += RUNS_PER_REPORT) {
      if (this.#graph.runs >= runsMax || this.#graph.isFull) return false;
      this.#options.onProgress?.(this.#rows.size);
      await this.#graph.run(pairs.slice(done, done + RUNS_PER_REPORT));
    }
    return true;
  }

  #expand(from: number, to: number): void {
    const cells = this.#cells;
    const row = this.#row;
    for (let index = from; index < to && !this.#isFull(); index++) {
      if (index % STATES_PER_REPORT === 0) this.#options.onProgress?.(this.#rows.size);
      this.#rows.read(index, row);
      const queue = row[this.#nodeCount + QUEUE] as QueueId;
      if (queue !== this.#queues.empty) this.#deliverOldest(index, queue);
      else
        for (let nodeIndex = 0; nodeIndex < this.#nodeCount; nodeIndex++)
          this.#followEdges(index, nodeIndex, cells.edges(row[nodeIndex] as CellId), queue);
      if (this.#hasFailed()) return;
    }
  }

  /** Explores both delivering and dropping the oldest message. */
  #deliverOldest(index: number, queue: QueueId): void {
    const messageId = this.#queues.oldest(queue);
    const nodeIndex = this.#graph.recipientOf(messageId);
    const rest = this.#queues.withoutOldest(queue);
    this.#followEdges(index, nodeIndex, this.#cells.deliveryEdges(this.#row[nodeIndex] as CellId, messageId), rest);
    this.#next.set(this.#row);
    this.#next[this.#nodeCount + QUEUE] = rest;
    if (!this.#hasFailed()) this.#add(index, -1);
  }

  #followEdges(index: number, nodeIndex: number, edges: readonly Edge[], queue: QueueId): void {
    const row = this.#row;
    const next = this.#next;
    const nodes = this.#nodeCount;
    const memory = row[nodes + MEMORY] as number;
    const usage = row[nodes + BUDGET_USAGE] as number;
    for (const { transitionId, toCell, messageIds, cost, isIdle } of edges) {
      const nextUsage = cost === NO_COST ? usage : this.#budgets.spend(usage, cost);
      if (nextUsage < 0) continue;
      const nextMemory = this.#memories.after(memory, transitionId);
      this.#taken[transitionId] = true;
      if (nextMemory < 0) return this.#report(index, transitionId, nextMemory);
      // Fast path: most deliveries are duplicates that change nothing.
      if (isIdle && nextMemory === memory && queue === row[nodes + QUEUE]) continue;
      for (let i = 0; i < row.length; i++) next[i] = row[i] as number;
      next[nodeIndex] = toCell;
      next[nodes + QUEUE] = queue;
      next[nodes + MEMORY] = nextMemory;
      next[nodes + BUDGET_USAGE] = nextUsage;
      this.#addMessages(messageIds);
      this.#add(index, transitionId);
    }
  }

  /** Adds sent messages to the successor state's queue or inboxes. */
  #addMessages(messageIds: readonly MessageId[]): void {
    const next = this.#next;
    const queue = this.#nodeCount + QUEUE;
    for (const messageId of messageIds) {
      if (this.#isOrdered) {
        next[queue] = this.#queues.append(next[queue] as QueueId, messageId);
      } else {
        const to = this.#graph.recipientOf(messageId);
        next[to] = this.#cells.withMessage(next[to] as CellId, messageId);
      }
    }
  }

  #add(parent: number, transitionId: TransitionId): void {
    const index = this.#rows.size;
    if (!this.#rows.add(this.#next)) return;
    if (index >= this.#parents.length) {
      this.#parents = doubleCapacity(this.#parents);
      this.#transitionIds = doubleCapacity(this.#transitionIds);
    }
    this.#parents[index] = parent;
    this.#transitionIds[index] = transitionId;
  }

  #report(from: number, last: TransitionId, memory: number): void {
    const broken = this.#memories.broken(memory);
    const path = [last];
    for (let index = from; index > 0; index = defined(this.#parents[index], 'a parent for each row')) {
      const transitionId = defined(this.#transitionIds[index], 'a transition for each row');
      if (transitionId >= 0) path.push(transitionId);
    }
    this.#counterexample = {
      schedule: scheduleOf([...this.#setupTransitionIds, ...path.reverse()], this.#graph),
      transition: this.#graph.transition(last),
      ...(broken && { broken }),
    };
  }
}
