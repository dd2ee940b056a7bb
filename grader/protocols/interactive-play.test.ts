import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { OpenNode } from '../harness/cluster/hosted-node.ts';
import { openLive, type LiveNode } from '../harness/cluster/live-node.ts';
import type { Schedule, ScheduleStep } from '../harness/cluster/schedule.ts';
import { hasFailed } from '../harness/cluster/simulation.ts';
import { randomFor } from '../harness/kernel/random.ts';
import { openManualRun, initialSchedule, playManualRun, pickRandomStep } from '../harness/protocol/manual-run.ts';
import type { LoadedModule } from '../harness/protocol/node-factory.ts';
import { nodeFactoryOf, playableTasks, taskOf } from '../harness/protocol/registry.ts';
import type { RunSetup } from '../harness/protocol/run-setup.ts';
import type { NodeProgram } from '../harness/node/node.ts';
import { referencesIn } from '../grading/workbook/solutions.ts';
import { protocols } from './index.ts';
import { isElective, taskNumber } from '../grading/workbook/task-names.ts';

const references = referencesIn(fileURLToPath(new URL('../..', import.meta.url)));
const playable = protocols.flatMap(({ factories }) =>
  factories.flatMap((factory) => Object.keys(factory.tasks).filter((part) => factory.byHand?.(part))),
);

async function referenceNode(part: string): Promise<NodeProgram<object>> {
  const factory = nodeFactoryOf(part);
  const load = async (name: string) =>
    [name, (await import(pathToFileURL(references.get(taskOf(name)) ?? '').href)) as LoadedModule] as const;
  return factory.programOf(Object.fromEntries(await Promise.all(factory.partsWith(part).map(load))));
}

async function playAtRandom(
  part: string,
  open: OpenNode,
  seed: number,
  steps: number,
  runSetup?: RunSetup,
): Promise<Schedule> {
  const random = randomFor(seed, 'by hand');
  const played = await openManualRun(part, open, runSetup);
  const schedule = [...initialSchedule(part)];
  await played.play(schedule);
  for (let i = 0; i < steps; i++) {
    const step = pickRandomStep(played, random, 0.2) as ScheduleStep;
    schedule.push(step);
    await played.play([step]);
    // Every offered step must be playable.
    expect(played.run.schedule).toEqual(schedule);
    expect(hasFailed(played.run) ? played.run : null).toBeNull();
  }
  return schedule;
}

test('lists the tasks that can be played interactively', () => {
  expect(playableTasks().flatMap((task) => taskNumber(task) ?? [])).toEqual([
    1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 17, 18, 20,
  ]);
  expect(playableTasks().filter(isElective)).toEqual([
    'lock-service',
    'membership',
    'view-change',
    'viewstamped',
    'whole-raft',
  ]);
});

test.each(playable)('the reference violates no rule under random choices: %s', async (part) => {
  const program = await referenceNode(part);
  const open: OpenNode = (init) => openLive(program, init, []);
  // Browsers cannot drain microtasks synchronously, so there a step takes a turn of the event loop.
  const openAsync: OpenNode = (init) => {
    const node = openLive(program, init, []) as LiveNode;
    return {
      born: node.born,
      durable: node.durable,
      step: (input) => node.stepAsync(input),
      close: () => node.close(),
    };
  };
  for (const seed of [1, 2]) {
    const schedule = await playAtRandom(part, open, seed, 40);
    const [{ run }, asyncResult] = [
      await playManualRun(part, schedule, open),
      await playManualRun(part, schedule, openAsync),
    ];
    expect(asyncResult.run.trace.hash()).toBe(run.trace.hash());
  }
});

const byzantineTolerantParts = playable.filter((part) => nodeFactoryOf(part).shell?.isSigned);

test.each(byzantineTolerantParts)('the reference violates no rule when one server equivocates: %s', async (part) => {
  const program = await referenceNode(part);
  const runSetup: RunSetup = { adversaries: { S1: { do: 'equivocate', to: [] } } };
  let forgedCount = 0;
  for (const seed of [1, 2, 3]) {
    const schedule = await playAtRandom(part, (init) => openLive(program, init, []), seed, 60, runSetup);
    forgedCount += schedule.filter(({ choice }) => choice.do === 'inject' && choice.from === 'S1').length;
  }
  expect(forgedCount).toBeGreaterThan(0);
});
