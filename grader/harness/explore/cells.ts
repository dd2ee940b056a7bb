import { defined } from '../kernel/invariant.ts';
import { NO_COST, type Budget, type BudgetTracker, type EnabledInput } from './budget-tracker.ts';
import type { EnabledInputs } from './enabled-inputs.ts';
import {
  Interner,
  type CostId,
  type Id,
  type LocalStateId,
  type MessageId,
  type RunRequest,
  type TransitionId,
} from './ids.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import { ABSENT, PairTable } from './pair-table.ts';
import type { StateEquivalence } from './state-equivalence.ts';

/**
 * An inbox is the set of messages that may arrive at a node. Delivery doesn't remove a message, so each may arrive in
 * any order, repeatedly or never. If the network delivers in order, inboxes stay empty and `MessageQueues` is used.
 */
type InboxId = Id<'inbox'>;

/** A cell is one node's part of a global state. */
interface Cell {
  readonly localStateId: LocalStateId;
  readonly inbox: InboxId;
}

export type CellId = Id<'cell'>;

/** An edge is a transition that a node can take from a cell. */
export interface Edge {
  readonly transitionId: TransitionId;
  readonly toCell: CellId;
  /** The messages sent, in order. The caller adds them to the recipients' cells, or to the queue. */
  readonly messageIds: readonly MessageId[];
  readonly cost: CostId;
  /** Whether the transition changes nothing, except possibly the checkers' memory. */
  readonly isIdle: boolean;
}

/**
 * Numbers the cells and caches their edges. Many global states share each cell, so a global state is a few integers,
 * and expanding it takes only lookups.
 *
 * Node code runs asynchronously and in batches, so getting edges takes three calls: `requestRuns`, `LocalStateGraph.run`
 * with its result, and `edges`. For a queued message, use `requestDeliveryRuns` and `deliveryEdges` in the same way.
 */
export class Cells {
  readonly #graph: LocalStateGraph;
  readonly #enabled: EnabledInputs;
  readonly #budgets: BudgetTracker;
  /** Merges equivalent states and drops irrelevant messages. Null if this reduction is not in use. */
  readonly #equivalence: StateEquivalence | null;
  readonly #inboxes = new Interner<readonly MessageId[], InboxId>();
  readonly #cells: Cell[] = [];
  readonly #cellIds = new PairTable<LocalStateId, InboxId, CellId>();
  /** The inputs of the cells whose runs have been requested, until their edges are built. */
  readonly #requestedInputs = new Map<CellId, readonly EnabledInput[]>();

  // Caches of the methods with these names.
  readonly #withMessageCache = new PairTable<CellId, MessageId, CellId>();
  readonly #pruneInboxCache = new PairTable<LocalStateId, InboxId, InboxId>();
  readonly #edgesCache: (readonly Edge[] | undefined)[] = [];
  readonly #deliveryEdgesCache: (readonly Edge[])[] = [];
  /** Indexes into `#deliveryEdgesCache`. */
  readonly #deliveryIndexes = new PairTable<CellId, MessageId>();

  constructor(
    graph: LocalStateGraph,
    enabled: EnabledInputs,
    budgets: BudgetTracker,
    equivalence: StateEquivalence | null,
  ) {
    this.#graph = graph;
    this.#enabled = enabled;
    this.#budgets = budgets;
    this.#equivalence = equivalence;
  }

  withEmptyInbox(localStateId: LocalStateId): CellId {
    return this.#cellIdOf(localStateId, this.#inboxIdOf([]));
  }

