import { resolve } from 'node:path';
import { suitePrints } from '../../../class/fingerprint.ts';
import { mergeParts, type Part } from '../../../class/merge.ts';
import { removeDrafts } from '../../../class/put-file.ts';
import { writeSettings } from '../../../class/settings.ts';
import { gatherTimes } from '../../../class/stopwatch.ts';
import { writeStored } from '../../../class/stored.ts';
import { exitCodes, type ExitCode } from '../../../results/exit-code.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { chosenFormats, knownMistakes, newFolder, requireSettings, tellResults } from './class-output.ts';
import type { Session } from '../../session.ts';

export async function merge(
  session: Session,
  names: readonly string[],
  typed: string,
  format: string | undefined,
): Promise<ExitCode> {
  const { root, cwd } = session;
  const formats = chosenFormats(format);
  const parts = await Promise.all(
    names.map(async (name): Promise<Part> => ({
      name,
      out: resolve(cwd, name),
      settings: await requireSettings(session, name),
    })),
  );
  const { tasks } = await session.loadTasks();
  const suites = await suitePrints(root, tasks);
  const merged = await mergeParts(parts, suites);
  if ('problems' in merged) throw new UsageError(merged.problems.join('\n'));
  const out = await newFolder(
    session,
    typed,
    parts.map((part) => part.out),
  );
  await removeDrafts(out);
  await writeSettings(out, merged.settings);
  for (const submission of merged.submissions) await writeStored(root, out, submission);
  await gatherTimes(
    parts.map((part) => part.out),
    out,
  );
  await tellResults(session, {
    out,
    settings: merged.settings,
    tasks,
    mistakes: await knownMistakes(session),
    suites,
    formats,
  });
  return exitCodes.passed;
}
