import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { UsageError } from '../support/usage-error.ts';
import { isDesignFile } from '../workbook/reference-in.ts';

const execFileAsync = promisify(execFile);

/** Returns the text of every reference and accepted design in a Git commit, by its path in the workbook. */
export async function readCommittedDesigns(root: string, commit: string): Promise<ReadonlyMap<string, string>> {
  const git = async (...args: readonly string[]): Promise<string> =>
    (await execFileAsync('git', args, { cwd: root })).stdout;
  const listing = await git('ls-tree', '-r', '-z', '--name-only', '--end-of-options', commit, 'solutions').catch(
    (error: unknown) => {
      const { stderr = '', message } = error as Error & { readonly stderr?: string };
      throw new UsageError(
        `Git could not read \`${commit}\` in ${root} (${stderr.trim() || message}). Name a commit or a tag of this clone.`,
      );
    },
  );
  const designs = new Map<string, string>();
  for (const path of listing.split('\0').filter(isDesignFile))
    designs.set(path, await git('cat-file', 'blob', `${commit}:./${path}`));
  if (designs.size === 0) throw new UsageError(`\`${commit}\` has no solutions. Name the commit of a release.`);
  return designs;
}

/** Returns a lasting name for a revision such as `HEAD`: its tag, or else a name with its short hash. */
export async function describeCommit(root: string, commit: string): Promise<string> {
  const { stdout } = await execFileAsync('git', ['describe', '--tags', '--always', '--end-of-options', commit], {
    cwd: root,
  });
  return stdout.trim();
}
