import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DesignStats } from './designs.ts';
import type { HintStats } from './hints.ts';
import type { ClassifiedMutations } from './exemptions.ts';
import type { Accuracy } from './accuracy.ts';
import type { Provenance } from './provenance.ts';
import type { DesignMutation, MutationResults } from './suites.ts';

const TALLIES_FILE = 'grader/quality/tallies.json';

export type MutationStats = MutationResults & ClassifiedMutations;
export type MutationKind = 'suites' | 'slips';

/** A summary of a task's latest mutation results: killed (`found`), exempt (`correct`), and those that need review. */
export interface Tally {
  readonly found: number;
  readonly correct: number;
  /** Mutations that pass all tests and have no exemption. */
  readonly gaps: readonly string[];
  /** Mutations that fail a test despite an exemption. */
  readonly disputed: readonly string[];
}

/**
 * The stored results of a task, by section of PROOF.md. `suites` holds Stryker mutations, and `slips` human-error
 * mutations.
 */
interface StoredStats {
  readonly suites: Tally;
  readonly slips: Tally;
  readonly hints: HintStats;
  /** How often the grader blames the function that was mutated. */
  readonly causes: Accuracy;
  /** Correct solutions graded on an overloaded computer. */
  readonly designs: DesignStats;
  /** Correct solutions graded without overload. */
  readonly idle: DesignStats;
  /** Correct solutions under `grade fuzz`. */
  readonly fuzz: DesignStats;
}

export type Tallies = {
  readonly [Section in keyof StoredStats]: Readonly<Record<string, StoredStats[Section] & Provenance>>;
} & {
  /** The output lines of each benchmark. */
  readonly speed: Readonly<Record<string, { readonly lines: readonly string[] } & Provenance>>;
};

/** The measurements available for a task's current sources. */
export type TaskStats = { readonly id: string } & {
  readonly [Section in keyof StoredStats]?:
    | (Section extends MutationKind ? MutationStats : StoredStats[Section])
    | undefined;
};

/**
 * Merges new measurements into tallies.json and returns the result. Old entries stay until they are measured again,
 * because a full run takes hours and any change to the harness invalidates the cache.
 */
export function recordTallies(
  root: string,
  provenance: Provenance,
  tasks: readonly TaskStats[],
  speed: Readonly<Record<string, readonly string[]>> = {},
): Tallies {
  const file = join(root, TALLIES_FILE);
  const before = JSON.parse(readFileSync(file, 'utf8')) as Partial<Tallies>;
  const merge = <Section extends keyof StoredStats>(
    section: Section,
    select: (task: TaskStats) => StoredStats[Section] | undefined,
  ): Record<string, StoredStats[Section] & Provenance> => ({
    ...(before[section] as Record<string, StoredStats[Section] & Provenance> | undefined),
    ...Object.fromEntries(
      tasks.flatMap((task) => {
        const stats = select(task);
        return stats ? [[task.id, { ...stats, ...provenance }]] : [];
      }),
    ),
  });
  const tallies = {
    suites: merge('suites', ({ suites }) => suites && tallyOf(suites)),
    slips: merge('slips', ({ slips }) => slips && tallyOf(slips)),
    hints: merge('hints', ({ hints }) => hints),
    causes: merge('causes', ({ causes }) => causes),
    designs: merge('designs', ({ designs }) => designs),
    idle: merge('idle', ({ idle }) => idle),
    fuzz: merge('fuzz', ({ fuzz }) => fuzz),
    speed: {
      ...before.speed,
      ...Object.fromEntries(Object.entries(speed).map(([name, lines]) => [name, { lines, ...provenance }])),
    },
  };
  writeFileSync(file, `${JSON.stringify(tallies, null, 2)}\n`);
  return tallies;
}

function tallyOf({ found, correct, gaps, disputed }: MutationStats): Tally {
  const describe = ({ design, in: name, change }: DesignMutation): string =>
    `in \`${name}\` of ${design}: \`\` ${change} \`\``;
  return { found: found.length, correct: correct.length, gaps: gaps.map(describe), disputed: disputed.map(describe) };
}
