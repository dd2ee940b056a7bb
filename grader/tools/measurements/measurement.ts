import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import type { Task } from '../../grading/results/model.ts';

export interface MeasurementContext {
  readonly root: string;
  readonly task: Task;
  /** True to measure the sample that MEASUREMENTS.md reports; false to measure the task in depth. */
  readonly isSample: boolean;
  /** The values of `--seed` and `--limit`. */
  readonly sample: { readonly seed: number; readonly limit: number };
  readonly log: (text: string) => void;
}

/** A measurement's result. The counts of several tasks can be added up. */
export interface Tally {
  readonly counts: Readonly<Record<string, number>>;
  /** The cases that need an author's attention, one sentence each. */
  readonly findings: readonly string[];
}

export function sumCounts(tallies: readonly Tally[]): Tally['counts'] {
  const sums: Record<string, number> = {};
  for (const { counts } of tallies)
    for (const [name, count] of Object.entries(counts)) sums[name] = (sums[name] ?? 0) + count;
  return sums;
}

/** Draws at most `size` items. The same `purpose` and `seed` give the same sample. */
export function drawSample<T>(items: readonly T[], size: number, purpose: string, seed = 1): readonly T[] {
  return shuffled(items, randomFor(seed, purpose)).slice(0, size);
}

/** An injected bug, and the mistake or function that the grader reported for it. */
export interface DiagnosedBug {
  /** Describes the bug in a finding. */
  readonly subject: string;
  /** Reporting any one of these is correct. */
  readonly expected: readonly string[];
  readonly reported: string | undefined;
}

export function tallyAccuracy(bugs: readonly DiagnosedBug[]): Tally {
  const missed = bugs.filter(({ expected, reported }) => reported === undefined || !expected.includes(reported));
  const silent = missed.filter(({ reported }) => reported === undefined).length;
  return {
    counts: { right: bugs.length - missed.length, wrong: missed.length - silent, silent },
    findings: missed.map(
      ({ subject, reported }) =>
        `${subject}: the grader names ${reported === undefined ? 'nothing' : `\`${reported}\``}`,
    ),
  };
}
