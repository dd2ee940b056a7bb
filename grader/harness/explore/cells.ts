import type { NodeId } from '../node/node.ts';
import { Interner } from './interner.ts';
import type { EnabledInput, Budget, BudgetTracker } from './budget-tracker.ts';
import type { StateEquivalence } from './state-equivalence.ts';
import type { Transition } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import { budgetsOf, isPossible, type Model, type Possibility } from './model.ts';
import { PairTable } from './pair-table.ts';

/** A transition from one cell (a node's state and inbox) to another. */
export interface Edge {
  readonly transitionId: number;
  readonly toCell: number;
  /** Ids of the messages sent, in order. */
  readonly messageIds: readonly number[];
  /** The id of the budgets (limits on crashes, timeouts, ...) that the transition is charged to; 0 for none. */
  readonly cost: number;
  /** Whether the transition changes nothing, except possibly the checkers' memory. */
  readonly isIdle: boolean;
}

/**
 * The model checker's table of cells. A cell is a node's local state together with its inbox, the set of messages that
 * may arrive. Cells are interned and cache their edges, so a global state is a few integers and expanding it takes only
 * lookups. With in-order delivery, messages go in an interned queue instead of inboxes.
 */
export class Cells {
  readonly #model: Model;
  readonly #graph: LocalStateGraph;
  readonly #budgets: BudgetTracker;
  /** Merges equivalent states and drops irrelevant messages. Null if this reduction is not in use. */
  readonly #equivalence: StateEquivalence | null;
  readonly #nodeIndexOf: ReadonlyMap<NodeId, number>;
  readonly #inboxes = new Interner<readonly number[]>();
  readonly #cells: { readonly localStateId: number; readonly inbox: number }[] = [];
  readonly #cellOf = new PairTable();
  readonly #withMessage = new PairTable();
  /** Maps (local state, inbox) to the inbox without the messages that can no longer have an effect. */
  readonly #prunedInboxes = new PairTable();
  readonly #edges: (readonly Edge[] | undefined)[] = [];
  /** The enabled inputs of cells whose edges have not been computed yet. */
  readonly #enabledByCell = new Map<number, readonly EnabledInput[]>();
  readonly #recipients: number[] = [];
  /** Maps (cell, message) to an index into `#deliveries`. */
  readonly #deliveryOf = new PairTable();
  readonly #deliveries: (readonly Edge[])[] = [];
  readonly #queues = new Interner<readonly number[]>();
  readonly #appended = new PairTable();
  readonly #rest: number[] = [];
  readonly noInbox = this.#inboxes.idOf('', () => []);
  readonly noQueue = this.#queues.idOf('', () => []);
  /** Cached per local state, which many cells share. */
  readonly #spontaneous: (readonly EnabledInput[] | undefined)[] = [];
  readonly #crashes: (readonly (readonly Budget[])[] | undefined)[] = [];

  constructor(model: Model, graph: LocalStateGraph, budgets: BudgetTracker, equivalence: StateEquivalence | null) {
    this.#equivalence = equivalence;
    this.#model = model;
    this.#graph = graph;
    this.#budgets = budgets;
    this.#nodeIndexOf = new Map(graph.nodes.map((id, nodeIndex) => [id, nodeIndex]));
  }

  cellOf(originalStateId: number, fullInbox: number): number {
    const localStateId = this.#equivalence?.representativeOf(originalStateId) ?? originalStateId;
    const inbox = this.#pruneInbox(localStateId, fullInbox);
    let cell = this.#cellOf.get(localStateId, inbox);
    if (cell < 0) {
      cell = this.#cells.push({ localStateId, inbox }) - 1;
      this.#cellOf.add(localStateId, inbox, cell);
    }
    return cell;
  }

  localStateIdOf(cell: number): number {
    return this.#get(cell).localStateId;
  }

  /** The node index of a message's recipient. */
  recipientOf(messageId: number): number {
    return (this.#recipients[messageId] ??= this.#nodeIndexOf.get(this.#graph.envelopes.item(messageId).to) as number);
  }

  /** Reduces an inbox to the messages that can still have an effect. */
  #pruneInbox(localStateId: number, inbox: number): number {
    const equivalence = this.#equivalence;
    if (equivalence === null) return inbox;
    let live = this.#prunedInboxes.get(localStateId, inbox);
    if (live < 0) {
      const messageIds = this.#inboxes.item(inbox).filter((messageId) => equivalence.isLive(localStateId, messageId));
      live = this.#inboxes.idOf(messageIds.join(), () => messageIds);
      this.#prunedInboxes.add(localStateId, inbox, live);
    }
    return live;
  }

