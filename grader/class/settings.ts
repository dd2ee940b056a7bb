import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Outcome, Warning } from './assign.ts';
import type { Deadline } from './deadline.ts';
import type { Refused } from './download.ts';
import { putFile } from './put-file.ts';
import type { RosterTable } from './roster-table.ts';
import type { Shard } from './shard.ts';

const FILE = 'class.json';
const FORMAT = 'the-consensus/class';
const VERSION = 1;

/** How a class was graded, and who is in it: what a run that goes on must be told, and what the parts of a class must agree in. */
export interface ClassSettings {
  readonly firstSeed: number;
  readonly seeds: number | null;
  /** Folder names of the tasks that are graded. */
  readonly tasks: readonly string[];
  /** The part that is graded here; null for the whole class. */
  readonly shard: Shard | null;
  /** Ids of all submissions of the class. */
  readonly submissions: readonly string[];
  readonly refused: readonly Refused[];
  readonly deadline?: Deadline | undefined;
  readonly roster?: Roster | undefined;
  readonly members?: readonly Member[];
  readonly warnings?: readonly Warning[];
  /** The `entrantPrint` of each of `submissions`. A stored result with another one is out of date. */
  readonly entrantPrints?: readonly string[];
}

/** The file given as `--people`, and the options that say how to use it. */
export interface Roster {
  readonly table: RosterTable;
  readonly teams: boolean;
  readonly column: string | null;
}

/** A person on the roster, with their submission. */
export type Member = Outcome & {
  readonly name: string;
  readonly group: string;
  readonly id: string;
  readonly login: string;
  readonly email: string;
  /** Indexes in the roster's rows. */
  readonly rows: readonly number[];
};

/** Null where no class was ever graded into this folder. Throws where its settings can't be read: they are not to be guessed. */
export async function readSettings(out: string): Promise<ClassSettings | null> {
  const text = await readFile(join(out, FILE), 'utf8').catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  });
  if (text === null) return null;
  const { format, version, ...settings } = parse(text) as ClassSettings & {
    readonly format?: unknown;
    readonly version?: unknown;
  };
  if (format === FORMAT && version === VERSION && Array.isArray(settings.submissions)) return settings;
  throw new Error(
    `${join(out, FILE)} can't be read: it isn't a class settings file, or it is from another version of the workbook. Grade into a new folder.`,
  );
}

/** Writes the fields in a fixed order, so that equal settings give equal bytes. */
export async function writeSettings(out: string, settings: ClassSettings): Promise<void> {
  const ordered = {
    format: FORMAT,
    version: VERSION,
    firstSeed: settings.firstSeed,
    seeds: settings.seeds,
    tasks: settings.tasks,
    shard: settings.shard,
    submissions: settings.submissions,
    refused: settings.refused,
    deadline: settings.deadline,
    roster: settings.roster,
    members: settings.members,
    warnings: settings.warnings,
    entrantPrints: settings.entrantPrints,
  };
  await putFile(join(out, FILE), `${JSON.stringify(ordered, null, 2)}\n`);
}

/** The options that bring the same tests again. */
export function seedWords({ firstSeed, seeds }: Pick<ClassSettings, 'firstSeed' | 'seeds'>): string {
  return `--seed ${firstSeed}${seeds === null ? '' : ` --seeds ${seeds}`}`;
}

function parse(text: string): object {
  try {
    return (JSON.parse(text) ?? {}) as object;
  } catch {
    return {};
  }
}
