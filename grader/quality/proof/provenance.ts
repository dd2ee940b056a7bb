import { execFileSync } from 'node:child_process';
import { availableParallelism, cpus } from 'node:os';
import { version } from '../../../package.json';

/** The version and machine that a figure comes from. */
export interface Provenance {
  readonly version: string;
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
    return { version, commit: git('rev-parse', '--short=8', 'HEAD') + (changes === '' ? '' : '-dirty'), hardware };
  } catch {
    return { version, commit: 'unknown', hardware };
  }
}
