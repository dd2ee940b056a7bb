import type { Random } from '../../kernel/random.ts';

/** The numbers that a generator drew, each as its distance from the simplest possible value. */
export type Choices = readonly number[];

/**
 * A `Random` that records its draws, so that any generated value can be shrunk by shrinking them (MacIver & Donaldson,
 * ECOOP 2020). Zero stands for the low end of a range, the first item of a list, and false.
 */
export interface RecordingRandom extends Random {
  readonly choices: Choices;
}

export function recordChoices(source: Random): RecordingRandom {
  return createRecorder((max, _, probability) =>
    probability === undefined ? source.between(0, max) : Number(source.chance(probability)),
  );
}

/** Repeats the choices, clamped to the ranges that are now requested, and continues with zeros. */
export function replayChoices(choices: Choices): RecordingRandom {
  return createRecorder((max, position) => Math.min(max, choices[position] ?? 0));
}

function createRecorder(choose: (max: number, position: number, probability?: number) => number): RecordingRandom {
  const choices: number[] = [];
  const draw = (max: number, probability?: number): number => {
    if (!(max >= 0)) throw new RangeError('A generator drew from an empty range or list.');
    const choice = choose(max, choices.length, probability);
    choices.push(choice);
    return choice;
  };
  return {
    choices,
    next: () => draw(2 ** 32 - 1),
    between: (low, high) => low + draw(high - low),
    chance: (probability) => probability >= 1 || (probability > 0 && draw(1, probability) === 1),
    pick: <T>(items: readonly T[]): T => items[draw(items.length - 1)] as T,
  };
}

export interface ChoiceOracle {
  /** Runs the case. If it still fails, returns the choices that it consumed. */
  readonly attempt: (choices: Choices) => Promise<Choices | undefined>;
  readonly isSpent: () => boolean;
}

/** Most list items consume at most this many choices. */
const ITEM_LENGTH_MAX = 8;

/** Each pass lists simpler variants of the choices at one position. */
const passes: readonly ((choices: Choices, at: number) => readonly Choices[])[] = [
  (choices, at) => [choices.with(at, 0)],
  (choices, at) => lowerValues(choices[at] ?? 0).map((value) => choices.with(at, value)),
  // An item of a generated list starts with the choice 1, for "one more".
  (choices, at) =>
    choices[at] === 1 ? Array.from({ length: ITEM_LENGTH_MAX }, (_, i) => choices.toSpliced(at, i + 1)) : [],
];

/** Returns the simplest failing choices that can be found within the oracle's budget. */
export async function shrinkChoices(failing: Choices, { attempt, isSpent }: ChoiceOracle): Promise<Choices> {
  let best = failing;
  const tried = new Set<string>();
  const improve = async (candidates: readonly Choices[]): Promise<boolean> => {
    for (const candidate of candidates) {
      if (isSpent() || !isSimpler(candidate, best) || tried.has(candidate.join())) continue;
      tried.add(candidate.join());
      const consumed = await attempt(candidate);
      if (!consumed || !isSimpler(consumed, best)) continue;
      best = consumed;
      return true;
    }
    return false;
  };
  let previous: Choices | undefined;
  while (best !== previous) {
    previous = best;
    for (const pass of passes) {
      let at = 0;
      while (at < best.length && !isSpent()) if (!(await improve(pass(best, at)))) at++;
    }
  }
  return best;
}

/** Returns 1, then values that approach `value` by halving the distance. */
function lowerValues(value: number): readonly number[] {
  const values = [1];
  for (let gap = Math.floor(value / 2); gap > 0; gap = Math.floor(gap / 2)) values.push(value - gap);
  return values;
}

/** Orders by length, then lexicographically. */
function isSimpler(a: Choices, b: Choices): boolean {
  if (a.length !== b.length) return a.length < b.length;
  const at = a.findIndex((choice, i) => choice !== b[i]);
  return (a[at] ?? 0) < (b[at] ?? 0);
}
