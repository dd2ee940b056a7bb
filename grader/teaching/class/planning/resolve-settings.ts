import { createReadStream, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { parseTime, tryParseTime } from '../deadlines/dates.ts';
import type { Deadline } from '../deadlines/deadline.ts';
import { carryCells } from '../deadlines/earlier-cells.ts';
import { toIso, toUniqueInstant } from '../deadlines/instants.ts';
import { machineZone, parseZone } from '../deadlines/zones.ts';
import { findMarkColumn } from '../roster/gradebook-column.ts';
import { exportingSystem, parseRosterTable, ROSTER_BYTES_MAX, type RosterTable } from '../roster/roster-table.ts';
import { formatSeedOptions, type ClassSettings, type Roster } from '../storage/settings.ts';
import { parseShard, type Shard } from '../../../base/shard.ts';
import { allAttemptsOf } from '../uploads/attempt.ts';
import type { Entrant } from '../uploads/download.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError, withContext } from '../../../base/usage-error.ts';
import { suiteOptions } from '../../../grading/pipeline/suite-options.ts';
import { NONE, type ClassArguments } from './class-arguments.ts';

/* Combines the options of `grade class` with the stored settings. An option that is left out keeps its stored value. */

type DeadlineArguments = Pick<ClassArguments, 'due' | 'zone' | 'latePenalty' | 'grace' | 'allLate'>;

export function resolveDeadline(args: DeadlineArguments, stored: Deadline | undefined): Deadline | undefined {
  const { due, latePenalty, grace } = args;
  const storedZone = stored?.isZoneExplicit ? stored.zone : undefined;
  const zone = args.zone === undefined ? storedZone : parseZone(args.zone);
  const time = due === undefined ? stored : parseDue(due, zone ?? stored?.zone);
  if (!time) {
    if (due === NONE) return undefined;
    if ((grace ?? NONE) !== NONE) throw new UsageError('--grace needs a deadline. Add --due.');
    if (args.allLate) throw new UsageError('--all-late needs a deadline. Add --due.');
    if (args.zone === undefined && (latePenalty ?? NONE) === NONE) return undefined;
    throw new UsageError('--zone and --late-penalty need a deadline. Add --due.');
  }
  const graceMinutes = grace === undefined ? (stored?.graceMinutes ?? 0) : parseGraceMinutes(grace);
  return {
    due: time.due,
    zone: zone ?? time.zone,
    isZoneExplicit: zone !== undefined,
    latePenalty: latePenalty === undefined ? (stored?.latePenalty ?? null) : parsePenalty(latePenalty),
    ...(graceMinutes > 0 && { graceMinutes }),
    ...((args.allLate ?? stored?.isAllLate) && { isAllLate: true }),
    extensions: stored?.extensions ?? [],
    ...(stored?.penalties && { penalties: stored.penalties }),
  };
}

/** With `--only`, `--due` and `--late-penalty` apply to one submission, or to those of one team. The class keeps its own. */
export function resolveIndividualDeadline(
  { due, latePenalty, ...args }: DeadlineArguments,
  stored: Deadline,
  submissions: readonly string[],
  isTeam = false,
): Deadline {
  if (isTeam)
    return submissions.reduce(
      (deadline, id) => resolveIndividualDeadline({ ...args, due, latePenalty }, deadline, [id]),
      stored,
    );
  let deadline = resolveDeadline(args, stored) ?? stored;
  if (deadline.graceMinutes !== stored.graceMinutes)
    throw new UsageError(
      '--grace applies to the whole class. Leave out --only to change it, or grant an extension with --only and --due.',
    );
  if (deadline.isAllLate !== stored.isAllLate)
    throw new UsageError(
      '--all-late applies to the whole class. Leave out --only, or enter one student\'s time in a roster column "Submission Time".',
    );
  if (due !== undefined) deadline = grantExtension(deadline, due, submissions);
  return latePenalty === undefined ? deadline : setIndividualPenalty(deadline, parsePenalty(latePenalty), submissions);
}

/** Repeating the class's penalty changes nothing, so that an appeal can repeat the class's options. */
function setIndividualPenalty(
  deadline: Deadline,
  latePenalty: number | null,
  submissions: readonly string[],
): Deadline {
  if (latePenalty !== null && latePenalty === deadline.latePenalty) return deadline;
  const { penalties: earlier = [], ...rest } = deadline;
  const penalties = earlier.filter(({ submission }) => !submissions.includes(submission));
  if (latePenalty !== null) penalties.push({ submission: requireOne(submissions, 'penalty'), latePenalty });
  return { ...rest, ...(penalties.length > 0 && { penalties }) };
}

function requireOne(submissions: readonly string[], what: string): string {
  const [only, another] = submissions;
  if (only !== undefined && another === undefined) return only;
  throw new UsageError(
    `--only matches several submissions: ${submissions.join(', ')}. Name the one that gets the ${what}.`,
  );
}

function grantExtension(deadline: Deadline, argument: string, submissions: readonly string[]): Deadline {
  const others = deadline.extensions.filter(({ submission }) => !submissions.includes(submission));
  const due = parseDue(argument, deadline.zone)?.due;
  if (due === undefined) return { ...deadline, extensions: others };
  if (Date.parse(due) === Date.parse(deadline.due)) return deadline;
  if (Date.parse(due) < Date.parse(deadline.due))
    throw new UsageError(
      `With --only, --due grants an extension, but ${due} is before the class's deadline, ${deadline.due}. Leave out --only to change that.`,
    );
  return { ...deadline, extensions: [...others, { submission: requireOne(submissions, 'extension'), due }] };
}

function parseDue(argument: string, defaultZone = machineZone()): Pick<Deadline, 'due' | 'zone'> | undefined {
  if (argument === NONE) return undefined;
  return withContext('--due needs a date, such as --due 2026-12-20 or --due "2026-12-20 18:00 Europe/Berlin".', () => {
    const time = parseTime(argument);
    return { due: toIso(toUniqueInstant(time, defaultZone)), zone: time.zone ?? defaultZone };
  });
}

/**
 * Containers and servers run in UTC wherever the class is. Throws a UsageError if a new deadline would get that zone,
 * and be compared with a time that has its own.
 */
export function requireKnownZone(
  { due, zone }: DeadlineArguments,
  stored: Deadline | undefined,
  entrants: readonly Entrant[],
): void {
  if (stored || zone !== undefined || due === undefined || due === NONE || parseTime(due).zone !== null) return;
  if (!/^(?:Etc\/)?(?:UTC|GMT)$/.test(machineZone())) return;
  if (entrants.flatMap(allAttemptsOf).some(({ time }) => tryParseTime(time ?? '', 'UTC')?.zone))
    throw new UsageError(
      escapeText(
        `--due has no time zone, and this machine's is UTC. Name your class's zone, as in --due "${due} Europe/Berlin" or --due "${due} UTC".`,
      ),
    );
}

function parsePenalty(argument: string): number | null {
  if (argument === NONE) return null;
  const percent = Number(/^(\d+(?:\.\d+)?) ?%?$/.exec(argument)?.[1]);
  // A value between 0 and 1 needs a percent sign, since 0.1 could mean 10%.
  if (percent === 0 || (percent <= 100 && (percent >= 1 || argument.endsWith('%')))) return percent;
  throw new UsageError(`--late-penalty needs a percentage per day from 0% to 100%, such as 10%, not \`${argument}\`.`);
}

function parseGraceMinutes(argument: string): number {
  if (argument === NONE || argument === '0') return 0;
  const [match, hours = 0, minutes = 0] =
    /^(?=\d)(?:(\d{1,3}(?:\.\d\d?)?) ?(?:h|hrs?|hours?) ?)?(?:(\d{1,5}) ?(?:m|mins?|minutes?))?$/i.exec(argument) ?? [];
  const total = Math.round(3600 * Number(hours)) / 60 + Number(minutes);
  if (match !== undefined && Number.isInteger(total)) return total;
  throw new UsageError(`--grace needs whole minutes or hours with their unit, such as 15m or 2h, not \`${argument}\`.`);
}

export async function resolveRoster(
  cwd: string,
  { people, teams, column }: ClassArguments,
  settings: Pick<ClassSettings, 'roster' | 'deadline'> | null,
): Promise<Roster | undefined> {
  const stored = settings?.roster;
  const table = people === undefined ? stored?.table : await readRosterFile(cwd, people);
  if (!table) {
    if (!teams && column === undefined) return undefined;
    throw new UsageError('--teams and --column need a roster. Add --people.');
  }
  const storedColumn = exportingSystem(table) === 'canvas' ? stored?.column : null;
  const earlierCells = stored ? carryCells(stored, settings.deadline, table) : [];
  const roster = {
    table,
    teams: teams ?? stored?.teams ?? false,
    column: column ?? storedColumn ?? null,
    ...(earlierCells.length > 0 && { earlierCells }),
  };
  // Reject a wrong --column before grading.
  findMarkColumn(roster);
  return roster;
}

/** Throws a UsageError if the stored roster's file has been edited or replaced, so that either may be meant. */
export async function requireRosterUnchanged(cwd: string, { roster, rosterFile }: ClassSettings): Promise<void> {
  if (!roster || rosterFile === undefined || !existsSync(resolve(cwd, rosterFile))) return;
  if (isDeepStrictEqual(await readRosterFile(cwd, rosterFile), roster.table)) return;
  throw new UsageError(
    escapeText(
      `${rosterFile} differs from the roster of the last run. Nothing was changed. To use it, add --people "${rosterFile}". If it belongs to another assignment, rename it.`,
    ),
  );
}

async function readRosterFile(cwd: string, argument: string): Promise<RosterTable | undefined> {
  if (argument === NONE) return undefined;
  // Read at most one byte beyond the limit.
  const bytes = await buffer(createReadStream(resolve(cwd, argument), { end: ROSTER_BYTES_MAX })).catch(() => null);
  if (!bytes) throw new UsageError(`${argument} can't be read. Pass the class roster as a CSV file.`);
  return withContext(`${argument} is not a valid roster.`, () => parseRosterTable(bytes));
}

/** A class keeps its seeds, so that submissions graded later get the same tests. */
export function resolveSeeds(
  { seed: firstSeed, seeds: runs, shard }: ClassArguments,
  earlier: ClassSettings | null,
): Pick<ClassSettings, 'firstSeed' | 'seeds'> {
  // Each shard would otherwise draw a different random seed.
  if (!earlier && shard !== undefined && firstSeed === undefined)
    throw new UsageError(
      'The parts of a class need the same seed: give each --shard the same --seed, such as --seed 7341.',
    );
  if (!earlier) return suiteOptions({ seeds: runs, seed: firstSeed, fresh: firstSeed === undefined });
  const requested = suiteOptions({ seeds: runs, seed: firstSeed });
  const agrees =
    (firstSeed === undefined || requested.firstSeed === earlier.firstSeed) &&
    (runs === undefined || requested.seeds === earlier.seeds);
  if (agrees) return { firstSeed: earlier.firstSeed, seeds: earlier.seeds };
  throw new UsageError(
    `This class was graded with ${formatSeedOptions(earlier)}. To use other seeds, choose a new folder with --out.`,
  );
}

export function resolveShard({ shard: argument }: ClassArguments, earlier: ClassSettings | null): Shard | null {
  const shard = parseShard(argument);
  if (!earlier || JSON.stringify(shard) === JSON.stringify(earlier.shard)) return shard;
  const storedScope = earlier.shard ? `part ${earlier.shard.index}/${earlier.shard.of}` : 'the whole class';
  throw new UsageError(`--out contains the results of ${storedScope}. Use a separate folder for each shard.`);
}
