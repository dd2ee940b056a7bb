import { dominates, isCovered, isDone, resultSetOf, type Configuration, type ResultSets } from './configuration.ts';

/**
 * Counts the options that a configuration leaves open, so that it weighs more than any different one that it dominates.
 * See `Configuration` for the fields and flags.
 */
function weightOf({ statuses, counts }: Configuration, sets: ResultSets): number {
  let weight = 0;
  for (const count of counts) weight += count;
  for (const status of statuses)
    weight += Number(!isDone(status)) + Number(isCovered(status)) + sets.items(resultSetOf(status)).length;
  return weight;
}

/**
 * A set of configurations (states of the linearizability search) in which none dominates another, in insertion order. A
 * configuration dominates another if it allows every continuation that the other allows.
 */
export class Antichain {
  readonly #sets: ResultSets;
  /** Indexed by state and then by weight, which avoids most of the expensive dominance checks. */
  readonly #byState = new Map<number, Map<number, Configuration[]>>();
  readonly #all = new Set<Configuration>();

  constructor(sets: ResultSets) {
    this.#sets = sets;
  }

  get size(): number {
    return this.#all.size;
  }

  /**
   * Adds a configuration and removes those that it dominates. Returns false, without adding it, if a member dominates
   * it.
   */
  add(added: Configuration): boolean {
    if (this.hasDominatorOf(added)) return false;
    let byWeight = this.#byState.get(added.state);
    if (!byWeight) this.#byState.set(added.state, (byWeight = new Map<number, Configuration[]>()));
    const weight = weightOf(added, this.#sets);
    for (const [otherWeight, list] of byWeight) {
      if (otherWeight >= weight || !list.some((configuration) => dominates(added, configuration, this.#sets))) continue;
      const kept: Configuration[] = [];
      for (const member of list) {
        if (dominates(added, member, this.#sets)) this.#all.delete(member);
        else kept.push(member);
      }
      byWeight.set(otherWeight, kept);
    }
    const list = byWeight.get(weight);
    if (list) list.push(added);
    else byWeight.set(weight, [added]);
    this.#all.add(added);
    return true;
  }

  hasDominatorOf(configuration: Configuration): boolean {
    const byWeight = this.#byState.get(configuration.state);
    if (!byWeight) return false;
    const weight = weightOf(configuration, this.#sets);
    for (const [otherWeight, list] of byWeight)
      if (otherWeight >= weight && list.some((member) => dominates(member, configuration, this.#sets))) return true;
    return false;
  }

  has(configuration: Configuration): boolean {
    return this.#all.has(configuration);
  }

  items(): Configuration[] {
    return [...this.#all];
  }
}
