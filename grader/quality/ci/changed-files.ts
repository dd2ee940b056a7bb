import { spawnSync } from 'node:child_process';

const DAY_SECONDS = 24 * 60 * 60;
const PATHS_ONLY = ['--name-only', '--no-renames', '--relative', '-z'];

/** Returns undefined if Git fails, as it does outside a clone. */
function listWithGit(...args: readonly string[]): readonly string[] | undefined {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: Infinity });
  return status === 0 ? stdout.split('\0').filter((item) => item !== '') : undefined;
}

/** Lists the files that were changed or added since the history left `commit`, including uncommitted ones. */
export function changedSince(commit: string): readonly string[] | undefined {
  const changed = listWithGit('diff', ...PATHS_ONLY, '--merge-base', commit, '--');
  return changed && [...changed, ...(listWithGit('ls-files', '--others', '--exclude-standard', '-z') ?? [])];
}

/** Lists the uncommitted changes, and then those of the day up to the last commit, starting with the latest. */
export function recentlyChanged(): readonly string[] | undefined {
  const [time] = listWithGit('log', '-1', '-z', '--format=%ct') ?? [];
  if (time === undefined) return undefined;
  const committed = listWithGit('log', ...PATHS_ONLY, '--format=', `--max-age=${Number(time) - DAY_SECONDS}`);
  return committed && [...new Set([...(changedSince('HEAD') ?? []), ...committed])];
}
