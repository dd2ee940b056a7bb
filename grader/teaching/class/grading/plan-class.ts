import { UsageError } from '../../../base/usage-error.ts';
import { assignSubmissions, type Warning } from '../roster/assign.ts';
import { compareTimes, tryParseTime } from '../deadlines/dates.ts';
import { applyDeadline, type Deadline } from '../deadlines/deadline.ts';
import { withEarlierCells } from '../deadlines/earlier-cells.ts';
import type { Attempt } from '../uploads/attempt.ts';
import { mayContainWork, type Download, type Entrant, type RefusedEntry } from '../uploads/download.ts';
import { extendsName } from '../file-name-key.ts';
import { fingerprintEntrant } from '../storage/fingerprint.ts';
import { groupBy } from '../../../base/group-by.ts';
import { holds, type RosterCell } from '../marking/holds.ts';
import { indexPeople } from '../roster/people-index.ts';
import { describePerson, identifiers, isInstructorTimeColumn, readPeople, type Person } from '../roster/people.ts';
import { readExtensions, type PersonalDates } from '../deadlines/read-extensions.ts';
import { describeDateReadings, onlyReadingOf, readingsOf, withDateReadings } from '../deadlines/roster-dates.ts';
import { exportingSystem, findColumns } from '../roster/roster-table.ts';
import type { ClassSettings, Member, Roster } from '../storage/settings.ts';
import type { RosterMatchScorer } from '../roster/system-names.ts';

export interface ClassPlan extends Pick<
  ClassSettings,
  'submissions' | 'refused' | 'members' | 'warnings' | 'entrantPrints'
> {
  /** The students or teams that submitted work, each with the attempts that count. */
  readonly entrants: readonly Entrant[];
  /** Moodle may give each member a copy of the team's files. By submission, this lists all those of its team. */
  readonly teamSubmissions?: ReadonlyMap<string, readonly string[]>;
}

/** A download whose submissions have been matched to the roster, if there is one. */
interface MatchedClass extends Download, Pick<ClassPlan, 'members' | 'warnings' | 'teamSubmissions'> {
  /** The dates of each submission's authors, by its id. */
  readonly dates?: ReadonlyMap<string, readonly PersonalDates[]>;
}

/** Matches the downloaded submissions to the roster, and applies the deadline to decide which attempts count. */
export function planClass(
  download: Download,
  {
    tasks,
    roster,
    deadline,
    takesBest,
    choices = [],
  }: Pick<ClassSettings, 'tasks' | 'roster' | 'deadline' | 'takesBest' | 'choices'>,
): ClassPlan {
  const { dates, ...matched }: MatchedClass = roster ? matchRoster(download, roster, deadline) : download;
  const timed = matched.entrants.filter(({ attempts }) => attempts.some(({ time }) => time !== null));
  // One student can imitate a course system's name with a time, so half of the class must have one.
  const expectsTime =
    findColumns(roster?.table.header ?? [], 'submitted').length > 0 || 2 * timed.length >= matched.entrants.length;
  const entrants = matched.entrants.map((entrant) => {
    const own = dates?.get(entrant.id) ?? [];
    const chosen = choices.filter(({ submission }) => submission === entrant.id);
    const withChoices = { ...entrant, ...(takesBest && { takesBest }), ...(chosen.length > 0 && { choices: chosen }) };
    return applyDeadline(withRefusedNamesakes(withChoices, matched.refused), deadline, {
      extensions: own.flatMap(({ extensions }) => extensions),
      unclearExtensions: own.flatMap(({ unclearExtensions }) => unclearExtensions),
      earlyExtensions: own.flatMap(({ earlyExtensions }) => earlyExtensions),
      droppedExtensions: own.flatMap(({ droppedExtensions }) => droppedExtensions),
      unreadCells: own.flatMap(({ unreadCells }) => unreadCells),
      expectsTime,
    });
  });
  const warnings = [
    ...(matched.warnings ?? []),
    ...[...(deadline?.extensions ?? []), ...(deadline?.penalties ?? []), ...choices]
      .filter(({ submission }) => !entrants.some(({ id }) => id === submission))
      .map(({ submission }) => ({
        submission,
        text: 'It has an extension, penalty or chosen file of its own, but is no longer in the download. If it was renamed, set that again with --only.',
      })),
  ];
  return {
    ...matched,
    ...(warnings.length > 0 && { warnings }),
    entrants,
    submissions: entrants.map(({ id }) => id),
    // These fingerprints let a later run detect stored results that are out of date.
    entrantPrints: entrants.map((entrant) => fingerprintEntrant(entrant, tasks)),
  };
}

/** Returns the function with which `readDownload` finds the end of a name in Canvas's file names. */
export function createRosterMatchScorer(roster: Roster | undefined): RosterMatchScorer | undefined {
  if (!roster) return undefined;
  const index = indexPeople(readPeople(roster.table).people);
  return (name, id) => {
    const owners = index.bySystemId(id);
    const isNamed = [...index.byName(name), ...index.byGroup(name)].some((person) => owners.includes(person));
    return isNamed ? 2 : Number(owners.length > 0);
  };
}

