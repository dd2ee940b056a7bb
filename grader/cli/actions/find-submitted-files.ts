import { stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import glob from 'fast-glob';
import type { LoadProblem, SubmittedSource, Task } from '../../results/model.ts';
import { readUntrustedFile } from '../../runner/read-untrusted-file.ts';
import { formatList } from '../../support/format-list.ts';
import { UsageError } from '../../support/usage-error.ts';

/** Hidden folders, such as `.grade` with its backups, are skipped too. */
const IGNORED = ['**/{node_modules,__MACOSX}/**'];
/** Marks the root of a whole workbook. */
const LAUNCHER = 'grader/bin/grade.js';
const PATHS_SHOWN_MAX = 5;

interface Candidate {
  readonly path: string;
  readonly source: string | LoadProblem;
}

/** Attaches the files in an uploaded folder to the tasks, and to the earlier tasks that they use. */
export async function withSubmittedFiles(tasks: readonly Task[], folder: string): Promise<readonly Task[]> {
  if (!(await stat(folder).catch(() => null))?.isDirectory())
    throw new UsageError(`${folder} is not a folder. Give --submission the folder of one unpacked submission.`);
  const entries = await glob('**', {
    cwd: folder,
    ignore: IGNORED,
    onlyFiles: false,
    followSymbolicLinks: false,
    suppressErrors: true,
  });
  const paths = withoutShippedFiles(entries).sort();
  const attach = async (task: Task): Promise<Task> => ({
    ...task,
    handedIn: await findSource(task.manifest.file, folder, paths),
    ...(task.own && { own: await Promise.all(task.own.map(attach)) }),
  });
  return Promise.all(tasks.map(attach));
}

/** A whole workbook has references and grader sources that are named like a task's file. */
function withoutShippedFiles(paths: readonly string[]): string[] {
  const roots = paths
    .filter((path) => `/${path}`.endsWith(`/${LAUNCHER}`))
    .map((path) => path.slice(0, -LAUNCHER.length));
  const folders = roots.flatMap((root) => [`${root}grader/`, `${root}solutions/`]);
  return paths.filter((path) => !folders.some((folder) => path.startsWith(folder)));
}

/** Copies count once, and a starter counts only if there is nothing else. Different versions are a problem. */
async function findSource(file: string, folder: string, paths: readonly string[]): Promise<SubmittedSource> {
  // Imported on demand, because it loads the compiler.
  const { inspectSource } = await import('../../workbook/inspect-source.ts');
  const candidates: Candidate[] = [];
  for (const path of paths.filter((one) => posix.basename(one) === file))
    candidates.push({ path, source: await readUntrustedFile(join(folder, path), path) });
  const edited = candidates.filter(({ source }) => typeof source !== 'string' || !inspectSource(source).isStarter);
  const versions = new Set(edited.map(({ source }) => (typeof source === 'string' ? normalize(source) : source)));
  const source = versions.size > 1 ? ambiguity(file, edited) : (edited[0] ?? candidates[0])?.source;
  return { source: source ?? absence(file, paths), ignored: [] };
}

function normalize(source: string): string {
  return source.replaceAll('\r\n', '\n').trimEnd();
}

function ambiguity(file: string, candidates: readonly Candidate[]): LoadProblem {
  const paths = listPaths(candidates.map(({ path }) => path));
  return {
    kind: 'missing',
    message: `Your submission has different versions of ${file}: ${paths}. Submit again with only the one to grade.`,
  };
}

function absence(file: string, paths: readonly string[]): LoadProblem {
  const archives = paths.filter((path) => /\.(?:zip|tar|t?gz|7z|rar)$/i.test(path));
  const advice =
    archives.length > 0
      ? `Archives in it are not opened, so unpack ${listPaths(archives)} and submit the contents.`
      : 'Submit the file under exactly that name, or the download from the page “Your work”.';
  return { kind: 'missing', message: `Your submission has no ${file}. ${advice}` };
}

function listPaths(paths: readonly string[]): string {
  const omitted = paths.length - PATHS_SHOWN_MAX;
  return formatList([...paths.slice(0, PATHS_SHOWN_MAX), ...(omitted > 0 ? [`${omitted} more`] : [])]);
}
