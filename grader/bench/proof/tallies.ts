import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DesignsFigures } from './designs.ts';
import type { JudgedChanges } from './judged.ts';
import type { DesignChange, SuitesFigures } from './suites.ts';

const RECORD = 'grader/bench/proof/tallies.json';

export type ChangesFigures = SuitesFigures & JudgedChanges;
export type KindOfChanges = 'suites' | 'slips';

/** What came of a task's changes when they were last measured. */
export interface Tally {
  readonly found: number;
  readonly correct: number;
  readonly gaps: readonly string[];
  readonly disputed: readonly string[];
}

type ByTask<T> = Readonly<Record<string, T>>;

export type Tallies = Readonly<Record<KindOfChanges, ByTask<Tally>>> & { readonly designs: ByTask<DesignsFigures> };

export type TaskChanges = { readonly id: string; readonly designs?: DesignsFigures | undefined } & { readonly [K in KindOfChanges]?: ChangesFigures | undefined };

/** All tasks take hours, and any change of the harness empties the cache: so each task's figures stand until it is measured again. */
export function recordTallies(root: string, tasks: readonly TaskChanges[]): Tallies {
  const file = join(root, RECORD);
  const before = JSON.parse(readFileSync(file, 'utf8')) as Tallies;
  const renewed = (kind: KindOfChanges): Tallies[KindOfChanges] => ({
    ...before[kind],
    ...Object.fromEntries(tasks.flatMap(({ id, [kind]: figures }) => (figures ? [[id, tallyOf(figures)]] : []))),
  });
  const designs = { ...before.designs, ...Object.fromEntries(tasks.flatMap(({ id, designs: figures }) => (figures ? [[id, figures]] : []))) };
  const tallies = { suites: renewed('suites'), slips: renewed('slips'), designs };
  writeFileSync(file, `${JSON.stringify(tallies, null, 2)}\n`);
  return tallies;
}

function tallyOf({ found, correct, gaps, disputed }: ChangesFigures): Tally {
  const inWords = ({ design, in: name, change }: DesignChange): string => `in \`${name}\` of ${design}: \`\` ${change} \`\``;
  return { found: found.length, correct: correct.length, gaps: gaps.map(inWords), disputed: disputed.map(inWords) };
}
