import { resolve } from 'node:path';
import { fingerprintSuites } from '../../../class/fingerprint.ts';
import { mergeShards, type ShardFolder } from '../../../class/merge.ts';
import { removeDrafts } from '../../../class/put-file.ts';
import { writeSettings } from '../../../class/settings.ts';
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
  const suiteFingerprints = await fingerprintSuites(root, tasks);
  const merged = await mergeShards(shards, suiteFingerprints);
  if ('problems' in merged) throw new UsageError(merged.problems.join('\n'));
  const out = await resolveOutputFolder(
    session,
    outArgument,
    shards.map((shard) => shard.out),
  );
  await requireSameAssignment(session, outArgument, merged.settings, () =>
    Promise.resolve(merged.submissions.map(attemptedIn)),
  );
  await removeDrafts(out);
  await writeSettings(out, merged.settings);
  for (const submission of merged.submissions) await writeStored(root, out, submission);
  await mergeTimes(
    shards.map((shard) => shard.out),
    out,
  );
  await reportClassResults(session, {
    out,
    settings: merged.settings,
    tasks,
    mistakes: await tryLoadMistakes(session),
    suiteFingerprints,
    formats,
  });
  return exitCodes.passed;
}