  /** Returns the cell with the message added to its inbox. */
  withMessage(cell: CellId, messageId: MessageId): CellId {
    if (this.#equivalence && !this.#equivalence.isLive(this.#get(cell).localStateId, messageId)) return cell;
    let next = this.#withMessageCache.get(cell, messageId);
    if (next === ABSENT) {
      const { localStateId, inbox } = this.#get(cell);
      const messageIds = this.#inboxes.item(inbox);
      const extended = messageIds.includes(messageId) ? messageIds : [...messageIds, messageId].sort((a, b) => a - b);
      next = this.#cellIdOf(localStateId, this.#inboxIdOf(extended));
      this.#withMessageCache.add(cell, messageId, next);
    }
    return next;
  }

  /** Returns the runs that `edges` needs. A second call for the same cell returns none. */
  requestRuns(cell: CellId): RunRequest[] {
    if (this.#edgesCache[cell] || this.#requestedInputs.has(cell)) return [];
    const { localStateId, inbox } = this.#get(cell);
    const arrivals = this.#enabled.arrivalsIn(localStateId, this.#inboxes.item(inbox));
    const inputs = [...arrivals, ...this.#enabled.spontaneousIn(localStateId)];
    this.#requestedInputs.set(cell, inputs);
    return this.#missingRuns(localStateId, inputs);
  }

  /** The edges for everything that can happen in a cell: arrivals from its inbox, timeouts, crashes and so on. */
  edges(cell: CellId): readonly Edge[] {
    let edges = this.#edgesCache[cell];
    if (!edges) {
      edges = this.#buildEdges(cell, defined(this.#requestedInputs.get(cell), 'requestRuns before edges'));
      this.#edgesCache[cell] = edges;
      this.#requestedInputs.delete(cell);
    }
    return edges;
  }

  /** Returns the runs that `deliveryEdges` needs. */
  requestDeliveryRuns(cell: CellId, messageId: MessageId): RunRequest[] {
    if (this.#deliveryIndexes.get(cell, messageId) !== ABSENT) return [];
    const { localStateId } = this.#get(cell);
    return this.#missingRuns(localStateId, this.#enabled.arrivalsIn(localStateId, [messageId]));
  }

  /** The edges for the arrival of one queued message. */
  deliveryEdges(cell: CellId, messageId: MessageId): readonly Edge[] {
    const index = this.#deliveryIndexes.get(cell, messageId);
    if (index !== ABSENT) return defined(this.#deliveryEdgesCache[index], 'the edges of a cached delivery');
    const edges = this.#buildEdges(cell, this.#enabled.arrivalsIn(this.#get(cell).localStateId, [messageId]));
    this.#deliveryIndexes.add(cell, messageId, this.#deliveryEdgesCache.length);
    this.#deliveryEdgesCache.push(edges);
    return edges;
  }

  #get(cell: CellId): Cell {
    return defined(this.#cells[cell], 'a cell for each cell id');
  }

  #cellIdOf(originalStateId: LocalStateId, fullInbox: InboxId): CellId {
    const localStateId = this.#equivalence?.representativeOf(originalStateId) ?? originalStateId;
    const inbox = this.#pruneInbox(localStateId, fullInbox);
    let cell = this.#cellIds.get(localStateId, inbox);
    if (cell === ABSENT) {
      cell = this.#cells.push({ localStateId, inbox }) - 1;
      this.#cellIds.add(localStateId, inbox, cell);
    }
    return cell;
  }

  #inboxIdOf(sortedIds: readonly MessageId[]): InboxId {
    return this.#inboxes.idOf(sortedIds.join(), () => sortedIds);
  }

  /** Reduces an inbox to the messages that can still have an effect. */
  #pruneInbox(localStateId: LocalStateId, inbox: InboxId): InboxId {
    const equivalence = this.#equivalence;
    if (equivalence === null) return inbox;
    let pruned = this.#pruneInboxCache.get(localStateId, inbox);
    if (pruned === ABSENT) {
      pruned = this.#inboxIdOf(this.#inboxes.item(inbox).filter((id) => equivalence.isLive(localStateId, id)));
      this.#pruneInboxCache.add(localStateId, inbox, pruned);
    }
    return pruned;
  }

  #missingRuns(localStateId: LocalStateId, inputs: readonly EnabledInput[]): RunRequest[] {
    const missing = inputs.filter(({ inputId }) => !this.#graph.transitionIdsOf(localStateId, inputId));
    return missing.map(({ inputId }) => [localStateId, inputId]);
  }

  /** A transition that ends in a mid-step crash gets one edge for each way to charge the crash. */
  #buildEdges(cell: CellId, inputs: readonly EnabledInput[]): Edge[] {
    const { localStateId } = this.#get(cell);
    const edges: Edge[] = [];
    for (const { inputId, budgets } of inputs) {
      for (const transitionId of defined(this.#graph.transitionIdsOf(localStateId, inputId), 'a run for each input')) {
        const crashesMidStep = this.#graph.transition(transitionId).afterEffects !== undefined;
        if (!crashesMidStep) edges.push(this.#buildEdge(cell, transitionId, budgets));
        else
          for (const crashBudgets of this.#enabled.crashesIn(localStateId))
            edges.push(this.#buildEdge(cell, transitionId, [...budgets, ...crashBudgets]));
      }
    }
    return edges;
  }

  #buildEdge(cell: CellId, transitionId: TransitionId, budgets: readonly Budget[]): Edge {
    const { to, messageIds } = this.#graph.transition(transitionId);
    const toCell = this.#cellIdOf(to, this.#get(cell).inbox);
    const cost = this.#budgets.cost(budgets);
    const isIdle = toCell === cell && messageIds.length === 0 && cost === NO_COST;
    return { transitionId, toCell, messageIds, cost, isIdle };
  }
}
