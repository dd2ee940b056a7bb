import { groupBy } from '../../../base/group-by.ts';
import { identifiers, idKey, type Person } from './people.ts';
import { nameKey } from './roster-table.ts';
import type { CourseSystem } from './system-names.ts';

type Lookup = (text: string) => readonly Person[];

/** No name has more words. Rotating all those of a long text would take quadratic time. */
const NAME_WORDS_MAX = 20;

/** Constant-time lookups in a roster. Each returns everyone who fits. */
export interface PeopleIndex {
  /** By the id that a course system such as Canvas puts into file names. */
  readonly bySystemId: Lookup;
  /** By any id, login or email. */
  readonly byId: Lookup;
  /** By an id without its punctuation, or an email without its domain. */
  readonly byLooseId: Lookup;
  readonly byExactName: Lookup;
  /** With the given name or the family name first. */
  readonly byName: Lookup;
  /** By one word of the name. */
  readonly byNamePart: Lookup;
  /** The members of the group with this name, or of all groups that it fits loosely. */
  readonly byGroup: Lookup;
  /** The members of each group that a name fits. For Moodle, even `solo` can name a group. */
  readonly groupsNamed: (text: string, system?: CourseSystem | null) => readonly (readonly Person[])[];
  readonly hasGroups: boolean;
}

export function indexPeople(people: readonly Person[]): PeopleIndex {
  const index = (key: (text: string) => string, texts: (person: Person) => readonly string[]): Lookup => {
    const groups = groupBy(people, (person) => texts(person).map(key));
    return (text) => groups.get(key(text)) ?? [];
  };
  const inRoster = indexGroups(people, ({ groups }) => groups);
  const inMoodle = indexGroups(people, ({ groupCells }) => groupCells);
  return {
    bySystemId: index(idKey, ({ systemIds }) => systemIds),
    byId: index(idKey, identifiers),
    byLooseId: index(nameKey, (person) => identifiers(person).flatMap((id) => [id, id.replace(/@.*/, '')])),
    byExactName: index(nameKey, ({ name }) => [name]),
    byName: index(nameKey, ({ name }) => [name, spellOutUmlauts(name)].flatMap(rotations)),
    byNamePart: index(nameKey, ({ name }) => name.split(' ')),
    byGroup: (text) => inRoster(text).flat(),
    groupsNamed: (text, system) => (system === 'moodle' ? inMoodle : inRoster)(text),
    hasGroups: people.some(({ groupCells }) => groupCells.length > 0),
  };
}

/** An exact name wins. Otherwise only letters and digits count, since Canvas and GitHub drop other characters. */
function indexGroups(
  people: readonly Person[],
  cellsOf: (person: Person) => readonly string[],
): (text: string) => readonly (readonly Person[])[] {
  // Moodle lists all of a person's groups in one cell.
  const exact = groupBy(people, (person) =>
    cellsOf(person)
      .flatMap((cell) => [cell, ...cell.split(',')])
      .flatMap(groupNames)
      .map(groupKey),
  );
  const loose = groupBy(exact.keys(), (key) => [nameKey(key)]);
  return (text) => {
    const key = groupKey(text);
    const fitting = exact.has(key) ? [key] : (loose.get(nameKey(key)) ?? []).filter((one) => isSubsequence(key, one));
    return fitting.map((one) => exact.get(one) ?? []);
  };
}

/** Ignores case, accents and separators, except between digits. Moodle turns `&` into `amp;` in a folder's name. */
function groupKey(name: string): string {
  return name
    .replaceAll(/&?amp;/g, '&')
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[\s_.-]+/g, '-')
    .replaceAll(/(?<!\d)-|-(?!\d)/g, '');
}

/** Whether dropping characters from `whole` can give `part`. `team1-11` gives `team111`, but not `team11-1`. */
function isSubsequence(part: string, whole: string): boolean {
  const wanted = Array.from(part);
  let found = 0;
  for (const character of whole) if (character === wanted[found]) found++;
  return found === wanted.length;
}

function rotations(name: string): readonly string[] {
  const words = name.split(' ');
  return words.slice(0, NAME_WORDS_MAX).map((_, i) => [...words.slice(i), ...words.slice(0, i)].join());
}

function spellOutUmlauts(name: string): string {
  return name
    .normalize('NFD')
    .replaceAll(/(?<=[aou])\u0308/gi, 'e')
    .replaceAll('ß', 'ss');
}

function groupNames(cell: string): readonly string[] {
  return /^\d+$/.test(cell) ? ['', 'team', 'group', 'pair'].map((word) => word + cell) : [cell];
}
