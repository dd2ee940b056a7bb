import glob from 'fast-glob';

export interface FilePatterns {
  /** Each pattern, and each of its brace alternatives, must match a file that is not ignored. */
  readonly required: readonly string[];
  readonly optional?: readonly string[];
  readonly ignore?: readonly string[];
}

/**
 * Returns the matching paths, relative to `root` and sorted. Throws if a required pattern matches nothing, so that a
 * moved folder cannot silently drop out of a cache key or the edition distributed to learners.
 */
export async function findFiles(
  root: string,
  { required, optional = [], ignore = [] }: FilePatterns,
): Promise<readonly string[]> {
  const options = { cwd: root, ignore: [...ignore], dot: true };
  const alternatives = glob.generateTasks([...required]).flatMap(({ positive }) => positive);
  const matches = await Promise.all(alternatives.map((pattern) => glob(pattern, options)));
  const unmatched = alternatives.filter((_, i) => matches[i]?.length === 0);
  if (unmatched.length > 0)
    throw new Error(
      `No file in ${root} matches ${unmatched.join(', ')}. Restore the files, or update the pattern if they have moved.`,
    );
  return [...new Set([...matches.flat(), ...(await glob([...optional], options))])].sort();
}
