import type { NodeId } from '../node/node.ts';
import { Interner } from './interner.ts';
import type { EnabledInput, Budget, BudgetTracker } from './budget-tracker.ts';
import type { StateEquivalence } from './state-equivalence.ts';
import type { Move } from './local-state.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import { budgetsOf, isPossible, type Model, type Possibility } from './model.ts';
import { PairTable } from './pair-table.ts';

/** A transition from one cell (a node's state and inbox) to another. */
export interface Edge {
  readonly move: number;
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
 *
 * `local` is the id of a node's state, and `move` the id of a transition.
 */
export class Cells {
  readonly #model: Model;
  readonly #locals: LocalStateGraph;
  readonly #budgets: BudgetTracker;
  /** Merges equivalent states and drops irrelevant messages. Null if this reduction is not in use. */
  readonly #equivalence: StateEquivalence | null;
  readonly #nodeIndexOf: ReadonlyMap<NodeId, number>;
  readonly #inboxes = new Interner<readonly number[]>();
  readonly #cells: { readonly local: number; readonly inbox: number }[] = [];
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

  constructor(model: Model, locals: LocalStateGraph, budgets: BudgetTracker, equivalence: StateEquivalence | null) {
    this.#equivalence = equivalence;
    this.#model = model;
    this.#locals = locals;
    this.#budgets = budgets;
    this.#nodeIndexOf = new Map(locals.nodes.map((id, nodeIndex) => [id, nodeIndex]));
  }

  cellOf(originalLocal: number, fullInbox: number): number {
    const local = this.#equivalence?.representativeOf(originalLocal) ?? originalLocal;
    const inbox = this.#pruneInbox(local, fullInbox);
    let cell = this.#cellOf.get(local, inbox);
    if (cell < 0) {
      cell = this.#cells.push({ local, inbox }) - 1;
      this.#cellOf.add(local, inbox, cell);
    }
    return cell;
  }

  local(cell: number): number {
    return this.#get(cell).local;
  }

  /** The node index of a message's recipient. */
  recipientOf(messageId: number): number {
    return (this.#recipients[messageId] ??= this.#nodeIndexOf.get(this.#locals.envelopes.item(messageId).to) as number);
  }

  /** Reduces an inbox to the messages that can still have an effect. */
  #pruneInbox(local: number, inbox: number): number {
    const equivalence = this.#equivalence;
    if (equivalence === null) return inbox;
    let live = this.#prunedInboxes.get(local, inbox);
    if (live < 0) {
      const messageIds = this.#inboxes.item(inbox).filter((messageId) => equivalence.isLive(local, messageId));
      live = this.#inboxes.idOf(messageIds.join(), () => messageIds);
      this.#prunedInboxes.add(local, inbox, live);
    }
    return live;
  }