/** Holds the mark of `ada` if `ada.rar` or `ada_v2.ts` was not read. */
function withRefusedNamesakes(entrant: Entrant, refused: readonly RefusedEntry[]): Entrant {
  const doubts = refused
    .filter(({ name }) => mayContainWork(name) && extendsName(name, entrant.id))
    .map(({ name, why }) => holds.refusedEntry(name, why));
  return doubts.length > 0 ? { ...entrant, holds: doubts } : entrant;
}

function matchRoster(
  download: Download,
  { table, teams, earlierCells }: Roster,
  deadline: Deadline | undefined,
): MatchedClass {
  if (teams && findColumns(table.header, 'group').length !== 1)
    throw new UsageError('--teams needs a roster with exactly one column called Group, Team or Pair.');
  const { people: listed, warnings: rowWarnings } = readPeople(table);
  const extended = withEarlierCells(listed, earlierCells);
  const people = deadline ? withDateReadings(extended, deadline) : extended;
  const assignment = assignSubmissions(download, people, { system: exportingSystem(table), teams });
  const { datesOf, warnings: dateWarnings } = readExtensions(people, deadline);
  const warnings: Warning[] = [
    ...[...rowWarnings, ...describeDateReadings(people), ...dateWarnings].map((text) => ({ text })),
    ...assignment.warnings,
  ];
  const bySubmission = groupBy(assignment.outcomes, ({ submission }) => [submission ?? '']);
  const authorsOf = (id: string): readonly Person[] => bySubmission.get(id)?.map(({ person }) => person) ?? [];
  const members = assignment.outcomes.map(({ person, ...outcome }): Member => ({
    name: person.name,
    group: groupOf(person),
    id: person.systemIds[0] ?? person.ids[0] ?? '',
    login: person.logins[0] ?? '',
    email: identifiers(person).find((id) => /.@/.test(id)) ?? '',
    rows: person.rows,
    ...outcome,
  }));
  const submissionOf = new Map(assignment.outcomes.map(({ person, submission }) => [person, submission]));
  const submissionsOf = (team: readonly Person[]): readonly string[] =>
    team.flatMap((one) => submissionOf.get(one) ?? []);
  return {
    teamSubmissions: new Map(
      [...assignment.teammates].map(([id, team]) => [id, [...new Set([id, ...submissionsOf(team)])]]),
    ),
    entrants: download.entrants.map((entrant) => withAuthors(entrant, authorsOf(entrant.id), deadline?.zone)),
    dates: new Map(
      download.entrants.map(({ id }) => [id, [...authorsOf(id), ...(assignment.teammates.get(id) ?? [])].map(datesOf)]),
    ),
    members,
    refused: assignment.refused,
    warnings,
  };
}

/** Adds the roster's names, and its submission time where the download has none. */
function withAuthors(entrant: Entrant, authors: readonly Person[], zone: string | undefined): Entrant {
  const [first] = authors;
  if (!first) return entrant;
  const cell = latestTime(
    authors.flatMap(({ submitted }) => submitted),
    zone,
  );
  const inRoster = cell ? (onlyReadingOf(cell) ?? cell.text) : null;
  const hasLateAttempt = entrant.attempts.some(({ isLate }) => isLate);
  const attempts = entrant.attempts.map((attempt): Attempt => {
    // The roster has only the time of the last attempt.
    if (hasLateAttempt && !attempt.isLate) return attempt;
    const time = chooseTime(attempt.time, inRoster, zone);
    const isTimeEntered = cell !== undefined && time !== attempt.time && isInstructorTimeColumn(cell);
    return {
      ...attempt,
      time,
      ...(isTimeEntered && { isTimeEntered }),
      ...(cell?.readings && time === cell.text && { unclearTime: cell }),
    };
  });
  const isTimeFromRoster = attempts.some((attempt, i) => attempt.time !== entrant.attempts[i]?.time);
  return {
    ...entrant,
    name: authors.map((person) => person.name || describePerson(person)).join(' & '),
    ...(groupOf(first) !== '' && { group: groupOf(first) }),
    attempts,
    ...(isTimeFromRoster && { isTimeFromRoster }),
    notes: authors.some(({ isDraft }) => isDraft) ? ['The course system lists it as a draft.'] : [],
  };
}

/** The roster's time also replaces one that can't be read. */
function chooseTime(inDownload: string | null, inRoster: string | null, zone: string | undefined): string | null {
  return inDownload !== null && (inRoster === null || tryParseTime(inDownload, zone)) ? inDownload : inRoster;
}

/** Returns the latest of some times, or one that can't be read, since that may be the latest. */
function latestTime(cells: readonly RosterCell[], zone: string | undefined): RosterCell | undefined {
  if (cells.length < 2) return cells[0];
  const unreadable = cells.find((cell) => !tryParseTime(readingsOf(cell)[0] ?? '', zone));
  if (unreadable) return unreadable;
  const compare = (a = '', b = ''): number => compareTimes(a, b, zone);
  // The true time lies between this cell's first and last readings, whatever the other cells mean.
  return cells.reduce((a, b) => (compare(readingsOf(b).at(-1), readingsOf(a).at(-1)) > 0 ? b : a));
}

function groupOf({ groups, section }: Person): string {
  return groups[0] ?? section;
}
