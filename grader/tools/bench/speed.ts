// The step `speed` of `npm run measure`.
import { mkdirSync, mkdtempDisposableSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exitCodes } from '../../grading/results/exit-code.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { CaseRunner } from './case-runner.ts';
import { FAILING_RUN, selectCases } from './cases.ts';
import { runCommand, type Cost } from './run-command.ts';
import { describeUnit, formatHeader, formatRow } from './table.ts';
import { copyWorkbook } from './workbook-copy.ts';

export interface SpeedOptions {
  /** Chooses the generated inputs. */
  readonly seed: number;
  /** Parts of the names of the cases to time. If there are none, all are timed. */
  readonly only: readonly string[];
  /** A git revision to time too. */
  readonly against: string | undefined;
  /** The number of rounds for a short command. */
  readonly rounds: number;
}

/** A command that takes longer gets only one round. */
const SHORT_MS_MAX = 15_000;
/** The machine's speed drifts, so an older unit is measured again. */
const UNIT_AGE_MS_MAX = 45_000;
const UNIT_ROUNDS = 3;

/** Prints a Markdown table of each case's time and memory, row by row. */
export async function printSpeeds(repository: string, { seed, only, against, rounds }: SpeedOptions): Promise<void> {
  const cases = selectCases(only);
  const { tasks } = await discover(repository);
  using scratch = mkdtempDisposableSync(join(realpathSync(tmpdir()), 'speed-'));
  process.once('SIGINT', () => {
    scratch.remove();
    process.exit(exitCodes.interrupted);
  });
  const runners = (against === undefined ? [undefined] : [undefined, against]).map((revision, i) => {
    const root = copyWorkbook(repository, join(scratch.path, `copy-${i}`), revision);
    return new CaseRunner({ repository, seed, tasks, root }, revision ?? 'the working tree');
  });
  // The first start compiles the grader.
  for (const runner of runners) await runner.run(FAILING_RUN);

  const measureUnit = prepareUnit(repository, join(scratch.path, 'unit'));
  let unit = await measureUnit();
  const unitsMs = [unit.ms];
  console.log(formatHeader(against !== undefined));
  for (const one of cases) {
    const [cost, before] = await bestOf(
      rounds,
      runners.map((runner) => () => runner.run(one)),
    );
    const earlierUnit = unit;
    if (performance.now() - unit.measuredAt > UNIT_AGE_MS_MAX) {
      unit = await measureUnit();
      unitsMs.push(unit.ms);
    }
    console.log(formatRow({ name: one.name, unitMs: (earlierUnit.ms + unit.ms) / 2, cost: cost as Cost, before }));
  }
  console.log(`\n${describeUnit(unitsMs)}`);
}

/** Lets the runs take turns, and returns the shortest time and the largest memory of each. */
async function bestOf(rounds: number, runs: readonly (() => Promise<Cost>)[]): Promise<readonly Cost[]> {
  const best: Cost[] = [];
  for (let round = 0; round < rounds && best.every(({ ms }) => ms <= SHORT_MS_MAX); round++)
    for (const [i, run] of runs.entries()) {
      const { ms, mb } = await run();
      best[i] = { ms: Math.min(ms, best[i]?.ms ?? ms), mb: Math.max(mb, best[i]?.mb ?? mb) };
    }
  return best;
}

interface Unit {
  readonly ms: number;
  readonly measuredAt: number;
}

/** Writes an empty test into `folder`, and returns a function that times `vitest run` on it. */
function prepareUnit(repository: string, folder: string): () => Promise<Unit> {
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(join(repository, 'node_modules/vitest'), join(folder, 'node_modules/vitest'), 'junction');
  writeFileSync(join(folder, 'empty.test.mjs'), "import { test } from 'vitest';\ntest('nothing', () => {});\n");
  const run = (): Promise<Cost> =>
    runCommand(folder, 'node_modules/vitest/vitest.mjs', { args: ['run', '--root', '.'], exitCode: 0 });
  return async () => {
    const [cost] = await bestOf(UNIT_ROUNDS, [run]);
    return { ms: (cost as Cost).ms, measuredAt: performance.now() };
  };
}
