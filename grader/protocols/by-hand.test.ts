import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { OpenNode } from '../harness/cluster/held-node.ts';
import { openLive, type LiveNode } from '../harness/cluster/live-node.ts';
import type { Schedule, ScheduleStep } from '../harness/cluster/schedule.ts';
import { hasFailed } from '../harness/cluster/simulation.ts';
import { randomFor } from '../harness/kernel/random.ts';
import { openByHand, openingOf, playByHand, stepByChance } from '../harness/protocol/by-hand.ts';
import type { LoadedModule } from '../harness/protocol/kit.ts';
import { kitOf, playableTasks, taskOf } from '../harness/protocol/known.ts';
import type { Stage } from '../harness/protocol/stage.ts';
import type { NodeProgram } from '../harness/node/node.ts';
import { referencesIn } from '../workbook/reference-in.ts';
import { protocols } from './index.ts';

const references = referencesIn(fileURLToPath(new URL('../..', import.meta.url)));
const playable = protocols.flatMap(({ kits }) =>
  kits.flatMap((kit) => Object.keys(kit.tasks).filter((part) => kit.byHand?.(part))),
);

async function referenceNode(part: string): Promise<NodeProgram<object>> {
  const kit = kitOf(part);
  const load = async (name: string) =>
    [name, (await import(pathToFileURL(references.get(taskOf(name)) ?? '').href)) as LoadedModule] as const;
  return kit.programOf(Object.fromEntries(await Promise.all(kit.partsWith(part).map(load))));
}

async function playAtRandom(
  part: string,
  open: OpenNode,
  seed: number,
  steps: number,
  stage?: Stage,
): Promise<Schedule> {
  const random = randomFor(seed, 'by hand');
  const played = await openByHand(part, open, stage);
  const schedule = [...openingOf(part)];
  await played.play(schedule);
  for (let i = 0; i < steps; i++) {
    const step = stepByChance(played, random, 0.2) as ScheduleStep;
    schedule.push(step);
    await played.play([step]);
    // Whatever is offered can be done.
    expect(played.run.schedule).toEqual(schedule);
    expect(hasFailed(played.run) ? played.run : null).toBeNull();
  }
  return schedule;
}

test('tasks of every protocol with nodes of its own can be played', () => {
  expect(playableTasks().map((task) => Number(task.slice(5, 7)))).toEqual([
    1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 17, 18, 20,
  ]);
});

test.each(playable)('correct code breaks no rule, whatever is chosen: %s', async (part) => {
  const program = await referenceNode(part);
  const open: OpenNode = (birth) => openLive(program, birth, []);
  // A page can't run promises at once, and gives them a turn of the event loop.
  const openInTurns: OpenNode = (birth) => {
    const node = openLive(program, birth, []) as LiveNode;
    return {
      born: node.born,
      durable: node.durable,
      step: (input) => node.stepInTurns(input),
      close: () => node.close(),
    };
  };
  for (const seed of [1, 2]) {
    const schedule = await playAtRandom(part, open, seed, 40);
    const [{ run }, inTurns] = [await playByHand(part, schedule, open), await playByHand(part, schedule, openInTurns)];
    expect(inTurns.run.trace.hash()).toBe(run.trace.hash());
  }
});

const madeForLies = playable.filter((part) => kitOf(part).shell?.isSigned);

test.each(madeForLies)('nor does it beside a server that tells some this, and others that: %s', async (part) => {
  const program = await referenceNode(part);
  const stage: Stage = { adversaries: { S1: { do: 'equivocate', to: [] } } };
  let lies = 0;
  for (const seed of [1, 2, 3]) {
    const schedule = await playAtRandom(part, (birth) => openLive(program, birth, []), seed, 60, stage);
    lies += schedule.filter(({ choice }) => choice.do === 'inject' && choice.from === 'S1').length;
  }
  expect(lies).toBeGreaterThan(0);
});
