import { Interner, type CostId, type InputId } from './ids.ts';
import { ABSENT, PairTable } from './pair-table.ts';

/** A named limit on how often an event, such as a crash, may occur on one path of the model checker's search. */
export interface Budget {
  readonly name: string;
  readonly limit: number;
}

/** An input that can occur at a node now, and the budgets that it is charged to. */
export interface EnabledInput {
  readonly inputId: InputId;
  readonly budgets: readonly Budget[];
}

export const NO_COST: CostId = 0;

/** Tracks how much of each budget is used. The usage of all budgets together is interned as one id. */
export class BudgetTracker {
  readonly #usages = new Interner<ReadonlyMap<string, number>>();
  readonly #costs = new Interner<readonly Budget[]>();
  /** Maps (usage id, cost id) to the next usage id + 1, or to 0 if a budget would be exceeded. */
  readonly #next = new PairTable();
  /** The usage id with nothing spent. */
  readonly start = this.#internUsage(new Map());

  /** Interns a list of budgets to charge as a cost id. */
  cost(budgets: readonly Budget[]): CostId {
    if (budgets.length === 0) return NO_COST;
    const names = budgets.map(({ name }) => name);
    return 1 + this.#costs.idOf(JSON.stringify(names), () => budgets);
  }

  /** Returns the usage id after charging a cost, or -1 if a budget would be exceeded. */
  spend(usage: number, cost: CostId): number {
    if (cost === NO_COST) return usage;
    let next = this.#next.get(usage, cost);
    if (next === ABSENT) {
      next = this.#spend(this.#usages.item(usage), this.#costs.item(cost - 1)) + 1;
      this.#next.add(usage, cost, next);
    }
    return next - 1;
  }

  #spend(usage: ReadonlyMap<string, number>, budgets: readonly Budget[]): number {
    const next = new Map(usage);
    for (const { name, limit } of budgets) {
      const count = (next.get(name) ?? 0) + 1;
      if (count > limit) return -1;
      next.set(name, count);
    }
    return this.#internUsage(next);
  }

  #internUsage(usage: ReadonlyMap<string, number>): number {
    return this.#usages.idOf(JSON.stringify([...usage].sort()), () => usage);
  }
}
