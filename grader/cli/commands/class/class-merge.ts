import { resolve } from 'node:path';
import { createFingerprintsFor } from '../../../class/earlier-results.ts';
import { mergeShards, type ShardFolder } from '../../../class/merge.ts';
import { removeDrafts } from '../../../class/put-file.ts';
import { formatSeedOptions, readSettings, writeSettings } from '../../../class/settings.ts';
import { mergeTimes } from '../../../class/stopwatch.ts';
import { writeStored } from '../../../class/stored.ts';
import { exitCodes, type ExitCode } from '../../../results/exit-code.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { attemptedIn, requireSameAssignment } from './class-assignment.ts';
import {
  parseFormats,
  tryLoadMistakes,
  resolveOutputFolder,
  requireSettings,
  reportClassResults,
} from './class-output.ts';
import { requireOverridesMerged } from './class-overrides.ts';
import type { Session } from '../../session.ts';

/** `grade class merge`: combines the results folders of separately graded shards into one. */
export async function mergeClassResults(
  session: Session,
  folderNames: readonly string[],
  outArgument: string,
  format: string | undefined,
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
  const out = await resolveOutputFolder(
    session,
    outArgument,
    shards.map((shard) => shard.out),
  );
  await requireSameAssignment(session, outArgument, merged.settings, () =>
    Promise.resolve(merged.submissions.map(attemptedIn)),
  );
  const earlier = await readSettings(out);
  if (earlier && formatSeedOptions(earlier) !== formatSeedOptions(merged.settings))
    throw new UsageError(
      `${outArgument} was graded with ${formatSeedOptions(earlier)}, and the parts with ${formatSeedOptions(merged.settings)}. Nothing was changed. Choose a new folder with --out.`,
    );
  if (earlier) for (const { settings } of shards) requireOverridesMerged(outArgument, earlier, settings);
  await removeDrafts(out);
  await writeSettings(out, merged.settings);
  for (const submission of merged.submissions) await writeStored(root, out, submission);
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
