import { isEqual } from '../../../../harness/kernel/plain.ts';
import { changeRunAsset, CODE_CHANGES_ASSET } from '../../site/play/play-data.ts';
import { loadChangeRuns, loadCodeChanges } from '../../../../grading/workbook/load-code-changes.ts';
import { withoutDiff } from '../../../../grading/workbook/without-diff.ts';
import { packAsset } from './pack-asset.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/** Builds the quiz's list of code changes, and a run for each change that breaks something. */
export async function codeChangeAssets({ root, workbook, tasks, hasSolutions }: SiteSource): Promise<SiteFiles> {
  const ids = tasks.map(({ id }) => id);
  const [published, recorded, runs] = await Promise.all([
    loadCodeChanges(workbook, ids),
    loadCodeChanges(root, ids),
    loadChangeRuns(root),
  ]);
  // A hand-out from another version may describe runs that this version doesn't have.
  const changes = published.filter(({ name, events }) =>
    recorded.some((one) => one.name === name && isEqual(one.events, events)),
  );
  const runFiles = changes
    .filter(({ name }) => name in runs)
    .map(({ name }): [string, string] => [changeRunAsset(name), JSON.stringify(runs[name])]);
  return {
    [CODE_CHANGES_ASSET]: packAsset(JSON.stringify(hasSolutions ? changes : changes.map(withoutDiff))),
    ...Object.fromEntries(runFiles),
  };
}
