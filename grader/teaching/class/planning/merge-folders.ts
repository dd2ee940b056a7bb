import { resolve } from 'node:path';
import { createEarlierReader, createFingerprintsFor } from '../storage/earlier-results.ts';
import { attemptedIn } from '../marking/mark-totals.ts';
import { withoutOmittedTests } from '../marking/scheme.ts';
import {
  findDifferences,
  NO_MERGE_BASE,
  readMergeBase,
  readState,
  stateOf,
  writeMergeBase,
} from '../storage/merge-base.ts';
import { mergeShards, withReplacedResults, type ShardFolder } from '../storage/merge.ts';
import { removeDrafts } from '../storage/put-file.ts';
import { handInOf } from '../storage/replaced-download.ts';
import { formatSeedOptions, readSettings, writeSettings, type ClassSettings } from '../storage/settings.ts';
import { mergeTimes } from '../grading/stopwatch.ts';
import { writeStored } from '../storage/stored.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { readGradedTasks, requireSameAssignment } from './same-assignment.ts';
import { requireDecisionsMerged, requireCellsMerged } from './keep-overrides.ts';
import type { ClassContext } from './class-arguments.ts';
import { resolveOutputFolder, requireSettings } from './folders.ts';

/** Checks the shards' folders, and returns the absolute path of the folder that they are to be merged into. */
export async function resolveMergeFolder(
  context: ClassContext,
  folderNames: readonly string[],
  outArgument: string,
): Promise<string> {
  // Rejects a folder without results, before the output folder is compared with it.
  for (const name of folderNames) await requireSettings(context, name);
  return resolveOutputFolder(
    context,
    outArgument,
    folderNames.map((name) => resolve(context.cwd, name)),
  );
}

export interface Merged {
  readonly settings: ClassSettings;
  /** The names of what the folder had in another version. */
  readonly replaced: readonly string[];
}

/** Combines the results of separately graded shards in `out`. Throws a UsageError, before any write, if that would lose work. */
export async function mergeFolders(
  context: ClassContext,
  folderNames: readonly string[],
  { out, outArgument }: { readonly out: string; readonly outArgument: string },
): Promise<Merged> {
  const { root, cwd } = context;
  const shards = await Promise.all(
    folderNames.map(async (name): Promise<ShardFolder> => ({
      name,
      out: resolve(cwd, name),
      settings: await requireSettings(context, name),
    })),
  );
  const tasks = withoutOmittedTests((await context.loadTasks()).tasks, shards[0]?.settings ?? {});
  const merged = await mergeShards(shards, createFingerprintsFor(root, tasks));
  if ('problems' in merged) throw new UsageError(merged.problems.join('\n'));
  await requireSameAssignment(context, outArgument, {
    settings: merged.settings,
    submissions: merged.submissions.map((one) => ({ ...one, readHandIn: () => Promise.resolve(handInOf(one)) })),
    readAttempted: () => Promise.resolve(merged.submissions.map(attemptedIn)),
    namesTasks: true,
  });
  const earlier = await readSettings(out);
  const state = stateOf(merged.settings, merged.submissions);
  let overwritten: readonly string[] = [];
  if (earlier) {
    if (formatSeedOptions(earlier) !== formatSeedOptions(merged.settings))
      throw new UsageError(
        `${outArgument} was graded with ${formatSeedOptions(earlier)}, and the parts with ${formatSeedOptions(merged.settings)}. Nothing was changed. Choose a new folder with --out.`,
      );
    const hasWork = merged.submissions.some((one) => one.tooLate !== undefined || attemptedIn(one).length > 0);
    if (!hasWork && (await readGradedTasks(out, earlier)).flat().length > 0)
      throw new UsageError(
        `The parts have no code for the tasks of ${outArgument}, so they seem to be of another assignment. Nothing was changed. Check their --tasks, and choose a new folder with --out.`,
      );
    const current = await readState(out, earlier);
    const replaced = findDifferences(current, state);
    const target = { folder: outArgument, settings: earlier, state: current, replaced };
    for (const shard of shards) requireDecisionsMerged(target, shard.settings, await readMergeBase(shard.out));
    requireCellsMerged(target, merged.settings);
    overwritten = replaced.filter((name) => name in current);
  }
  const readEarlier = await createEarlierReader([out], merged.settings.submissions);
  await removeDrafts(out);
  await writeSettings(out, merged.settings);
  await writeMergeBase(out, NO_MERGE_BASE);
  for (const submission of merged.submissions)
    await writeStored(root, out, withReplacedResults(submission, await readEarlier(submission.id)));
  // A read-only shard can still be merged.
  await Promise.allSettled(
    shards
      .filter(({ settings }) => settings.shard)
      .map(async (shard) => writeMergeBase(shard.out, { ...(await readMergeBase(shard.out)), states: [state] })),
  );
  // The shards have no times for the results that they reused.
  await mergeTimes([out, ...shards.map((shard) => shard.out)], out);
  return { settings: merged.settings, replaced: overwritten };
}
