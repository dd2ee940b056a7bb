import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shortId } from '../../workbook/task-id.ts';
import type { Tally } from './measurement.ts';
import type { measurements, MeasurementName } from './measurements.ts';
import type { Provenance } from './provenance.ts';

const TALLIES_FILE = 'grader/quality/proof/tallies.json';

type TallyOf<Name extends MeasurementName> = Awaited<ReturnType<(typeof measurements)[Name]['measure']>>;

/** The figures that PROOF.md shows: each measurement's total over its sample, and the benchmark's output. */
export type Tallies = { readonly [Name in MeasurementName]?: TallyOf<Name> & Provenance } & {
  readonly speed?: { readonly lines: readonly string[] } & Provenance;
};

export function readTallies(root: string): Tallies {
  return JSON.parse(readFileSync(join(root, TALLIES_FILE), 'utf8')) as Tallies;
}

/** Replaces the given figures in tallies.json, and keeps the others. */
export function recordTallies(root: string, measured: Tallies): void {
  writeFileSync(join(root, TALLIES_FILE), `${JSON.stringify({ ...readTallies(root), ...measured }, null, 2)}\n`);
}

/** Adds up the counts of several tasks, and prefixes each finding with its task. */
export function sumTallies(byTask: ReadonlyMap<string, Tally>): Tally {
  const counts: Record<string, number> = {};
  for (const tally of byTask.values())
    for (const [name, count] of Object.entries(tally.counts)) counts[name] = (counts[name] ?? 0) + count;
  const findings = [...byTask].flatMap(([id, tally]) => tally.findings.map((text) => `${shortId(id)}, ${text}`));
  return { counts, findings };
}
