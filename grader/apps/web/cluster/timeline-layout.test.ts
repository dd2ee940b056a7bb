import { expect, test } from 'vitest';
import { randomFor } from '../../../harness/kernel/random.ts';
import { CLEARANCE, routeArrow, routeLost, routeStub, shorten, type Point } from './timeline-layout.ts';

/** Measures by walking along the route pixel by pixel, independently of the router's own formula. */
function leastDistance(route: readonly Point[], marks: readonly Point[]): number {
  let least = Infinity;
  for (const [i, [x2, y2]] of route.entries()) {
    const [x1, y1] = route[i - 1] ?? [x2, y2];
    const steps = Math.ceil(Math.hypot(x2 - x1, y2 - y1)) || 1;
    const nearby = marks.filter(([, y]) => y > Math.min(y1, y2) - 50 && y < Math.max(y1, y2) + 50);
    for (let step = 0; step <= steps; step++) {
      const [x, y] = [x1 + ((x2 - x1) * step) / steps, y1 + ((y2 - y1) * step) / steps];
      for (const mark of nearby) least = Math.min(least, Math.hypot(mark[0] - x, mark[1] - y));
    }
  }
  return least;
}

test('an arrow is straight if no mark is in its way', () => {
  const from: Point = [0, 0];
  const to: Point = [200, 32];
  expect(routeArrow(from, to, [[400, 64]], { column: 200, row: 32 })).toEqual([from, to]);
});

test('a broadcast to S3 avoids the mark of S2', () => {
  const marks: Point[] = [[200, 32]];
  const route = routeArrow([0, 0], [400, 64], marks, { column: 200, row: 32 });
  expect(leastDistance(route, marks)).toBeGreaterThanOrEqual(CLEARANCE);
});

test('no arrow touches the mark of another row, for any number of nodes', () => {
  for (let seed = 1; seed <= 500; seed++) {
    const random = randomFor(seed, 'arrows');
    const below = (count: number): number => random.between(0, count - 1);
    const grid = { column: random.pick([32, 40, 56, 72]), row: random.pick([24, 36]) };
    const nodes = 1 + below(12);
    // The arrow runs from row 1 to the last row but one.
    const rows = Array.from({ length: 4 + below(random.pick([4, 12, 60])) }, (_, row): Point => [
      below(nodes) * grid.column,
      row * grid.row,
    ]);
    const [from, to] = [rows[1], rows.at(-2)] as [Point, Point];
    const others = rows.filter((mark) => mark !== from);
    const marks = others.filter((mark) => mark !== to);
    const route = routeArrow(from, to, marks, grid);
    expect([route[0], route.at(-1)], `seed ${seed}`).toEqual([from, to]);
    const distances = [
      leastDistance(route, marks),
      leastDistance(routeLost(from, to), others),
      leastDistance(routeLost(from, [to[0], from[1]]), others),
      leastDistance(routeStub(from, to[0], grid), others),
    ];
    expect(Math.min(...distances), `seed ${seed}`).toBeGreaterThanOrEqual(CLEARANCE);
  }
});

test('shortening a route continues around its corners', () => {
  const start: Point = [0, 0];
  expect(shorten([start, [20, 0], [20, 5]], 15)).toEqual([start, [10, 0]]);
});
