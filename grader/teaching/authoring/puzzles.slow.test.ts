import { fileURLToPath } from 'node:url';
import { expect, onTestFailed, test } from 'vitest';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { openManualRun, initialSchedule, playManualRun } from '../../harness/protocol/manual-run.ts';
import { playableTasks } from '../../harness/protocol/registry.ts';
import { adviseUpdate } from '../../testing/update-advice.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { solvePuzzle } from './solve-puzzle.ts';
import { loadMutant } from './load-mutant.ts';
import { readPlannedPuzzles, loadPuzzles } from './puzzles.ts';
import { offeredSteps } from './manual-schedule.ts';
import '../../protocols/index.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { tasks } = await discover(root);
const partOf = new Map(tasks.map(({ id, manifest }) => [id, manifest.part]));
const puzzles = await loadPuzzles(root, playableTasks());
const references = new Map<string, Promise<OpenNode>>();

/** Compiles the reference for a part, with caching. */
function loadReference(part: string): Promise<OpenNode> {
  const loaded = references.get(part) ?? loadMutant(root, part);
  references.set(part, loaded);
  return loaded;
}

test('every planned puzzle has a solution and a unique name', async () => {
  onTestFailed((context) => adviseUpdate(context, /deeply equal/, 'puzzles'));
  const planned = (await Promise.all(playableTasks().map((task) => readPlannedPuzzles(root, task)))).flat();
  expect(puzzles.map(({ name }) => name)).toEqual(planned.map(({ plan }) => plan.name));
  expect(new Set(puzzles.map(({ name }) => name)).size).toBe(puzzles.length);
});

test.each(puzzles)(
  '$name: the stored solution violates the rule at its last step, and the reference survives it',
  async ({ task, code, breaks, opening, schedule }) => {
    onTestFailed((context) => adviseUpdate(context, /^expected/, 'puzzles'));
    const part = partOf.get(task) ?? '';
    const run = await openManualRun(part, await loadMutant(root, part, code), { checkers: [breaks] });
    await run.play(initialSchedule(part));
    for (const step of schedule.slice(initialSchedule(part).length)) {
      expect(run.run.broken).toBeUndefined();
      // Every step must be one that the player can click.
      expect(offeredSteps(run).map((next) => next.step)).toContainEqual(step);
      await run.play([step]);
    }
    run.close();
    expect(run.run.broken).toBeDefined();
    expect(schedule.length).toBeGreaterThan(opening);
    const { run: referenceRun } = await playManualRun(part, schedule, await loadReference(part));
    expect([referenceRun.broken, referenceRun.error]).toEqual([undefined, undefined]);
  },
);

test('the search finds a solution from which no step can be removed', async () => {
  const { code, ...puzzle } =
    puzzles.find(({ name }) => name === 'second-vote') ?? expect.fail('There is no such puzzle');
  const open = await loadMutant(root, 'election', code);
  const solution = await solvePuzzle({ part: 'election', breaks: puzzle.breaks, open });
  expect(solution).toEqual({ opening: puzzle.opening, schedule: puzzle.schedule });
  for (const omitted of puzzle.schedule.slice(puzzle.opening)) {
    const { run } = await playManualRun(
      'election',
      puzzle.schedule.filter((step) => step !== omitted),
      open,
      { checkers: [puzzle.breaks] },
    );
    expect(run.broken).toBeUndefined();
  }
});
