import type { Deadline } from './deadline.ts';
import { describePerson, identifiers, readPeople, type Person } from '../roster/people.ts';
import { readExtensions } from './read-extensions.ts';
import { withDateReadings } from './roster-dates.ts';
import type { ClassSettings, Roster } from '../storage/settings.ts';

/** Returns a Check line if the earlier roster gave extensions to students who now have none. */
export function describeLostExtensions(
  earlier: Roster | undefined,
  { roster, deadline, members = [] }: ClassSettings,
): readonly string[] {
  if (!earlier || !deadline) return [];
  const kept = roster ? findExtended(roster, deadline) : [];
  const granted = members.filter((member) => deadline.extensions.some((one) => one.submission === member.submission));
  const keptKeys = new Set([
    ...kept.flatMap((person) => [person.name, ...identifiers(person)]),
    ...granted.flatMap(({ name, id, login, email }) => [name, id, login, email]),
  ]);
  const lost = findExtended(earlier, deadline)
    .filter((person) => ![describePerson(person), ...identifiers(person)].some((key) => keptKeys.has(key)))
    .map((person) => `${describePerson(person)} had "${person.extensions.map(({ text }) => text).join('", "')}"`);
  if (lost.length === 0) return [];
  return [
    `Check: Extensions of the earlier roster are gone: ${lost.join('; ')}. To restore one, enter it in the roster’s column Extension and pass --people again, or grant it with --only <student> --due <date>, which a new roster doesn’t remove.`,
  ];
}

function findExtended({ table }: Roster, deadline: Deadline): readonly Person[] {
  const people = withDateReadings(readPeople(table).people, deadline);
  const { datesOf } = readExtensions(people, deadline);
  return people.filter((one) => datesOf(one).extensions.some((due) => Date.parse(due) > Date.parse(deadline.due)));
}
