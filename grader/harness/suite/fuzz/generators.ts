import { serversOf } from '../../cluster/run-conditions.ts';
import type { Random } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import type { Plain } from '../../node/plain.ts';

/** Values that careless code confuses with each other, or with a missing value. */
export const edgeValues: readonly Plain[] = [
  ...['a', 'b', 1, '1', 0, '', false, null, 'null', true, -1, 1.5, 2 ** 32 + 1, 'A', 'a,b', 'é😀'],
  ...[[], {}, [1, 2], [2, 1], { 0: 1, 1: 2 }, { a: 1 }, { a: 1, b: 2 }, { a: { b: [null] } }, { a: { b: [0] } }],
];

/** Draws up to `lengthMax` items, in a way that lets shrinking remove any of them. */
export function drawList<T>(random: Random, lengthMax: number, drawItem: (index: number) => T): T[] {
  const items: T[] = [];
  // These probabilities make all lengths equally likely.
  while (random.chance(1 - 1 / (lengthMax - items.length + 1))) items.push(drawItem(items.length));
  return items;
}

/** Draws a subset. The density varies, so that empty and full subsets occur too. */
export function drawSubset<T>(random: Random, items: readonly T[]): T[] {
  const density = random.pick([0.5, 0.15, 0.85]);
  return items.filter(() => random.chance(density));
}

/** Draws a counter of at least `min`: mostly small, otherwise near a decimal or binary boundary. */
export function drawCounter(random: Random, min = 0): number {
  return (
    min + random.pick([0, 0, 0, 0, 0, 7, 7, 97, 253, 997, 65_533, 2 ** 31 - 3, 2 ** 32 - 3]) + random.between(0, 4)
  );
}

/** Draws a cluster of `min` to `max` servers, and one of them as the server under test. */
export function drawCluster(
  random: Random,
  min = 1,
  max = 12,
): { readonly servers: readonly NodeId[]; readonly self: NodeId; readonly peers: readonly NodeId[] } {
  const servers = serversOf({ servers: random.between(min, random.chance(0.3) ? max : Math.min(max, min + 4)) });
  const self = random.pick(servers);
  return { servers, self, peers: servers.filter((id) => id !== self) };
}
