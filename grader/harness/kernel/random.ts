/**
 * A seeded random number generator. Each purpose has its own stream, so an extra draw in one doesn't shift the others.
 */
export interface Random {
  /** Returns an integer in 0 .. 2^32 - 1. */
  next(): number;
  /** Returns an integer in `low` .. `high`, inclusive. */
  between(low: number, high: number): number;
  /** True with the given probability, 0 .. 1. */
  chance(probability: number): boolean;
  /** One of the items; the list must not be empty. */
  pick<T>(items: readonly T[]): T;
}

/** Returns a shuffled copy. */
export function shuffled<T>(items: readonly T[], random: Random): T[] {
  const remaining = [...items];
  return items.map(() => remaining.splice(random.between(0, remaining.length - 1), 1)[0] as T);
}

/** 32-bit FNV-1a, so that similar purpose names give unrelated streams. */
export function hashString(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) {
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  }
  return hash >>> 0;
}

/**
 * Creates an sfc32 generator. It uses only integer arithmetic, so every machine and Node version draws the same
 * numbers.
 */
export function randomFor(seed: number, purpose: string): Random {
  let a = seed >>> 0;
  let b = hashString(purpose);
  let c = Math.floor(seed / 2 ** 32) >>> 0;
  let counter = 1;

  function next(): number {
    const sum = (((a + b) | 0) + counter) | 0;
    counter = (counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + sum) | 0;
    return sum >>> 0;
  }
  // The first outputs still resemble the seed; throw them away.
  for (let i = 0; i < 12; i++) next();

  // The modulo bias is negligible for the small ranges that simulations use.
  const between = (low: number, high: number): number => low + (next() % (high - low + 1));
  return {
    next,
    between,
    chance: (probability) => next() < probability * 2 ** 32,
    pick: <T>(items: readonly T[]): T => {
      if (items.length === 0) throw new RangeError('pick: the list is empty');
      return items[between(0, items.length - 1)] as T;
    },
  };
}
