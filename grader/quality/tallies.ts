import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DesignsFigures } from './designs.ts';
import type { HintsFigures } from './hints.ts';
import type { JudgedChanges } from './judged.ts';
import type { Named } from './named.ts';
import type { Provenance } from './provenance.ts';
import type { DesignChange, SuitesFigures } from './suites.ts';

const RECORD = 'grader/quality/tallies.json';

export type ChangesFigures = SuitesFigures & JudgedChanges;
export type KindOfChanges = 'suites' | 'slips';

/** What came of a task's changes when they were last measured. */
export interface Tally {
  readonly found: number;
  readonly correct: number;
  readonly gaps: readonly string[];
  readonly disputed: readonly string[];
}

/** What is kept of a task, by the part of the proof that measures it. */
interface Kept {
  readonly suites: Tally;
  readonly slips: Tally;
  readonly hints: HintsFigures;
  readonly causes: Named;
  /** On a busy machine. */
  readonly designs: DesignsFigures;
  readonly idle: DesignsFigures;
}

export type Tallies = { readonly [Part in keyof Kept]: Readonly<Record<string, Kept[Part] & Provenance>> } & {
  /** The lines that each bench has printed. */
  readonly speed: Readonly<Record<string, { readonly lines: readonly string[] } & Provenance>>;
};

/** What is known of a task as it is today. */
export type TaskFigures = { readonly id: string } & {
  readonly [Part in keyof Kept]?: (Part extends KindOfChanges ? ChangesFigures : Kept[Part]) | undefined;
};

/** All tasks take hours, and any change of the harness empties the cache: so the figures of a task, or a bench, stand until it is measured again. */
export function recordTallies(
  root: string,
  provenance: Provenance,
  tasks: readonly TaskFigures[],
  speed: Readonly<Record<string, readonly string[]>> = {},
): Tallies {
  const file = join(root, RECORD);
  const before = JSON.parse(readFileSync(file, 'utf8')) as Partial<Tallies>;
  const renewed = <Part extends keyof Kept>(
    part: Part,
    keptOf: (task: TaskFigures) => Kept[Part] | undefined,
  ): Record<string, Kept[Part] & Provenance> => ({
    ...(before[part] as Record<string, Kept[Part] & Provenance> | undefined),
    ...Object.fromEntries(
      tasks.flatMap((task) => {
        const kept = keptOf(task);
        return kept ? [[task.id, { ...kept, ...provenance }]] : [];
      }),
    ),
  });
  const tallies = {
    suites: renewed('suites', ({ suites }) => suites && tallyOf(suites)),
    slips: renewed('slips', ({ slips }) => slips && tallyOf(slips)),
    hints: renewed('hints', ({ hints }) => hints),
    causes: renewed('causes', ({ causes }) => causes),
    designs: renewed('designs', ({ designs }) => designs),
    idle: renewed('idle', ({ idle }) => idle),
    speed: {
      ...before.speed,
      ...Object.fromEntries(Object.entries(speed).map(([name, lines]) => [name, { lines, ...provenance }])),
    },
  };
  writeFileSync(file, `${JSON.stringify(tallies, null, 2)}\n`);
  return tallies;
}

function tallyOf({ found, correct, gaps, disputed }: ChangesFigures): Tally {
  const inWords = ({ design, in: name, change }: DesignChange): string =>
    `in \`${name}\` of ${design}: \`\` ${change} \`\``;
  return { found: found.length, correct: correct.length, gaps: gaps.map(inWords), disputed: disputed.map(inWords) };
}
