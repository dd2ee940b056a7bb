import type { NodeId } from '../node/node.ts';
import { Interner } from './interner.ts';
import type { EnabledHappening, Budget, BudgetTracker } from './budget-tracker.ts';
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
  readonly parcels: readonly number[];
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
 * The numbers here are ids: `local` of a node's state, `parcel` of a message, `happening` of an input event (an
 * arrival, timer, crash or restart), and `move` of the transition that such an event causes.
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
  readonly #withParcel = new PairTable();
  /** Maps (local state, inbox) to the inbox without the messages that can no longer have an effect. */
  readonly #prunedInboxes = new PairTable();
  readonly #edges: (readonly Edge[] | undefined)[] = [];
  /** The enabled happenings of cells whose edges have not been computed yet. */
  readonly #enabledByCell = new Map<number, readonly EnabledHappening[]>();
  readonly #recipients: number[] = [];
  /** Maps (cell, parcel) to an index into `#deliveries`. */
  readonly #deliveryOf = new PairTable();
  readonly #deliveries: (readonly Edge[])[] = [];
  readonly #queues = new Interner<readonly number[]>();
  readonly #appended = new PairTable();
  readonly #rest: number[] = [];
  readonly noInbox = this.#inboxes.idOf('', () => []);
  readonly noQueue = this.#queues.idOf('', () => []);
  /** Cached per local state, which many cells share. */
  readonly #spontaneous: (readonly EnabledHappening[] | undefined)[] = [];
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

  /** The node index of a parcel's recipient. */
  recipientOf(parcel: number): number {
    return (this.#recipients[parcel] ??= this.#nodeIndexOf.get(this.#locals.parcels.item(parcel).to) as number);
  }

  /** Reduces an inbox to the messages that can still have an effect. */
  #pruneInbox(local: number, inbox: number): number {
    const equivalence = this.#equivalence;
    if (equivalence === null) return inbox;
    let live = this.#prunedInboxes.get(local, inbox);
    if (live < 0) {
      const parcels = this.#inboxes.item(inbox).filter((parcel) => equivalence.isLive(local, parcel));
      live = this.#inboxes.idOf(parcels.join(), () => parcels);
      this.#prunedInboxes.add(local, inbox, live);
    }
    return live;
  }

  /** Returns the cell with the message added to its inbox. */
  withParcel(cell: number, parcel: number): number {
    if (this.#equivalence && !this.#equivalence.isLive(this.local(cell), parcel)) return cell;
    let next = this.#withParcel.get(cell, parcel);
    if (next < 0) {
      const { local, inbox } = this.#get(cell);
      const parcels = this.#inboxes.item(inbox);
      const extended = parcels.includes(parcel) ? parcels : [...parcels, parcel].sort((a, b) => a - b);
      next = this.cellOf(
        local,
        this.#inboxes.idOf(extended.join(), () => extended),
      );
      this.#withParcel.add(cell, parcel, next);
    }
    return next;
  }

  /** Returns the queue with the message appended. */
  enqueue(queue: number, parcel: number): number {
    let next = this.#appended.get(queue, parcel);
    if (next < 0) {
      next = this.#queueOf([...this.#queues.item(queue), parcel]);
      this.#appended.add(queue, parcel, next);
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
   * Returns the (local state, happening) pairs that must be run before `edges` is called. Reports them only once per
   * cell.
   */
  missingRuns(cell: number): (readonly [local: number, happening: number])[] {
    if (this.#edges[cell] || this.#enabledByCell.has(cell)) return [];
    const { local } = this.#get(cell);
    const enabled = this.#enabledIn(cell);
    this.#enabledByCell.set(cell, enabled);
    return enabled.flatMap(({ happening }) => this.#missingMove(local, happening));
  }

  missingDelivery(cell: number, parcel: number): (readonly [local: number, happening: number])[] {
    if (this.#deliveryOf.get(cell, parcel) >= 0) return [];
    const { local } = this.#get(cell);
    return this.#delivery(local, parcel).flatMap(({ happening }) => this.#missingMove(local, happening));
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
  delivery(cell: number, parcel: number): readonly Edge[] {
    let at = this.#deliveryOf.get(cell, parcel);
    if (at < 0) {
      const { local } = this.#get(cell);
      at =
        this.#deliveries.push(this.#delivery(local, parcel).flatMap((candidate) => this.#edgesBy(cell, candidate))) - 1;
      this.#deliveryOf.add(cell, parcel, at);
    }
    return this.#deliveries[at] as readonly Edge[];
  }

  #get(cell: number): { readonly local: number; readonly inbox: number } {
    return this.#cells[cell] as { readonly local: number; readonly inbox: number };
  }

  #queueOf(parcels: readonly number[]): number {
    return this.#queues.idOf(parcels.join(), () => parcels);
  }

  #missingMove(local: number, happening: number): [number, number][] {
    return this.#locals.movesOf(local, happening) ? [] : [[local, happening]];
  }

  /** Everything enabled in a cell: message arrivals and the model's other possibilities. */
  #enabledIn(cell: number): EnabledHappening[] {
    const { local, inbox } = this.#get(cell);
    const arrivals = this.#inboxes.item(inbox).flatMap((parcel) => this.#delivery(local, parcel));
    return [...arrivals, ...this.spontaneousIn(local)];
  }

  #delivery(local: number, parcel: number): EnabledHappening[] {
    if (!this.#locals.canReceive(local, parcel)) return [];
    return [{ happening: this.#locals.arrivalOf(parcel), counts: [] }];
  }

  /** The happenings enabled in a local state, other than arrivals of sent messages. */
  spontaneousIn(local: number): readonly EnabledHappening[] {
    return (this.#spontaneous[local] ??= this.#findSpontaneous(local));
  }

  #findSpontaneous(local: number): EnabledHappening[] {
    const named = this.#model.may.flatMap((possibility) => {
      const counts = this.#budgetsIfPossible(local, possibility);
      const happening = this.#happeningAt(local, possibility);
      return counts === undefined || happening === undefined ? [] : [{ happening, counts }];
    });
    return [...named, ...this.#customTimers(local)];
  }

  /** Expiries of timers that the learner's code added, if the model allows them (`anyTimerBut`). */
  #customTimers(local: number): EnabledHappening[] {
    const custom = this.#locals.states.item(local).timers.filter(this.#locals.isCustomTimer);
    return custom.map((timer) => ({ happening: this.#locals.happening({ kind: 'fire', timer }), counts: [] }));
  }

  #budgetsIfPossible(local: number, possibility: Possibility): readonly Budget[] | undefined {
    const { nodeIndex, state, disk, isUp } = this.#locals.states.item(local);
    const visibleState = isUp ? state : disk;
    if (!isPossible(possibility, this.#locals.nodes[nodeIndex] as NodeId, visibleState)) return undefined;
    return budgetsOf(this.#model, possibility, visibleState);
  }

  #happeningAt(local: number, possibility: Possibility): number | undefined {
    const locals = this.#locals;
    const { nodeIndex, timers, isUp } = locals.states.item(local);
    if (isUp === (possibility.do === 'restart')) return undefined;
    const to = locals.nodes[nodeIndex] as NodeId;
    switch (possibility.do) {
      case 'fire':
        return timers.includes(possibility.timer)
          ? locals.happening({ kind: 'fire', timer: possibility.timer })
          : undefined;
      case 'ask':
        return this.#ifReceivable(local, locals.arrival({ kind: 'client', to, message: possibility.message }));
      case 'inject':
        return possibility.to === to ? this.#ifReceivable(local, locals.injection(possibility)) : undefined;
      case 'crash':
      case 'restart':
        return locals.happening({ kind: possibility.do });
    }
  }

  #ifReceivable(local: number, happening: number): number | undefined {
    const details = this.#locals.happenings.item(happening);
    return details.kind === 'arrive' && this.#locals.canReceive(local, details.parcel) ? happening : undefined;
  }

  #edgesBy(cell: number, { happening, counts }: EnabledHappening): Edge[] {
    const { local } = this.#get(cell);
    const edges: Edge[] = [];
    for (const move of this.#locals.movesOf(local, happening) ?? []) {
      const crashesMidStep = this.#locals.moves[move]?.afterEffects !== undefined;
      if (!crashesMidStep) edges.push(this.#edge(cell, move, counts));
      else for (const crash of this.crashesIn(local)) edges.push(this.#edge(cell, move, [...counts, ...crash]));
    }
    return edges;
  }

  #edge(cell: number, move: number, counts: readonly Budget[]): Edge {
    const { to, parcels } = this.#locals.moves[move] as Move;
    const toCell = this.cellOf(to, this.#get(cell).inbox);
    const cost = this.#budgets.cost(counts);
    return { move, toCell, parcels, cost, isIdle: toCell === cell && parcels.length === 0 && cost === 0 };
  }

  /** The budgets charged for a crash in this state: one list per model entry that allows the crash. */
  crashesIn(local: number): readonly (readonly Budget[])[] {
    return (this.#crashes[local] ??= this.#model.may.flatMap((possibility) => {
      const counts = possibility.do === 'crash' ? this.#budgetsIfPossible(local, possibility) : undefined;
      return counts ? [counts] : [];
    }));
  }
}
