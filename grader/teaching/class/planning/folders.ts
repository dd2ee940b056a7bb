import { readdir, realpath, stat } from 'node:fs/promises';
import { resolve, isAbsolute, relative, sep } from 'node:path';
import { resolveSymlinks } from '../../../base/system/path-lookup.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { ClassArguments, ClassContext } from './class-arguments.ts';
import { readSettings, type ClassSettings } from '../storage/settings.ts';

/** The lock in a results folder. */
export const LOCK_NAME = '.lock';

/** The absolute paths of the submissions and the results. */
export interface ClassFolders {
  readonly folder: string;
  readonly out: string;
}

export async function resolveFolders(context: ClassContext, args: ClassArguments): Promise<ClassFolders> {
  const folder = await requireFolder(context, args.folder);
  return { folder, out: await resolveOutputFolder(context, args.out, [folder]) };
}

async function requireFolder({ cwd }: ClassContext, argument: string): Promise<string> {
  const folder = resolve(cwd, argument);
  if (/\.zip$/i.test(argument) && (await stat(folder).catch(() => null))?.isFile())
    throw new UsageError(`${argument} is a zip file. Extract it and pass the folder.`);
  if ((await stat(folder).catch(() => null))?.isDirectory()) return folder;
  throw new UsageError(`There is no folder ${argument}. Pass the folder that contains the submissions.`);
}

/**
 * Resolves `--out`. To protect other files, the folder must lie outside the inputs and be new, empty or a class's
 * results folder.
 */
export async function resolveOutputFolder(
  { cwd }: ClassContext,
  argument: string,
  inputs: readonly string[],
): Promise<string> {
  const out = resolveSymlinks(resolve(cwd, argument));
  for (const input of inputs) {
    const relativePath = relative(await realpath(input), out);
    if (relativePath !== '..' && !relativePath.startsWith(`..${sep}`) && !isAbsolute(relativePath))
      throw new UsageError(`--out ${argument} is inside an input folder. Choose a folder outside it.`);
  }
  // A grader that was killed during its first write leaves only its lock and a draft.
  const names = (await readdir(out).catch(() => [])).filter(
    (name) => name !== LOCK_NAME && !/^\.?class\.json\..*draft$/.test(name),
  );
  if ((await readSettings(out)) === null && names.length > 0)
    throw new UsageError(`--out ${argument} contains other files. Choose a new folder.`);
  return out;
}

/** Reads the settings stored in a results folder. Throws a UsageError if it has none. */
export async function requireSettings({ cwd }: ClassContext, argument: string): Promise<ClassSettings> {
  const folder = resolve(cwd, argument);
  const settings = (await stat(folder).catch(() => null))?.isDirectory() ? await readSettings(folder) : null;
  if (settings) return settings;
  throw new UsageError(`${argument} contains no class results. Pass the --out folder of an earlier run.`);
}
