import { nullIfInvalid } from '../../../base/usage-error.ts';
import type { RosterCell } from '../marking/holds.ts';
import { indexPeople, type PeopleIndex } from '../roster/people-index.ts';
import { identifiers, isExtensionColumn, isInstructorTimeColumn, readPeople, type Person } from '../roster/people.ts';
import { nameKey, type RosterTable } from '../roster/roster-table.ts';
import type { EarlierCell, Roster } from '../storage/settings.ts';
import { parseExtension, type Deadline } from './deadline.ts';
import { readingsOf, withDateReadings } from './roster-dates.ts';

/*
 * A new export lacks the columns that the instructor added to the last one, so their extensions and times carry over.
 * An emptied extension may be either a withdrawal or an omission, so it carries over as a doubt.
 */

/** Returns the extensions and entered times of `earlier` that `table` neither repeats, replaces nor withdraws. */
export function carryCells(
  earlier: Roster,
  deadline: Deadline | undefined,
  table: RosterTable,
): readonly EarlierCell[] {
  const index = indexPeople(readPeople(table).people);
  const listed = listCells(earlier.table, deadline, table.header.map(nameKey));
  return [...(earlier.earlierCells ?? []), ...listed].filter((cell) => {
    const owners = findOwners(index, cell);
    return owners.length === 0 || !(isInstructorTimeColumn(cell) ? replacesTime : replacesExtension)(owners, cell);
  });
}

/** Returns the extensions that a class would lose without its roster. */
export function listExtensions({ table, earlierCells = [] }: Roster, deadline: Deadline): readonly EarlierCell[] {
  return [...earlierCells, ...listCells(table, deadline, [])].filter((cell) => !isInstructorTimeColumn(cell));
}

/** Lists the cells that may be missing from a roster with `nextHeadings`. */
function listCells(
  table: RosterTable,
  deadline: Deadline | undefined,
  nextHeadings: readonly string[],
): readonly EarlierCell[] {
  const { people } = readPeople(table);
  const hasColumn = ({ heading }: RosterCell): boolean => nextHeadings.includes(nameKey(heading));
  return (deadline ? withDateReadings(people, deadline) : people).flatMap((person) => {
    const carry = ({ heading, text }: RosterCell): EarlierCell => ({
      name: person.name,
      ids: identifiers(person),
      heading,
      text,
    });
    const extensions = person.extensions.flatMap((cell): readonly EarlierCell[] => {
      const effect = effectOf(cell, deadline);
      if (!hasColumn(cell)) return effect === 'none' ? [] : [carry(cell)];
      return effect === 'extends' ? [{ ...carry(cell), isCleared: true }] : [];
    });
    const times = person.submitted.filter((cell) => isInstructorTimeColumn(cell) && !hasColumn(cell));
    return [...extensions, ...times.map((cell) => ({ ...carry(cell), systemTime: person.systemTime }))];
  });
}

function replacesExtension(owners: readonly Person[], { heading, text }: EarlierCell): boolean {
  const replaces = (cell: RosterCell): boolean => nameKey(cell.heading) === nameKey(heading) || isExtensionColumn(cell);
  return (
    owners.some(({ extensions }) => extensions.some((cell) => cell.text === text)) ||
    owners.every(({ hasNoExtension, extensions }) => hasNoExtension || extensions.some(replaces))
  );
}

/** A new time from the course system shows a resubmission, to which the entered time doesn't apply. */
function replacesTime(owners: readonly Person[], { systemTime }: EarlierCell): boolean {
  return owners.length > 1 || owners.some((one) => one.hasEnteredTime || one.systemTime !== systemTime);
}

/** Adds the carried cells to their owners. An extension that fits several people is a doubt for each. */
export function withEarlierCells(people: readonly Person[], cells: readonly EarlierCell[] = []): readonly Person[] {
  if (cells.length === 0) return people;
  const index = indexPeople(people);
  const updated = new Map<Person, Person>();
  for (const earlier of cells) {
    const cell = { heading: earlier.heading, text: earlier.text };
    const owners = findOwners(index, earlier);
    const field = earlier.isCleared || owners.length > 1 ? 'droppedExtensions' : 'extensions';
    for (const owner of owners) {
      const person = updated.get(owner) ?? owner;
      const added = isInstructorTimeColumn(cell) ? { submitted: [cell] } : { [field]: [...person[field], cell] };
      updated.set(owner, { ...person, ...added });
    }
  }
  return people.map((person) => updated.get(person) ?? person);
}

/** Such as `the extension of Ada King`. */
export function describeEarlierCell(cell: EarlierCell): string {
  return `the ${isInstructorTimeColumn(cell) ? 'time' : 'extension'} of ${cell.name || cell.ids[0]}`;
}

/** The rosters may identify people by different columns. */
function findOwners(index: PeopleIndex, { name, ids }: EarlierCell): readonly Person[] {
  const byId = [...new Set(ids.flatMap(index.byId))];
  const byName = name === '' ? [] : index.byName(name);
  const byBoth = byId.filter((person) => byName.includes(person));
  return byBoth.length > 0 ? byBoth : [...new Set([...byId, ...byName])];
}

/** Moodle repeats the class's due date in every row, which has no effect. */
function effectOf(cell: RosterCell, deadline: Deadline | undefined): 'extends' | 'none' | 'unknown' {
  const due = deadline && nullIfInvalid(() => parseExtension(readingsOf(cell).at(-1) ?? '', deadline));
  if (!due) return 'unknown';
  return Date.parse(due) > Date.parse(deadline.due) ? 'extends' : 'none';
}
