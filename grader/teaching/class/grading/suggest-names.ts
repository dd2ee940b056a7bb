import { sortAndTruncate } from '../list-names.ts';
import { findMembersNamed, identifiersOf } from '../marking/manual-marks.ts';
import { nameKey } from '../roster/roster-table.ts';
import type { ClassSettings } from '../storage/settings.ts';

/** Returns what to append to the error about an unknown `--only`: the people and submissions whose names contain it. */
export function suggestNames(
  argument: string,
  { members = [], submissions = [] }: Partial<Pick<ClassSettings, 'members' | 'submissions'>>,
): string {
  if (findMembersNamed(members, argument).length > 0)
    return ' That student is on the roster, but no submission is matched to them.';
  const isSimilar = (name: string): boolean => nameKey(name).includes(nameKey(argument));
  const people = members.filter((member) => identifiersOf(member).some(isSimilar));
  const names = [
    ...people.flatMap((member) => member.name || identifiersOf(member).slice(0, 1)),
    ...submissions.filter((id) => isSimilar(id) && !people.some(({ submission }) => submission === id)),
  ];
  const suggestions = sortAndTruncate(names.map((name) => `"${name}"`)).join(' or ');
  return ` --only takes a full name, login, email or id.${suggestions && ` Did you mean ${suggestions}?`}`;
}
