import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build, type BuildOptions } from 'esbuild';
import { readInputs, type Remember } from './cache.ts';

export interface Bench {
  /** Its file in `grader/bench`, without the ending. */
  readonly name: string;
  /** Describes the measurement and its baseline. */
  readonly about: string;
  readonly alias?: Readonly<Record<string, string>>;
}

/** Benches whose figures are ratios within one run. */
export const benches: readonly Bench[] = [
  {
    name: 'commands',
    about: 'Wall time and peak memory of commands, against `vitest run` of one empty test',
  },
  {
    name: 'kernel',
    about: 'Simulator throughput, against a bare event heap',
  },
  {
    name: 'linearizability',
    about: 'History checking, against applying each operation once',
  },
  {
    name: 'explore',
    about: 'Model checking, against a naive breadth-first search',
    alias: { '#harness/suite': './grader/testing/harness/collected-suite.ts' },
  },
];

/** What a bench prints. */
export async function measureSpeed(
  root: string,
  { name, alias = {} }: Bench,
  remember: Remember,
): Promise<string | undefined> {
  const options: BuildOptions = {
    absWorkingDir: root,
    entryPoints: [`grader/bench/${name}.ts`],
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    alias,
    logLevel: 'silent',
  };
  const outfile = join(root, 'node_modules/.cache', `proof-${name}.mjs`);
  await build({ ...options, outfile });
  // Commands are run from the sources, of which nothing stands in the bench.
  const sources = await readInputs(root, { required: ['{grader,solutions,tasks}/**/*.ts', 'package-lock.json'] });
  return remember(`speed-${name}`, readFileSync(outfile, 'utf8') + sources, async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [outfile], { cwd: root });
    return stdout;
  });
}
