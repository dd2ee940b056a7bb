import { resolve } from 'node:path';
import { createEarlierReader, createFingerprintsFor } from '../../../../teaching/class/storage/earlier-results.ts';
import { sortAndTruncate } from '../../../../teaching/class/list-names.ts';
import { attemptedIn } from '../../../../teaching/class/marking/mark-totals.ts';
import {
  findDifferences,
  NO_MERGE_BASE,
  readMergeBase,
  readState,
  stateOf,
  writeMergeBase,
} from '../../../../teaching/class/storage/merge-base.ts';
import { mergeShards, withReplacedResults, type ShardFolder } from '../../../../teaching/class/storage/merge.ts';
import { removeDrafts } from '../../../../teaching/class/storage/put-file.ts';
import { handInOf } from '../../../../teaching/class/storage/replaced-download.ts';
import { formatSeedOptions, readSettings, writeSettings } from '../../../../teaching/class/storage/settings.ts';
import { mergeTimes } from '../../../../teaching/class/grading/stopwatch.ts';
import { writeStored } from '../../../../teaching/class/storage/stored.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { readGradedTasks, requireSameAssignment } from './class-assignment.ts';
import {
  parseFormats,
  printNotices,
  tryLoadMistakes,
  resolveOutputFolder,
  requireSettings,
  reportClassResults,
} from './class-output.ts';
import { withResultsLock } from './class-lock.ts';
import { requireDecisionsMerged, requireCellsMerged } from './class-overrides.ts';
import type { Session } from '../../session.ts';

/** `grade class merge`: combines the results folders of separately graded shards into one. */
export async function mergeClassResults(
  session: Session,
  folderNames: readonly string[],
  outArgument: string,
  format: string | undefined,
): Promise<ExitCode> {
  // Rejects a folder without results, before the output folder is compared with it.
  for (const name of folderNames) await requireSettings(session, name);
  const out = await resolveOutputFolder(
    session,
    outArgument,
    folderNames.map((name) => resolve(session.cwd, name)),
  );
  return withResultsLock(session, out, () => mergeIntoFolder(session, folderNames, { out, outArgument, format }));
}

interface MergeOutput {
  readonly out: string;
  readonly outArgument: string;
  readonly format: string | undefined;
}

async function mergeIntoFolder(
  session: Session,
  folderNames: readonly string[],
  { out, outArgument, format }: MergeOutput,
): Promise<ExitCode> {
  const { root, cwd } = session;
  const formats = parseFormats(format);
  const shards = await Promise.all(
    folderNames.map(async (name): Promise<ShardFolder> => ({
      name,
      out: resolve(cwd, name),
      settings: await requireSettings(session, name),
    })),
  );
  const { tasks } = await session.loadTasks();
  const merged = await mergeShards(shards, createFingerprintsFor(root, tasks));
  if ('problems' in merged) throw new UsageError(merged.problems.join('\n'));
  await requireSameAssignment(session, outArgument, {
    settings: merged.settings,
    submissions: merged.submissions.map((one) => ({ ...one, readHandIn: () => Promise.resolve(handInOf(one)) })),
    readAttempted: () => Promise.resolve(merged.submissions.map(attemptedIn)),
    namesTasks: true,
  });
  const earlier = await readSettings(out);
  const state = stateOf(merged.settings, merged.submissions);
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
    const names = sortAndTruncate(replaced.filter((name) => name in current)).join(', ');
    if (names) printNotices(session, [`Check: The parts replace ${names} in ${outArgument}.`]);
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
  await reportClassResults(session, {
    out,
    settings: merged.settings,
    tasks,
    mistakes: await tryLoadMistakes(session),
    formats,
  });
  return exitCodes.passed;
}
