import { UsageError, withContext } from '../support/usage-error.ts';
import { assignSubmissions, type Warning } from './assign.ts';
import { parseTime, tryParseTime, type WrittenTime } from './dates.ts';
import { applyDeadline, parseExtension, type Deadline } from './deadline.ts';
import type { Download, Entrant } from './download.ts';
import { fingerprintEntrant } from './fingerprint.ts';
import { groupBy } from './group-by.ts';
import { describePerson, identifiers, readPeople, type Person } from './people.ts';
import { exportingSystem, findColumns, findUnreadExtensions, type RosterTable } from './roster-table.ts';
import type { ClassSettings, Member, Roster } from './settings.ts';

export interface ClassPlan extends Pick<
  ClassSettings,
  'submissions' | 'refused' | 'members' | 'warnings' | 'entrantPrints'
> {
  /** The students or teams that submitted work, each with the attempts that count. */
  readonly entrants: readonly Entrant[];
}

/** Matches the downloaded submissions to the roster, and applies the deadline to decide which attempts count. */
export function planClass(
  download: Download,
  { tasks, roster, deadline }: Pick<ClassSettings, 'tasks' | 'roster' | 'deadline'>,
): ClassPlan {
  const plan = roster
    ? planWithRoster(download, roster, deadline)
    : { ...download, entrants: download.entrants.map((entrant) => applyDeadline(entrant, deadline)) };
  return {
    ...plan,
    submissions: plan.entrants.map(({ id }) => id),
    // These fingerprints let a later run detect stored results that are out of date.
    entrantPrints: plan.entrants.map((entrant) => fingerprintEntrant(entrant, tasks)),
  };
}

function planWithRoster(
  download: Download,
  { table, teams }: Roster,
  deadline: Deadline | undefined,
): Omit<ClassPlan, 'submissions'> {
  if (teams && findColumns(table.header, 'group').length !== 1)
    throw new UsageError('--teams needs a roster with exactly one column called Group, Team or Pair.');
  const { people, warnings: rowWarnings } = readPeople(table);
  const assignment = assignSubmissions(download, people, { system: exportingSystem(table), teams });
  const warnings: Warning[] = [...rowWarnings.map((text) => ({ text })), ...assignment.warnings];
  const extensions = deadline ? readExtensions(table, people, deadline, warnings) : undefined;
  if (!deadline && people.some((person) => person.extensions.length > 0))
    warnings.push({ text: 'The roster has due dates or extensions, which have no effect without --due.' });
  // With a deadline, an unreadable time is an error, because ignoring it could let late work count as on time.
  const readTimes = (person: Person): readonly WrittenTime[] =>
    withContext(
      `${describeRow(table, person)}: write the submission time like 2026-12-20 18:00, or export the roster again.`,
      () => person.submitted.flatMap((text) => (deadline ? parseTime(text) : (tryParseTime(text) ?? []))),
    );

  const bySubmission = groupBy(assignment.outcomes, ({ submission }) => [submission ?? '']);
  const entrants = download.entrants.map((entrant) => {
    const authors = bySubmission.get(entrant.id)?.map(({ person }) => person) ?? [];
    return applyDeadline(
      withAuthors(entrant, authors, authors.flatMap(readTimes)),
      deadline,
      authors.flatMap((person) => extensions?.get(person) ?? []),
    );
  });
  if (deadline && findColumns(table.header, 'submitted').length > 0)
    for (const { id, attempts } of entrants)
      if (bySubmission.has(id) && attempts.some(({ at }) => !at))
        warnings.push({
          submission: id,
          text: 'The roster has no submission time for it, so it counts as punctual. Enter the time, or export the roster again.',
        });
  const members = assignment.outcomes.map(({ person, ...outcome }): Member => ({
    name: person.name,
    group: groupOf(person),
    id: person.systemIds[0] ?? person.ids[0] ?? '',
    login: person.logins[0] ?? '',
    email: identifiers(person).find((id) => /.@/.test(id)) ?? '',
    rows: person.rows,
    ...outcome,
  }));
  return { entrants, members, refused: assignment.refused, warnings };
}

/** Returns each person's own due times, and adds a warning for anything that is ignored. */
function readExtensions(
  table: RosterTable,
  people: readonly Person[],
  deadline: Deadline,
  warnings: Warning[],
): ReadonlyMap<Person, readonly string[]> {
  for (const heading of findUnreadExtensions(table))
    warnings.push({
      text: `The column "${heading}" was ignored. If it has extensions for this deadline, call it Extension.`,
    });
  const extensions = new Map<Person, readonly string[]>();
  for (const person of people) {
    const row = describeRow(table, person);
    const dues = withContext(
      `${row}: an extension is a date such as 2026-12-22 18:00, or a duration such as 2 days.`,
      () => person.extensions.map((text) => parseExtension(text, deadline)),
    );
    extensions.set(person, dues);
    if (dues.some((due) => Date.parse(due) < Date.parse(deadline.due)))
      warnings.push({ text: `${row}: a date before the class’s deadline is not an extension, and was ignored.` });
  }
  return extensions;
}

function describeRow({ firstRow }: RosterTable, person: Person): string {
  return `Roster row ${firstRow + (person.rows[0] ?? 0)}, ${describePerson(person)}`;
}

/** Adds the roster's names, and its submission time where the download has none. */
function withAuthors(entrant: Entrant, authors: readonly Person[], times: readonly WrittenTime[]): Entrant {
  const [first] = authors;
  if (!first) return entrant;
  const at = times.length > 0 ? times.reduce((a, b) => (b.local > a.local ? b : a)) : null;
  return {
    ...entrant,
    name: authors.map((person) => person.name || describePerson(person)).join(' & '),
    ...(groupOf(first) !== '' && { group: groupOf(first) }),
    attempts: entrant.attempts.map((attempt) => ({ ...attempt, at: attempt.at ?? at })),
    notes: authors.some(({ isDraft }) => isDraft) ? ['The course system lists it as a draft.'] : [],
  };
}

function groupOf({ groups, section }: Person): string {
  return groups[0] ?? section;
}
