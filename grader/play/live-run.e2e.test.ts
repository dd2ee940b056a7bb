import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { loadMutant } from '../authoring/load-mutant.ts';
import { loadPuzzles } from '../authoring/puzzles.ts';
import { randomFor } from '../harness/kernel/random.ts';
import { initialSchedule, openManualRun, playRandomSteps } from '../harness/protocol/manual-run.ts';
import { nodeFactoryOf, playableTasks } from '../harness/protocol/registry.ts';
import { discover } from '../workbook/discover.ts';
import type { Puzzle } from '../workbook/puzzle.ts';
import { positionOf, type PlayPosition } from './position.ts';
import '../protocols/index.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { tasks } = await discover(root);
const partOf = new Map(tasks.map(({ id, manifest }) => [id, manifest.part]));
const puzzles = await loadPuzzles(root, playableTasks());

/** Matches a digest or signature, a raw object, and cut-off text. */
const UNREADABLE = /\b(?=\d*[a-f])[\da-f]{6,}\b|\{[^}]*(?::|=>)|\{\}|…/;

/** A whole node's data has the learner's own form, and is shown as it is. Only the grader's wrappers must not show. */
const WRAPPER = /\$[a-z]+/;

/** Returns the position after each step of the stored solution. */
async function playSolution({ task, code, breaks, schedule }: Puzzle): Promise<readonly PlayPosition[]> {
  const part = partOf.get(task) ?? '';
  const run = await openManualRun(part, await loadMutant(root, part, code), { checkers: [breaks] });
  const positions: PlayPosition[] = [];
  for (const step of schedule) {
    await run.play([step]);
    positions.push(positionOf(run));
  }
  run.close();
  return positions;
}

/** Returns the narration, the buttons and the labels of the diagram's last row. */
function textsOf({ lines, options, faults, diagram }: PlayPosition): readonly string[] {
  const { label, effect = '' } = diagram?.moments.at(-1) ?? expect.fail('The run has no diagram');
  return [...lines, ...[...options, ...faults].map((option) => option.label), label, effect];
}

test.each(puzzles)('$name: the narration and the buttons show no digest or raw object', async (puzzle) => {
  const texts = new Set((await playSolution(puzzle)).flatMap(textsOf));
  expect([...texts].filter((text) => UNREADABLE.test(text))).toEqual([]);
});

const tasksWithoutPuzzles = playableTasks().filter((id) => puzzles.every(({ task }) => task !== id));

test.each(tasksWithoutPuzzles)('%s: random play shows no digest or raw object', async (task) => {
  const part = partOf.get(task) ?? '';
  const run = await openManualRun(part, await loadMutant(root, part));
  await run.play(initialSchedule(part));
  const random = randomFor(1, 'narration');
  const texts = new Set<string>();
  for (let step = 0; step < 120; step++) {
    await playRandomSteps(run, random, 1);
    for (const text of textsOf(positionOf(run))) texts.add(text);
  }
  run.close();
  const unreadable = nodeFactoryOf(part).isWholeNode ? WRAPPER : UNREADABLE;
  expect([...texts].filter((text) => unreadable.test(text))).toEqual([]);
});

test('names a block by a letter, points out a conflicting vote and keeps the full state available', async () => {
  const positions = await playSolution(puzzles.find(({ name }) => name === 'late-timeout') ?? expect.fail());
  const { lines, aliases, ending, states } = positions.at(-1) ?? expect.fail();
  expect(lines).toContain('S2 prevotes nil after prevoting A');
  expect(aliases).toEqual(['A = block 1 of S1, round 0']);
  expect(ending?.summary).toMatch(/\bA\b/);
  expect(positions.flatMap(textsOf)).toContain('prevote r0: A from S1');
  expect(states[1]?.fields.find((field) => field.startsWith('signed: '))).toMatch(/"type":"prevote"\}\}$/);
});
