import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { LessonRun } from '../lessons/lesson-run.ts';
import type { Catalogue, ChangePlan } from './change-plan.ts';
import type { Script } from './scripts/script.ts';

/** Plays a change's script on the nodes that `open` creates, or else on the reference. */
export async function playChange(catalogue: Catalogue, plan: ChangePlan, open?: OpenNode): Promise<Script> {
  const setup = { ...catalogue.setup, ...plan.setup, ...(open && { open }) };
  const run = await LessonRun.start(plan.task, setup);
  run.startDrawing({ columns: {} });
  const script = new catalogue.Script(run, serversOf(setup));
  await plan.play?.(script);
  return script;
}
