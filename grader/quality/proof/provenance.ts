import { execFileSync } from 'node:child_process';
import { availableParallelism, cpus } from 'node:os';

/** The version and machine that a figure comes from. */
export interface Provenance {
  /** Ends in `-dirty` if there were uncommitted changes; `unknown` outside a git checkout. */
  readonly commit: string;
  readonly hardware: string;
}

export function readProvenance(root: string): Provenance {
  const hardware = `${availableParallelism()} × ${cpus()[0]?.model ?? process.arch}, Node.js ${process.version}`;
  const git = (...args: readonly string[]): string =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  try {
    const changes = git('status', '--porcelain', '--', '.', ':!grader/quality/proof/*.json', ':!grader/docs');
    return { commit: git('rev-parse', '--short=8', 'HEAD') + (changes === '' ? '' : '-dirty'), hardware };
  } catch {
    return { commit: 'unknown', hardware };
  }
}
