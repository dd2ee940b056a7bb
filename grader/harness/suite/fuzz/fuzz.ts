import { randomFor, type Random } from '../../kernel/random.ts';
import type { Rule } from '../../trace/checker.ts';
import { tagged, type Row } from '../row.ts';
import type { SuiteRun } from '../suite-run.ts';
import type { Simulated } from '../verbs/simulate.ts';
import type { Table } from '../verbs/table.ts';
import { GeneratedCase, type FuzzTarget } from './generated-case.ts';
import { drawIdleConfiguration } from './idle-runs.ts';
import { drawConfiguration, simulationOf, type ConfigurationSpace } from './space.ts';
import { drawChangingGroups, drawRoundsRun } from './search-runs.ts';
import { drawSizedRun, type SizeTable } from './sizes.ts';

/*
 * A generated case depends only on its seed. Fuzzing processes report the seed that fails, and a new process shrinks
 * and explains it, so the printed replay command is known to work. Shrinking lowers the random numbers that the
 * generator drew, which serves configurations and rows alike. Each run enables only some fault kinds (swarm testing;
 * Groce et al., ISSTA 2012). Fuzzing is not guided by coverage, because mutating the cases that reached new branches
 * needed more cases for each of eight bugs tried. Those bugs were easy to find, so this says little about rare ones.
 */

/** A generator of table rows that test one rule. */
export interface Property<State extends object = object> {
  readonly rule: Rule;
  readonly row: (random: Random) => Row<State>;
  /** Defaults to 10. A target of `swarm` weighs 1. */
  readonly weight?: number;
}

/** Rows are much cheaper than cluster runs. */
const ROW_WEIGHT = 10;

/** Creates `property`, which makes a fuzz target from a generator of rows. */
export function defineProperty(table: <State extends object>(table: Table<State>) => Promise<void>) {
  return <State extends object>({ rule, row, weight = ROW_WEIGHT }: Property<State>): FuzzTarget => ({
    weight,
    check: (random) => table({ rule, rows: [tagged('generated', row(random))], once: true }),
  });
}

interface SwarmOptions {
  /** Follows each run with one that ends idle. */
  readonly converges?: boolean;
  /** Follows each run with one of `changingGroups`. The space needs `reportOf`, and leaders that apply requests. */
  readonly searches?: boolean;
  /** Follows each run with one of `outlastingRuns` or `repeatedRoles`. The space needs `rounds` and `reportOf`. */
  readonly outlasts?: boolean;
  /** Whether servers take snapshots, which changes the search's phases. A `filler` in the space's `rounds` implies it. */
  readonly compacts?: boolean;
  /** Follows each run with one at a size from one of these tables. */
  readonly sizes?: readonly SizeTable[];
}

/** Creates `swarm`, which makes a fuzz target that simulates configurations of a space. */
export function defineSwarm(simulate: (simulated: Simulated) => Promise<void>) {
  return (
    space: ConfigurationSpace,
    { converges, searches, outlasts, compacts, sizes }: SwarmOptions = {},
  ): FuzzTarget => ({
    weight: 1,
    check: (random) => simulate(simulationOf(space, drawConfiguration(space, random))),
    ...(converges && { followUp: (random) => simulate(simulationOf(space, drawIdleConfiguration(space, random))) }),
    ...(searches && { search: (random) => simulate(drawChangingGroups(space, compacts, random)) }),
    ...(outlasts && { outlasting: (random) => simulate(drawRoundsRun(space, random)) }),
    ...(sizes && { sized: (random) => simulate(drawSizedRun(random.pick(sizes), random)) }),
  });
}

/** Creates `sample`, which checks a property's first `count` cases. Like a table's rows, they don't vary with `--seed`. */
export function defineSample(suiteRun: SuiteRun) {
  return async (target: FuzzTarget, count: number): Promise<void> => {
    const { onlyScripts, onlySearches } = suiteRun.binding.options;
    if (onlyScripts || onlySearches) return;
    for (let seed = 1; seed <= count; seed++) {
      await new GeneratedCase(suiteRun, target, seed).check();
    }
  };
}

/** Creates `fuzz`, the test behind `grade fuzz`. It checks the case of each seed of the search, or else of the first seed. */
export function defineFuzz(suiteRun: SuiteRun) {
  return async (targets: readonly FuzzTarget[]): Promise<void> => {
    const { fuzzSeeds, options } = suiteRun.binding;
    const weighted = targets.flatMap((target) => Array<FuzzTarget>(target.weight).fill(target));
    const checkSeed = async (seed: number): Promise<void> => {
      const target = randomFor(seed, 'fuzz target').pick(weighted);
      const checks = [target.check, target.followUp, target.search, target.outlasting, target.sized];
      for (const check of checks.filter((one) => one !== undefined)) {
        const generated = new GeneratedCase(suiteRun, { ...target, check }, seed);
        await generated.check();
        if (options.tell === 'whole') await generated.rerun();
      }
    };
    for (const seed of fuzzSeeds?.() ?? [options.firstSeed]) {
      const discardedBefore = suiteRun.record.discardedRuns.length;
      await checkSeed(seed);
      if (suiteRun.record.discardedRuns.length > discardedBefore) suiteRun.binding.onDiscardedSeed?.(seed);
    }
  };
}
