import Papa from 'papaparse';
import { decodeText } from '../pipeline/decode-text.ts';
import type { Entrant, Roster } from './roster.ts';

/** Somebody in the list of a course. */
interface Person {
  readonly name: string;
  readonly group: string;
  /** All that may stand in the name of what they hand in, as `keyOf` makes it. */
  readonly keys: ReadonlySet<string>;
  /** First and last name apart: enough where nobody else has them. */
  readonly parts: ReadonlySet<string>;
}

/** What columns are called, as systems and people write it; all else that stands in a row may tell whose a submission is. */
const heads = {
  first: ['first name', 'firstname', 'given name', 'first', 'vorname'],
  last: ['last name', 'lastname', 'surname', 'family name', 'last', 'nachname'],
  name: ['name', 'full name', 'student', 'student name', 'display name', 'participant'],
  group: ['group', 'groups', 'section', 'class', 'team', 'lab', 'gruppe'],
} as const;
const known: readonly string[] = [...heads.first, ...heads.last, ...heads.name];
const ROWS_BEFORE_HEAD_MAX = 20;

/** Reads a list of people as spreadsheets and courses' systems save it. Answers with a sentence where it can't be understood. */
export function readPeople(bytes: Uint8Array): readonly Person[] | { readonly problem: string } {
  const { data } = Papa.parse<readonly string[]>(decodeText(bytes, 'windows-1252'), { skipEmptyLines: 'greedy' });
  const rows = data.map((row) => row.map((cell) => cell.trim()));
  // Some begin with the course's name and a date.
  const at = rows
    .slice(0, ROWS_BEFORE_HEAD_MAX)
    .findIndex((row) => row.some((cell) => known.includes(cell.toLowerCase())));
  const head = rows[at]?.map((cell) => cell.toLowerCase());
  if (!head) return { problem: 'It has no column that is called Name, or First name and Last name.' };
  const column = (names: readonly string[]): number => head.findIndex((cell) => names.includes(cell));
  const [first, last, name, group] = [heads.first, heads.last, heads.name, heads.group].map(column) as [
    number,
    number,
    number,
    number,
  ];
  return rows.slice(at + 1).flatMap((row) => {
    const whole = row[name] ?? '';
    const [family = '', given = ''] = whole.includes(',') ? whole.split(/, */) : [row[last] ?? '', row[first] ?? ''];
    const shown = given === '' && family === '' ? whole : `${given} ${family}`.trim();
    if (shown === '') return [];
    const others = row.filter((_, i) => ![first, last, group].includes(i));
    const keys = [
      shown,
      `${family} ${given}`,
      ...others,
      ...others.filter((cell) => cell.includes('@')).map((cell) => cell.replace(/@.*/, '')),
    ];
    const setOf = (texts: readonly string[]): ReadonlySet<string> =>
      new Set(texts.map(keyOf).filter((key) => key !== ''));
    return [{ name: shown, group: row[group] ?? '', keys: setOf(keys), parts: setOf(shown.split(' ')) }];
  });
}

/** Letters and numbers alone: systems leave out the rest, each in its way. */
function keyOf(text: string): string {
  return text
    .normalize('NFKD')
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
    .toLowerCase();
}

/** Gives everybody the name and the group that the list has for them; who has handed in nothing is refused with that. */
export function withPeople({ entrants, refused }: Roster, people: readonly Person[]): Roster {
  const seen = new Set<Person>();
  const named = entrants.map((entrant): Entrant => {
    const { id, name = '', notes = [] } = entrant;
    const names = [name, id.replace(/_\d+$/, '')].map(keyOf);
    // An id may be a name with a number behind it, which is surer.
    const numbers = [id, ...id.split('_').filter((part) => /\d/.test(part))].map(keyOf);
    const ways = [
      people.filter(({ keys }) => numbers.some((one) => keys.has(one))),
      people.filter(({ keys }) => names.some((one) => keys.has(one))),
      people.filter(({ parts }) => names.some((one) => parts.has(one))),
    ];
    const found = ways.find((one) => one.length > 0) ?? [];
    for (const person of found) seen.add(person);
    const [person, another] = found;
    if (!person) return { ...entrant, notes: [...notes, 'Nobody in the list of people has this name.'] };
    if (another)
      return {
        ...entrant,
        notes: [...notes, `Several in the list of people may be meant: ${found.map((one) => one.name).join(', ')}.`],
      };
    return { ...entrant, name: person.name, ...(person.group !== '' && { group: person.group }) };
  });
  return {
    entrants: named,
    refused: [
      ...refused,
      ...people
        .filter((one) => !seen.has(one))
        .map(({ name }) => ({ name, why: 'nothing that was handed in has this name' })),
    ],
  };
}
