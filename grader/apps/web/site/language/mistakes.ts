import type { Catalogue } from '../../../../grading/diagnosis/load-mistakes.ts';
import { assetUrl, describeLoadFailure } from '../assets.ts';
import { mistakesAsset } from './language-data.ts';

/** Loads a task's mistakes and the shared ones. Throws an error that can be shown to the learner. */
export async function catalogueOf(taskId: string): Promise<Catalogue> {
  try {
    return (await import(assetUrl(mistakesAsset(taskId)).href)) as Catalogue;
  } catch {
    throw new Error(describeLoadFailure('The hints'));
  }
}
