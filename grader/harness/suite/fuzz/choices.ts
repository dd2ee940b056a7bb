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
