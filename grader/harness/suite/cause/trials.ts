import type { Doing } from '../../cluster/trial-data.ts';
import type { Holder } from '../holder.ts';
import type { Deed } from './deed.ts';
import { TryingHolder, type MadeCall, type OwnCall, type Tried } from './trying.ts';

/** A failing run or row made again. */
export interface Attempt {
  /** What went wrong, so that two of a kind are equal; absent where all went right. */
  readonly failure?: string;
  /** The code could not go on, or went on for ever: its last call tells of it. */
  readonly isError?: boolean;
  /** Something happened that must not; otherwise something didn't that should. */
  readonly breaksInvariant?: boolean;
  readonly deeds: readonly Deed[];
}

/** Makes the same failing thing again with the code that a holder has. */
export type Again = (holder: Holder) => Promise<Attempt>;

/**
 * So often may the code be asked for something, and ask for something itself, in all attempts together: about a second of work. Most failing
 * tests take 100 to 250 ms.
 */
export const WORK_MAX = 60_000;
/** The call at fault is hardly ever further from the end. */
export const CALLS_MAX = 60;

/** Functions that are tried together, most often one. */
export type Group = readonly string[];

/** An attempt, and what was called in it. */
export interface Made {
  readonly attempt: Attempt;
  readonly calls: readonly MadeCall[];
  readonly doings: readonly Doing[];
  readonly ownCalls: readonly OwnCall[];
}

/** Makes it again once; `spend` hears how much work that is. */
export async function tryOnce(
  holder: Holder,
  again: Again,
  tried: Tried,
  spend: (work: number) => void = () => undefined,
): Promise<Made> {
  const trying = new TryingHolder(holder, tried, spend);
  const attempt = await again(trying);
  return { attempt, calls: trying.calls, doings: trying.doings, ownCalls: trying.ownCalls };
}

class TooDear extends Error {}

/** The attempts made. They end with an error when there is no work left to spend. */
export class Trials {
  readonly #holder: Holder;
  readonly #again: Again;
  readonly #madeWith = new Map<string, Made>();
  /** What is spent. */
  work = 0;
  readonly #spend = (work: number): void => {
    this.work += work;
    if (this.work > WORK_MAX) throw new TooDear('The cause is too dear to find.');
  };

  constructor(holder: Holder, again: Again) {
    this.#holder = holder;
    this.#again = again;
  }

  make(tried: Tried, again = this.#again): Promise<Made> {
    return tryOnce(this.#holder, again, tried, this.#spend);
  }

  /** The same with only these functions as the learner's own. Several steps ask for it, and it comes out the same each time. */
  async makeWith(groups: readonly Group[]): Promise<Made> {
    const own = groups.flat();
    const key = own.join(' ');
    const made = this.#madeWith.get(key) ?? (await this.make({ own }));
    this.#madeWith.set(key, made);
    return made;
  }

  /** What is found by many attempts; undefined where the work is spent before. */
  async asLongAsTheyGo<Found>(find: () => Promise<Found>): Promise<Found | undefined> {
    try {
      return await find();
    } catch (error) {
      if (error instanceof TooDear) return undefined;
      throw error;
    }
  }
}
