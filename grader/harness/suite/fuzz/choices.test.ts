import { expect, test } from 'vitest';
import { randomFor, type Random } from '../../kernel/random.ts';
import { recordChoices, replayChoices, shrinkChoices } from './choices.ts';
import { drawList } from './generators.ts';

const drawNumbers = (random: Random) => drawList(random, 12, () => random.between(5, 2 ** 32));
const seeds = Array.from({ length: 100 }, (_, i) => i);

async function shrink(choices: readonly number[], attemptsMax: number) {
  let attempts = 0;
  const best = await shrinkChoices(choices, {
    isSpent: () => attempts === attemptsMax,
    attempt: (candidate) => {
      attempts++;
      const random = replayChoices(candidate);
      return Promise.resolve(drawNumbers(random).some((value) => value >= 1000) ? random.choices : undefined);
    },
  });
  return { attempts, numbers: drawNumbers(replayChoices(best)) };
}

test('recorded choices reproduce the value', () => {
  for (const seed of seeds) {
    const random = recordChoices(randomFor(seed, 'test'));
    expect(drawNumbers(random)).toEqual(drawNumbers(replayChoices(random.choices)));
  }
});

test('lists have every length up to the maximum', () => {
  const lengths = new Set(seeds.map((seed) => drawList(randomFor(seed, 'test'), 4, () => 0).length));
  expect(lengths).toEqual(new Set([0, 1, 2, 3, 4]));
});

test('replayed choices stay in range, and missing ones are the simplest', () => {
  const random = replayChoices([99]);
  expect([random.between(3, 7), random.pick(['a', 'b']), random.chance(0.9)]).toEqual([7, 'a', false]);
});

test('shrinks to the smallest failing value, or until the budget is spent', async () => {
  const choices = [1, 17, 1, 3, 1, 4_000_000_000, 1, 8, 0];
  expect((await shrink(choices, Infinity)).numbers).toEqual([1000]);
  expect((await shrink(choices, 3)).attempts).toBe(3);
});
