import type { Catalogue } from '../../../../grading/diagnosis/load-mistakes.ts';
import { assetUrl } from '../assets.ts';
import { describeLoadFailure } from '../load-failure.ts';
import { mistakesAsset } from './asset-names.ts';

/** Loads a task's mistakes and the shared ones. Throws an error that can be shown to the learner. */
export async function catalogueOf(taskId: string): Promise<Catalogue> {
  try {
    return (await import(assetUrl(mistakesAsset(taskId)).href)) as Catalogue;
  } catch {
    throw new Error(describeLoadFailure('The hints'));
  }
}