  /** Returns the cell with the message added to its inbox. */
  withMessage(cell: number, messageId: number): number {
    if (this.#equivalence && !this.#equivalence.isLive(this.localStateIdOf(cell), messageId)) return cell;
    let next = this.#withMessage.get(cell, messageId);
    if (next < 0) {
      const { localStateId, inbox } = this.#get(cell);
      const messageIds = this.#inboxes.item(inbox);
      const extended = messageIds.includes(messageId) ? messageIds : [...messageIds, messageId].sort((a, b) => a - b);
      next = this.cellOf(
        localStateId,
        this.#inboxes.idOf(extended.join(), () => extended),
      );
      this.#withMessage.add(cell, messageId, next);
    }
    return next;
  }

  /** Returns the queue with the message appended. */
  enqueue(queue: number, messageId: number): number {
    let next = this.#appended.get(queue, messageId);
    if (next < 0) {
      next = this.#queueOf([...this.#queues.item(queue), messageId]);
      this.#appended.add(queue, messageId, next);
    }
    return next;
  }

  head(queue: number): number {
    return this.#queues.item(queue)[0] as number;
  }

  /** The queue without its oldest message. */
  rest(queue: number): number {
    return (this.#rest[queue] ??= this.#queueOf(this.#queues.item(queue).slice(1)));
  }

  /**
   * Returns the (local state, input) pairs that must be run before `edges` is called. Reports them only once per
   * cell.
   */
  missingRuns(cell: number): (readonly [localStateId: number, inputId: number])[] {
    if (this.#edges[cell] || this.#enabledByCell.has(cell)) return [];
    const { localStateId } = this.#get(cell);
    const enabled = this.#enabledIn(cell);
    this.#enabledByCell.set(cell, enabled);
    return enabled.flatMap(({ inputId }) => this.#missingRun(localStateId, inputId));
  }

  missingDelivery(cell: number, messageId: number): (readonly [localStateId: number, inputId: number])[] {
    if (this.#deliveryOf.get(cell, messageId) >= 0) return [];
    const { localStateId } = this.#get(cell);
    return this.#delivery(localStateId, messageId).flatMap(({ inputId }) => this.#missingRun(localStateId, inputId));
  }

  /** A cell's outgoing edges. */
  edges(cell: number): readonly Edge[] {
    let edges = this.#edges[cell];
    if (!edges) {
      const enabled = this.#enabledByCell.get(cell) ?? this.#enabledIn(cell);
      this.#enabledByCell.delete(cell);
      edges = this.#edges[cell] = enabled.flatMap((candidate) => this.#edgesBy(cell, candidate));
    }
    return edges;
  }

  /** The edges for delivering one message. */
  delivery(cell: number, messageId: number): readonly Edge[] {
    let at = this.#deliveryOf.get(cell, messageId);
    if (at < 0) {
      const { localStateId } = this.#get(cell);
      at =
        this.#deliveries.push(
          this.#delivery(localStateId, messageId).flatMap((candidate) => this.#edgesBy(cell, candidate)),
        ) - 1;
      this.#deliveryOf.add(cell, messageId, at);
    }
    return this.#deliveries[at] as readonly Edge[];
  }

  #get(cell: number): { readonly localStateId: number; readonly inbox: number } {
    return this.#cells[cell] as { readonly localStateId: number; readonly inbox: number };
  }

  #queueOf(messageIds: readonly number[]): number {
    return this.#queues.idOf(messageIds.join(), () => messageIds);
  }

  #missingRun(localStateId: number, inputId: number): [number, number][] {
    return this.#graph.transitionIdsOf(localStateId, inputId) ? [] : [[localStateId, inputId]];
  }

  /** Everything enabled in a cell: message arrivals and the model's other possibilities. */
  #enabledIn(cell: number): EnabledInput[] {
    const { localStateId, inbox } = this.#get(cell);
    const arrivals = this.#inboxes.item(inbox).flatMap((messageId) => this.#delivery(localStateId, messageId));
    return [...arrivals, ...this.spontaneousIn(localStateId)];
  }

