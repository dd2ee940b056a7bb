import { nullIfInvalid } from '../../support/usage-error.ts';
import type { RosterCell } from '../marking/holds.ts';
import { indexPeople, type PeopleIndex } from '../roster/people-index.ts';
import { identifiers, isExtensionColumn, readPeople, type Person } from '../roster/people.ts';
import { nameKey, type RosterTable } from '../roster/roster-table.ts';
import type { EarlierExtension, Roster } from '../storage/settings.ts';
import { parseExtension, type Deadline } from './deadline.ts';
import { readingsOf, withDateReadings } from './roster-dates.ts';

/*
 * A new export lacks the columns that the instructor added to the last one, so their extensions carry over. An emptied
 * cell may be either a withdrawal or an omission, so it carries over as a doubt.
 */

/** Returns the extensions of `earlier` that `table` neither repeats, replaces nor withdraws. */
export function carryExtensions(
  earlier: Roster,
  deadline: Deadline | undefined,
  table: RosterTable,
): readonly EarlierExtension[] {
  const index = indexPeople(readPeople(table).people);
  const headings = table.header.map(nameKey);
  const listed = readDatedPeople(earlier.table, deadline).flatMap((person) =>
    person.extensions.flatMap((cell): readonly EarlierExtension[] => {
      const { heading, text } = cell;
      const carried = { name: person.name, ids: identifiers(person), heading, text };
      const effect = effectOf(cell, deadline);
      if (!headings.includes(nameKey(heading))) return effect === 'none' ? [] : [carried];
      return effect === 'extends' ? [{ ...carried, isCleared: true }] : [];
    }),
  );
  const isReplaced = (extension: EarlierExtension): boolean => {
    const owners = findOwners(index, extension);
    const repeats = ({ text }: RosterCell): boolean => text === extension.text;
    const replaces = (cell: RosterCell): boolean =>
      nameKey(cell.heading) === nameKey(extension.heading) || isExtensionColumn(cell);
    if (owners.length === 0) return false;
    return (
      owners.some(({ extensions }) => extensions.some(repeats)) ||
      owners.every(({ hasNoExtension, extensions }) => hasNoExtension || extensions.some(replaces))
    );
  };
  return [...(earlier.earlierExtensions ?? []), ...listed].filter((extension) => !isReplaced(extension));
}

/** Adds the carried extensions to their owners. One that fits several people is a doubt for each. */
export function withEarlierExtensions(
  people: readonly Person[],
  extensions: readonly EarlierExtension[] = [],
): readonly Person[] {
  if (extensions.length === 0) return people;
  const index = indexPeople(people);
  const updated = new Map<Person, Person>();
  for (const extension of extensions) {
    const { heading, text, isCleared } = extension;
    const owners = findOwners(index, extension);
    const field = isCleared || owners.length > 1 ? 'droppedExtensions' : 'extensions';
    for (const owner of owners) {
      const person = updated.get(owner) ?? owner;
      updated.set(owner, { ...person, [field]: [...person[field], { heading, text }] });
    }
  }
  return people.map((person) => updated.get(person) ?? person);
}

/** The rosters may identify people by different columns. */
function findOwners(index: PeopleIndex, { name, ids }: EarlierExtension): readonly Person[] {
  const byId = [...new Set(ids.flatMap(index.byId))];
  const byName = name === '' ? [] : index.byName(name);
  const byBoth = byId.filter((person) => byName.includes(person));
  return byBoth.length > 0 ? byBoth : [...new Set([...byId, ...byName])];
}

function readDatedPeople(table: RosterTable, deadline: Deadline | undefined): readonly Person[] {
  const { people } = readPeople(table);
  return deadline ? withDateReadings(people, deadline) : people;
}

/** Moodle repeats the class's due date in every row, which has no effect. */
function effectOf(cell: RosterCell, deadline: Deadline | undefined): 'extends' | 'none' | 'unknown' {
  const due = deadline && nullIfInvalid(() => parseExtension(readingsOf(cell).at(-1) ?? '', deadline));
  if (!due) return 'unknown';
  return Date.parse(due) > Date.parse(deadline.due) ? 'extends' : 'none';
}
