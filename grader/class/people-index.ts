import { groupBy } from './group-by.ts';
import { identifiers, idKey, type Person } from './people.ts';
import { nameKey } from './roster-table.ts';

type Lookup = (text: string) => readonly Person[];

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
  readonly byGroup: Lookup;
}

export function indexPeople(people: readonly Person[]): PeopleIndex {
  const index = (key: (text: string) => string, texts: (person: Person) => readonly string[]): Lookup => {
    const groups = groupBy(people, (person) => texts(person).map(key));
    return (text) => groups.get(key(text)) ?? [];
  };
  return {
    bySystemId: index(idKey, ({ systemIds }) => systemIds),
    byId: index(idKey, identifiers),
    byLooseId: index(nameKey, (person) => identifiers(person).flatMap((id) => [id, id.replace(/@.*/, '')])),
    byExactName: index(nameKey, ({ name }) => [name]),
    byName: index(nameKey, ({ name }) => [name, spellOutUmlauts(name)].flatMap(rotations)),
    byNamePart: index(nameKey, ({ name }) => name.split(' ')),
    // Moodle lists all of a person's groups in one cell.
    byGroup: index(nameKey, ({ groups }) => groups.flatMap((cell) => [cell, ...cell.split(',')]).flatMap(groupNames)),
  };
}

function rotations(name: string): readonly string[] {
  return name.split(' ').map((_, i, words) => [...words.slice(i), ...words.slice(0, i)].join());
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
