import type { Deadline } from './deadline.ts';
import { indexPeople } from '../roster/people-index.ts';
import { describePerson, identifiers, readPeople, type Person } from '../roster/people.ts';
import { readExtensions } from './read-extensions.ts';
import { withDateReadings } from './roster-dates.ts';
import type { ClassSettings, Roster } from '../storage/settings.ts';

interface ExtensionStatus {
  readonly person: Person;
  readonly isExtended: boolean;
  /** The person has an extension that is unclear or can't be read. */
  readonly isDoubtful: boolean;
}

/** Returns a Check line if the earlier roster gave extensions to students who now have none. */
export function describeLostExtensions(
  earlier: Roster | undefined,
  { roster, deadline, members = [] }: ClassSettings,
): readonly string[] {
  if (!earlier || !deadline) return [];
  const current = roster ? readStatuses(roster, deadline) : [];
  // A cell that is not understood is still there, and has a warning of its own.
  const kept = indexPeople(
    current.flatMap(({ person, isExtended, isDoubtful }) => (isExtended || isDoubtful ? person : [])),
  );
  const granted = members.filter((member) => deadline.extensions.some((one) => one.submission === member.submission));
  const grantedKeys = new Set(granted.flatMap(({ name, id, login, email }) => [name, id, login, email]));
  const isKept = (person: Person): boolean =>
    [describePerson(person), ...identifiers(person)].some(
      (key) => grantedKeys.has(key) || kept.byId(key).length > 0 || kept.byName(key).length > 0,
    ) || kept.byName(person.name).some((namesake) => identifiers(namesake).length === 0);
  const lost = readStatuses(earlier, deadline)
    .filter(({ person, isExtended }) => isExtended && !isKept(person))
    .map(({ person }) => `${describePerson(person)} had "${person.extensions.map(({ text }) => text).join('", "')}"`);
  if (lost.length === 0) return [];
  return [
    `Check: Extensions of the earlier roster are gone: ${lost.join('; ')}. To restore one, enter it in the roster's column Extension and pass --people again, or grant it with --only <student> --due <date>, which a new roster doesn't remove.`,
  ];
}

function readStatuses({ table }: Roster, deadline: Deadline): readonly ExtensionStatus[] {
  const people = withDateReadings(readPeople(table).people, deadline);
  const { datesOf } = readExtensions(people, deadline);
  return people.map((person) => {
    const { extensions, unclearExtensions, unreadCells } = datesOf(person);
    return {
      person,
      isExtended: extensions.some((due) => Date.parse(due) > Date.parse(deadline.due)),
      isDoubtful: unclearExtensions.length > 0 || person.extensions.some((cell) => unreadCells.includes(cell)),
    };
  });
}
