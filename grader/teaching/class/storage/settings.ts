import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Outcome, Warning } from '../roster/assign.ts';
import type { Deadline } from '../deadlines/deadline.ts';
import type { FileChoice } from '../uploads/attempt.ts';
import type { RefusedEntry } from '../uploads/download.ts';
import { putFile } from './put-file.ts';
import type { RosterTable } from '../roster/roster-table.ts';
import type { Shard } from '../../../base/shard.ts';
import { getOwn } from '../../../learning/progress/task-records.ts';
import { REWORDED_TESTS } from '../../../grading/workbook/reworded-tests.ts';
import { tryParseJson } from '../../../base/try-parse-json.ts';

const FILE = 'class.json';
const FORMAT = 'the-consensus/class';
/** Only a class with a marking scheme has version 2. Earlier releases refuse it, and so can't ignore the scheme. */
const VERSIONS = { plain: 1, withScheme: 2 } as const;

const settingsFile = v.object({
  format: v.literal(FORMAT),
  version: v.picklist(Object.values(VERSIONS)),
  firstSeed: v.number(),
  seeds: v.nullable(v.number()),
  tasks: v.array(v.string()),
  submissions: v.array(v.string()),
  manualMarks: v.optional(v.array(v.object({ name: v.string(), mark: v.number(), reason: v.string() }))),
  weights: v.optional(v.record(v.string(), v.pipe(v.number(), v.gtValue(0)))),
  omittedTests: v.optional(v.array(v.object({ task: v.string(), test: v.string() }))),
});

/** Replaces a fingerprint that was not stored. The settings and the results use the same value, so they still match. */
export const UNKNOWN_PRINT = '';

/**
 * The contents of class.json: who is in the class and how it is graded. Used to resume a run and to check that shards
 * match.
 */
export interface ClassSettings extends MarkingScheme {
  readonly firstSeed: number;
  /** Number of runs per simulated test; null for each test's default. */
  readonly seeds: number | null;
  /** Ids of the tasks to grade. */
  readonly tasks: readonly string[];
  /** `tasks` were the workbook's numbered tasks, and no selection among them. */
  readonly hasAllTasks?: true;
  /** The subset of the class that is graded into this folder; null for the whole class. */
  readonly shard: Shard | null;
  /** Ids of all submissions of the class. */
  readonly submissions: readonly string[];
  /** Downloaded files and folders that were not accepted as submissions. */
  readonly refused: readonly RefusedEntry[];
  readonly deadline?: Deadline | undefined;
  readonly roster?: Roster | undefined;
  /** The value of `--people`, as it was typed. */
  readonly rosterFile?: string | undefined;
  /** From `--take-best`. */
  readonly takesBest?: true | undefined;
  /** From `--choose`. */
  readonly choices?: readonly FileChoice[] | undefined;
  /** From `--mark`. */
  readonly manualMarks?: readonly ManualMark[] | undefined;
  readonly members?: readonly Member[];
  readonly warnings?: readonly Warning[];
  /**
   * For each of `submissions`, a fingerprint of its names, attempts, due time and assigned tasks. A stored result with
   * a different fingerprint is out of date.
   */
  readonly entrantPrints: readonly string[];
}

export interface MarkingScheme {
  /** From `--weights`. It has every assigned task. */
  readonly weights?: TaskPoints;
  /** From `--omit-test`. A task that is no longer assigned keeps its own, in case it returns. */
  readonly omittedTests?: readonly OmittedTest[];
}

/** A task's id, and a test's name. */
export interface OmittedTest {
  readonly task: string;
  readonly test: string;
}

/** The file given as `--people`, and the options that say how to use it. */
export interface Roster {
  readonly table: RosterTable;
  /** Whether a student's submission counts for their whole group. */
  readonly teams: boolean;
  /** The Canvas gradebook column to fill in, from `--column`. */
  readonly column: string | null;
  readonly earlierCells?: readonly EarlierCell[];
}

