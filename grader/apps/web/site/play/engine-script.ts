import { engineSetupOf, learnerModulesSource, type LearnerCode } from '../../../../learning/play/play-setup.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { fetchPacked } from '../assets.ts';
import { ENGINE_ASSET, ENGINE_GLOBAL } from './play-data.ts';

/** Returns the script of the worker that runs a task's cluster with this code. */
export async function engineScriptFor(task: Task, code: LearnerCode): Promise<string> {
  const engine = await fetchPacked(ENGINE_ASSET);
  // The engine comes first, because it removes the worker's storage and network APIs.
  return `${engine}\n${ENGINE_GLOBAL}.start(${JSON.stringify(engineSetupOf(task, code))}, ${learnerModulesSource(code)}, ${ENGINE_GLOBAL}.references);`;
}
