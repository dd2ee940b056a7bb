import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build, type BuildOptions } from 'esbuild';

export interface Benchmark {
  /** The file name in `grader/quality/bench`, without its extension. */
  readonly name: string;
  /** Describes the measurement and its baseline. */
  readonly description: string;
  readonly alias?: Readonly<Record<string, string>>;
}

/** Each benchmark reports ratios to a baseline measured in the same run. PROOF.md shows the first. */
export const benchmarks: readonly Benchmark[] = [
  {
    name: 'commands',
    description: 'Wall time and peak memory of commands, against `vitest run` of one empty test',
  },
  {
    name: 'failures',
    description: 'The time until a mistake is explained, after `grade` and after a save, and of its whole grading',
  },
  {
    name: 'kernel',
    description: 'Simulator throughput, against a bare event heap',
  },
  {
    name: 'linearizability',
    description: 'History checking, against applying each operation once',
  },
  {
    name: 'explore',
    description: 'Model checking, against a naive breadth-first search',
    alias: { '#harness/suite': './grader/testing/harness/collected-suite.ts' },
  },
  {
    name: 'site',
    description:
      'The site’s download sizes, grading in Chromium against the command line, and in other browsers against Chromium',
  },
  {
    name: 'cluster',
    description: 'The cluster view’s frames and memory during ten minutes, the last minute against the first',
  },
  {
    name: 'quiz',
    description: 'The time to generate a quiz question, and how often a constant guess is right',
  },
];

/** Bundles and runs a benchmark, and returns its output. */
export async function measureSpeed(root: string, { name, alias = {} }: Benchmark): Promise<string> {
  const options: BuildOptions = {
    absWorkingDir: root,
    entryPoints: [`grader/quality/bench/${name}.ts`],
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    alias,
    logLevel: 'silent',
  };
  const outfile = join(root, 'node_modules/.cache', `proof-${name}.mjs`);
  await build({ ...options, outfile });
  const { stdout } = await promisify(execFile)(process.execPath, [outfile], { cwd: root });
  return stdout;
}