  #delivery(localStateId: number, messageId: number): EnabledInput[] {
    if (!this.#graph.canReceive(localStateId, messageId)) return [];
    return [{ inputId: this.#graph.arrivalOf(messageId), budgets: [] }];
  }

  /** The inputs enabled in a local state, other than arrivals of sent messages. */
  spontaneousIn(localStateId: number): readonly EnabledInput[] {
    return (this.#spontaneous[localStateId] ??= this.#findSpontaneous(localStateId));
  }

  #findSpontaneous(localStateId: number): EnabledInput[] {
    const named = this.#model.may.flatMap((possibility) => {
      const budgets = this.#budgetsIfPossible(localStateId, possibility);
      const inputId = this.#inputIdAt(localStateId, possibility);
      return budgets === undefined || inputId === undefined ? [] : [{ inputId, budgets }];
    });
    return [...named, ...this.#customTimers(localStateId)];
  }

  /** Expiries of timers that the learner's code added, if the model allows them (`anyTimerBut`). */
  #customTimers(localStateId: number): EnabledInput[] {
    const custom = this.#graph.states.item(localStateId).timers.filter(this.#graph.isCustomTimer);
    return custom.map((timer) => ({ inputId: this.#graph.inputIdOf({ kind: 'fire', timer }), budgets: [] }));
  }

  #budgetsIfPossible(localStateId: number, possibility: Possibility): readonly Budget[] | undefined {
    const { nodeIndex, state, disk, isUp } = this.#graph.states.item(localStateId);
    const visibleState = isUp ? state : disk;
    if (!isPossible(possibility, this.#graph.nodes[nodeIndex] as NodeId, visibleState)) return undefined;
    return budgetsOf(this.#model, possibility, visibleState);
  }

  #inputIdAt(localStateId: number, possibility: Possibility): number | undefined {
    const graph = this.#graph;
    const { nodeIndex, timers, isUp } = graph.states.item(localStateId);
    if (isUp === (possibility.do === 'restart')) return undefined;
    const to = graph.nodes[nodeIndex] as NodeId;
    switch (possibility.do) {
      case 'fire':
        return timers.includes(possibility.timer)
          ? graph.inputIdOf({ kind: 'fire', timer: possibility.timer })
          : undefined;
      case 'ask':
        return this.#ifReceivable(localStateId, graph.arrival({ kind: 'client', to, message: possibility.message }));
      case 'inject':
        return possibility.to === to ? this.#ifReceivable(localStateId, graph.injection(possibility)) : undefined;
      case 'crash':
      case 'restart':
        return graph.inputIdOf({ kind: possibility.do });
    }
  }

  #ifReceivable(localStateId: number, inputId: number): number | undefined {
    const details = this.#graph.inputs.item(inputId);
    return details.kind === 'arrive' && this.#graph.canReceive(localStateId, details.messageId) ? inputId : undefined;
  }

  #edgesBy(cell: number, { inputId, budgets }: EnabledInput): Edge[] {
    const { localStateId } = this.#get(cell);
    const edges: Edge[] = [];
    for (const transitionId of this.#graph.transitionIdsOf(localStateId, inputId) ?? []) {
      const crashesMidStep = this.#graph.transitions[transitionId]?.afterEffects !== undefined;
      if (!crashesMidStep) edges.push(this.#edge(cell, transitionId, budgets));
      else
        for (const crash of this.crashesIn(localStateId))
          edges.push(this.#edge(cell, transitionId, [...budgets, ...crash]));
    }
    return edges;
  }

  #edge(cell: number, transitionId: number, budgets: readonly Budget[]): Edge {
    const { to, messageIds } = this.#graph.transitions[transitionId] as Transition;
    const toCell = this.cellOf(to, this.#get(cell).inbox);
    const cost = this.#budgets.cost(budgets);
    return { transitionId, toCell, messageIds, cost, isIdle: toCell === cell && messageIds.length === 0 && cost === 0 };
  }

  /** The budgets charged for a crash in this state: one list per model entry that allows the crash. */
  crashesIn(localStateId: number): readonly (readonly Budget[])[] {
    return (this.#crashes[localStateId] ??= this.#model.may.flatMap((possibility) => {
      const budgets = possibility.do === 'crash' ? this.#budgetsIfPossible(localStateId, possibility) : undefined;
      return budgets ? [budgets] : [];
    }));
  }
}
