import type { LoadedMistake } from '../../../diagnosis/load-mistakes.ts';
import { assetUrl } from '../assets.ts';
import { mistakesAsset } from './asset-names.ts';

/** Loads a task's mistakes and the shared ones. Throws an error that can be shown to the learner. */
export async function mistakesOf(taskId: string): Promise<readonly LoadedMistake[]> {
  try {
    const module = (await import(assetUrl(mistakesAsset(taskId)).href)) as { mistakes: readonly LoadedMistake[] };
    return module.mistakes;
  } catch {
    throw new Error('The hints could not be loaded. Check your connection, then reload the page.');
  }
}
