import { resolve } from 'node:path';
import { suitePrints } from '../class/fingerprint.ts';
import { mergeParts, type Part } from '../class/merge.ts';
import { removeDrafts } from '../class/put-file.ts';
import { readSettings, writeSettings } from '../class/settings.ts';
import { gatherTimes } from '../class/stopwatch.ts';
import { writeStored } from '../class/stored.ts';
import { discover } from '../pipeline/discover.ts';
import { exitCodes, type ExitCode } from '../pipeline/report/exit-code.ts';
import { chosenFormats, knownMistakes, newFolder, outputOptions, tellResults } from './class-output.ts';
import type { AddCommand, Session } from './session.ts';
import { UsageError } from './usage-error.ts';

export const addClassMerge: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'merge <parts..>',
    'Put the parts of a class together that were graded with --shard',
    (command) =>
      command
        .positional('parts', { type: 'string', array: true, demandOption: true, describe: 'Their folders of results' })
        .options(outputOptions)
        .example('$0 class merge part-1 part-2 --out results', 'The same as if one machine had graded them all'),
    async ({ parts, out, format }) => finish(await merge(session, parts, out, format)),
  );

async function merge(
  session: Session,
  names: readonly string[],
  typed: string,
  format: string | undefined,
): Promise<ExitCode> {
  const { root, cwd } = session;
  const formats = chosenFormats(format);
  const parts = await Promise.all(
    names.map(async (name): Promise<Part> => {
      const out = resolve(cwd, name);
      const settings = await readSettings(out);
      if (!settings)
        throw new UsageError(`${name} has no results of a class. Name the folders that were given as --out.`);
      return { name, out, settings };
    }),
  );
  const { tasks } = await discover(root);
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
