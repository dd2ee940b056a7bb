import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build, type BuildOptions } from 'esbuild';
import { judgedBy, type Remember } from './cache.ts';

export interface Bench {
  /** Its file in `grader/bench`, without the ending. */
  readonly name: string;
  /** What its last line means to somebody who has never seen it. */
  readonly about: string;
  readonly alias?: Readonly<Record<string, string>>;
}

/** Benches whose figures are ratios within one run. */
export const benches: readonly Bench[] = [
  {
    name: 'commands',
    about:
      'What somebody waits for: commands in a workbook where everything is solved, from nothing to the end, against a bare `vitest run` of one empty test; and what all their processes hold in memory at most.',
  },
  {
    name: 'kernel',
    about:
      'Messages that the simulated cluster moves, against a bare heap that moves the same ones and does nothing else. A ratio of 1 would be simulation for free.',
  },
  {
    name: 'linearizability',
    about:
      'Judging what clients saw, against handing each of their operations once to the register itself: “of applying” is that ratio.',
  },
  {
    name: 'explore',
    about:
      'Exploring every order of events in the models of hidden suites, against a plain breadth-first search that finds the same states. The ratio says how many times as many states a second.',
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
  return remember(`speed-${name}`, readFileSync(outfile, 'utf8') + (await judgedBy(root, '*')), async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [outfile], { cwd: root });
    return stdout;
  });
}