  /** Returns the cell with the message added to its inbox. */
  withMessage(cell: number, messageId: number): number {
    if (this.#equivalence && !this.#equivalence.isLive(this.local(cell), messageId)) return cell;
    let next = this.#withMessage.get(cell, messageId);
    if (next < 0) {
      const { local, inbox } = this.#get(cell);
      const messageIds = this.#inboxes.item(inbox);
      const extended = messageIds.includes(messageId) ? messageIds : [...messageIds, messageId].sort((a, b) => a - b);
      next = this.cellOf(
        local,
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
  missingRuns(cell: number): (readonly [local: number, inputId: number])[] {
    if (this.#edges[cell] || this.#enabledByCell.has(cell)) return [];
    const { local } = this.#get(cell);
    const enabled = this.#enabledIn(cell);
    this.#enabledByCell.set(cell, enabled);
    return enabled.flatMap(({ inputId }) => this.#missingMove(local, inputId));
  }

  missingDelivery(cell: number, messageId: number): (readonly [local: number, inputId: number])[] {
    if (this.#deliveryOf.get(cell, messageId) >= 0) return [];
    const { local } = this.#get(cell);
    return this.#delivery(local, messageId).flatMap(({ inputId }) => this.#missingMove(local, inputId));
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
      const { local } = this.#get(cell);
      at =
        this.#deliveries.push(this.#delivery(local, messageId).flatMap((candidate) => this.#edgesBy(cell, candidate))) -
        1;
      this.#deliveryOf.add(cell, messageId, at);
    }
    return this.#deliveries[at] as readonly Edge[];
  }

  #get(cell: number): { readonly local: number; readonly inbox: number } {
    return this.#cells[cell] as { readonly local: number; readonly inbox: number };
  }

  #queueOf(messageIds: readonly number[]): number {
    return this.#queues.idOf(messageIds.join(), () => messageIds);
  }

  #missingMove(local: number, inputId: number): [number, number][] {
    return this.#locals.movesOf(local, inputId) ? [] : [[local, inputId]];
  }

  /** Everything enabled in a cell: message arrivals and the model's other possibilities. */
  #enabledIn(cell: number): EnabledInput[] {
    const { local, inbox } = this.#get(cell);
    const arrivals = this.#inboxes.item(inbox).flatMap((messageId) => this.#delivery(local, messageId));
    return [...arrivals, ...this.spontaneousIn(local)];
  }

  #delivery(local: number, messageId: number): EnabledInput[] {
    if (!this.#locals.canReceive(local, messageId)) return [];
    return [{ inputId: this.#locals.arrivalOf(messageId), counts: [] }];
  }

  /** The inputs enabled in a local state, other than arrivals of sent messages. */
  spontaneousIn(local: number): readonly EnabledInput[] {
    return (this.#spontaneous[local] ??= this.#findSpontaneous(local));
  }

  #findSpontaneous(local: number): EnabledInput[] {
    const named = this.#model.may.flatMap((possibility) => {
      const counts = this.#budgetsIfPossible(local, possibility);
      const inputId = this.#inputIdAt(local, possibility);
      return counts === undefined || inputId === undefined ? [] : [{ inputId, counts }];
    });
    return [...named, ...this.#customTimers(local)];
  }

  /** Expiries of timers that the learner's code added, if the model allows them (`anyTimerBut`). */
  #customTimers(local: number): EnabledInput[] {
    const custom = this.#locals.states.item(local).timers.filter(this.#locals.isCustomTimer);
    return custom.map((timer) => ({ inputId: this.#locals.inputIdOf({ kind: 'fire', timer }), counts: [] }));
  }

  #budgetsIfPossible(local: number, possibility: Possibility): readonly Budget[] | undefined {
    const { nodeIndex, state, disk, isUp } = this.#locals.states.item(local);
    const visibleState = isUp ? state : disk;
    if (!isPossible(possibility, this.#locals.nodes[nodeIndex] as NodeId, visibleState)) return undefined;
    return budgetsOf(this.#model, possibility, visibleState);
  }

  #inputIdAt(local: number, possibility: Possibility): number | undefined {
    const locals = this.#locals;
    const { nodeIndex, timers, isUp } = locals.states.item(local);
    if (isUp === (possibility.do === 'restart')) return undefined;
    const to = locals.nodes[nodeIndex] as NodeId;
    switch (possibility.do) {
      case 'fire':
        return timers.includes(possibility.timer)
          ? locals.inputIdOf({ kind: 'fire', timer: possibility.timer })
          : undefined;
      case 'ask':
        return this.#ifReceivable(local, locals.arrival({ kind: 'client', to, message: possibility.message }));
      case 'inject':
        return possibility.to === to ? this.#ifReceivable(local, locals.injection(possibility)) : undefined;
      case 'crash':
      case 'restart':
        return locals.inputIdOf({ kind: possibility.do });
    }
  }

  #ifReceivable(local: number, inputId: number): number | undefined {
    const details = this.#locals.inputs.item(inputId);
    return details.kind === 'arrive' && this.#locals.canReceive(local, details.messageId) ? inputId : undefined;
  }

  #edgesBy(cell: number, { inputId, counts }: EnabledInput): Edge[] {
    const { local } = this.#get(cell);
    const edges: Edge[] = [];
    for (const move of this.#locals.movesOf(local, inputId) ?? []) {
      const crashesMidStep = this.#locals.moves[move]?.afterEffects !== undefined;
      if (!crashesMidStep) edges.push(this.#edge(cell, move, counts));
      else for (const crash of this.crashesIn(local)) edges.push(this.#edge(cell, move, [...counts, ...crash]));
    }
    return edges;
  }

  #edge(cell: number, move: number, counts: readonly Budget[]): Edge {
    const { to, messageIds } = this.#locals.moves[move] as Move;
    const toCell = this.cellOf(to, this.#get(cell).inbox);
    const cost = this.#budgets.cost(counts);
    return { move, toCell, messageIds, cost, isIdle: toCell === cell && messageIds.length === 0 && cost === 0 };
  }

  /** The budgets charged for a crash in this state: one list per model entry that allows the crash. */
  crashesIn(local: number): readonly (readonly Budget[])[] {
    return (this.#crashes[local] ??= this.#model.may.flatMap((possibility) => {
      const counts = possibility.do === 'crash' ? this.#budgetsIfPossible(local, possibility) : undefined;
      return counts ? [counts] : [];
    }));
  }
}
