import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { OpenNode } from '../harness/cluster/held-node.ts';
import { openByHand, openingOf, playByHand } from '../harness/protocol/by-hand.ts';
import { playableTasks } from '../harness/protocol/known.ts';
import { discover } from '../workbook/discover.ts';
import { findWay } from './find-way.ts';
import { openPlanted } from './open-planted.ts';
import { plannedPuzzles, puzzlesIn } from './puzzles.ts';
import { offeredBy } from './way-by-hand.ts';
import '../protocols/index.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { tasks } = await discover(root);
const partOf = new Map(tasks.map(({ id, manifest }) => [id, manifest.part]));
const puzzles = await puzzlesIn(root, playableTasks());
const references = new Map<string, Promise<OpenNode>>();

/** With the reference; each is compiled once. */
function correct(part: string): Promise<OpenNode> {
  const known = references.get(part) ?? openPlanted(root, part);
  references.set(part, known);
  return known;
}

test('every puzzle that authors plan has a way and a name of its own', async () => {
  const planned = (await Promise.all(playableTasks().map((task) => plannedPuzzles(root, task)))).flat();
  expect(puzzles.map(({ name }) => name)).toEqual(planned.map(({ plan }) => plan.name));
  expect(new Set(puzzles.map(({ name }) => name)).size).toBe(puzzles.length);
});

test.each(puzzles)(
  '$name: the known way breaks its rule with its last step, and correct code survives it',
  async ({ task, code, breaks, opening, schedule }) => {
    const part = partOf.get(task) ?? '';
    const run = await openByHand(part, await openPlanted(root, part, code), { checkers: [breaks] });
    await run.play(openingOf(part));
    for (const step of schedule.slice(openingOf(part).length)) {
      expect(run.run.broken).toBeUndefined();
      // Clicks make no other steps.
      expect(offeredBy(run).map((next) => next.step)).toContainEqual(step);
      await run.play([step]);
    }
    run.close();
    expect(run.run.broken).toBeDefined();
    expect(schedule.length).toBeGreaterThan(opening);
    const { run: right } = await playByHand(part, schedule, await correct(part));
    expect([right.broken, right.error]).toEqual([undefined, undefined]);
  },
);

test('a way is found by search, and nothing can be left out of it', async () => {
  const { code, ...puzzle } =
    puzzles.find(({ name }) => name === 'second-vote') ?? expect.fail('There is no such puzzle');
  const open = await openPlanted(root, 'election', code);
  const way = await findWay({ part: 'election', breaks: puzzle.breaks, open });
  expect(way).toEqual({ opening: puzzle.opening, schedule: puzzle.schedule });
  for (const out of puzzle.schedule.slice(puzzle.opening)) {
    const { run } = await playByHand(
      'election',
      puzzle.schedule.filter((step) => step !== out),
      open,
      { checkers: [puzzle.breaks] },
    );
    expect(run.broken).toBeUndefined();
  }
});