/** An extension or entered time in an earlier roster, which the current one lacks. */
export interface EarlierCell {
  /** The owner's name, and their ids, logins and emails. */
  readonly name: string;
  readonly ids: readonly string[];
  readonly heading: string;
  readonly text: string;
  /** The next roster had the same column, and this cell was empty there. */
  readonly isCleared?: true;
  /** For a time: the course system's time that it overrides, or empty. */
  readonly systemTime?: string;
}

/** A person's id, login, email or name. A submission that belongs to nobody on the roster is named by its id. */
type MarkOwner = { readonly person: string } | { readonly submission: string };

/** A mark from `--mark`. It replaces the tests' points, the late penalty and any hold. */
export interface ManualMark {
  readonly owner: MarkOwner;
  /** The owner's name in messages. */
  readonly name: string;
  /** It keeps its share of `maximum` if the gradebook's maximum changes. */
  readonly mark: number;
  /** The gradebook's maximum when the mark was set. Null if there was no gradebook, so that the mark is in points. */
  readonly maximum: number | null;
  readonly reason: string;
  /** The tasks that made up the total when the mark was set. Absent until a run has recorded or inferred them. */
  readonly taskPoints?: TaskPoints;
  /** `taskPoints` come from the results that were stored with the mark, which may be newer than the mark. */
  readonly isTotalInferred?: true;
}

/** What tasks are worth, by id. */
export type TaskPoints = Readonly<Record<string, number>>;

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

/** Migrates and validates class.json. Returns null if the folder has none. Throws if the file is unreadable or invalid. */
export async function readSettings(out: string): Promise<ClassSettings | null> {
  const text = await readFile(join(out, FILE), 'utf8').catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  });
  if (text === null) return null;
  const stored = tryParseJson(text);
  if (v.is(settingsFile, stored)) {
    const {
      format: _format,
      version: _version,
      omittedTests,
      ...settings
    } = stored as typeof stored & Omit<ClassSettings, 'entrantPrints'>;
    return {
      entrantPrints: settings.submissions.map(() => UNKNOWN_PRINT),
      ...settings,
      ...(omittedTests && { omittedTests: omittedTests.map(withCurrentName) }),
    };
  }
  throw new Error(
    `${join(out, FILE)} can't be read: it isn't a class settings file, or it is from another version of the workbook. Grade into a new folder.`,
  );
}

function withCurrentName({ task, test }: OmittedTest): OmittedTest {
  return { task, test: getOwn(getOwn(REWORDED_TESTS, task) ?? {}, test) ?? test };
}

/** Writes the fields in a fixed order, so that equal settings give equal bytes. Makes git ignore the folder. */
export async function writeSettings(out: string, settings: ClassSettings): Promise<void> {
  const ordered = {
    format: FORMAT,
    version: (settings.weights ?? settings.omittedTests) ? VERSIONS.withScheme : VERSIONS.plain,
    firstSeed: settings.firstSeed,
    seeds: settings.seeds,
    tasks: settings.tasks,
    hasAllTasks: settings.hasAllTasks,
    weights: settings.weights,
    omittedTests: settings.omittedTests,
    shard: settings.shard,
    submissions: settings.submissions,
    refused: settings.refused,
    deadline: settings.deadline,
    roster: settings.roster,
    rosterFile: settings.rosterFile,
    takesBest: settings.takesBest,
    choices: settings.choices,
    manualMarks: settings.manualMarks,
    members: settings.members,
    warnings: settings.warnings,
    entrantPrints: settings.entrantPrints,
  };
  await putFile(join(out, FILE), `${JSON.stringify(ordered, null, 2)}\n`);
  await putFile(join(out, '.gitignore'), '# Marks and rosters are personal data.\n*\n');
}

/** The command-line options that select the same seeds. */
export function formatSeedOptions({ firstSeed, seeds }: Pick<ClassSettings, 'firstSeed' | 'seeds'>): string {
  return `--seed ${firstSeed}${seeds === null ? '' : ` --seeds ${seeds}`}`;
}
