import { UsageError } from '../../../base/usage-error.ts';
import { groupBy } from '../../../base/group-by.ts';
import type { RosterCell } from '../marking/holds.ts';
import {
  findColumns,
  findUnknownColumns,
  isPointsPossible,
  nameKey,
  PARTICIPANT,
  type ColumnKind,
  type RosterTable,
} from './roster-table.ts';
import { looksLikeDate, looksLikeExtension } from '../deadlines/dates.ts';

/** A member of the roster. Missing values are empty. */
export interface Person {
  /** Indexes in the table's rows; several if the person is listed repeatedly. */
  readonly rows: readonly number[];
  /** Given name first. */
  readonly name: string;
  /** Ids that a course system may put into file names. */
  readonly systemIds: readonly string[];
  readonly ids: readonly string[];
  readonly logins: readonly string[];
  readonly emails: readonly string[];
  readonly groups: readonly string[];
  /** The group cells, including words such as `solo`, which can be the name of a group in Moodle. */
  readonly groupCells: readonly string[];
  readonly section: string;
  readonly extensions: readonly RosterCell[];
  /** An extension's cell says `none` or `0`. */
  readonly hasNoExtension: boolean;
  /** Extensions of an earlier roster that may or may not have been withdrawn. */
  readonly droppedExtensions: readonly RosterCell[];
  /** Cells of unknown meaning that may be an extension or a submission time. */
  readonly unreadCells: readonly RosterCell[];
  /** The course system's submission times, unparsed; at most one for each row. */
  readonly submitted: readonly RosterCell[];
  /** The cell of the course system's own column for that time. */
  readonly systemTime: string;
  /** The instructor's column has a time, or says `none`. */
  readonly hasEnteredTime: boolean;
  readonly isDraft: boolean;
  /** The course system says that this person has submitted nothing. */
  readonly isListedAsAbsent: boolean;
}

export interface People {
  readonly people: readonly Person[];
  readonly warnings: readonly string[];
}

const EMPTY_CELL = /^(?:[-–—]|n\/a|)$/i;
const NO_GROUP =
  /^(?:\?|#n\/a|#\w+[!?]|0|na|no(?:ne)?|solo|alone|individual|tb[ad]|unassigned|(?:no|not in an?y?|default) (?:group|team|partner)|keine(?: gruppe)?)$/i;
/** The date in a Moodle status such as "Extension granted until: …", in each supported language. */
const GRANTED_UNTIL =
  /(?:exten|verläng|prolong|prórroga|amplia)\D*?(?:until|bis|jusqu.au|hasta(?: el)?) ?:? (.+?)(?: -|$)/i;
const NO_EXTENSION = /^(?:0|no|none)$/i;
const DRAFT = /^(?:Draft|Entwurf|Brouillon|Borrador)/i;
const NO_SUBMISSION =
  /^(?:No submission|Not submitted|Missing|Keine Abgabe|Pas de travail remis|Aucun|Sin entrega|No entregado)/i;
/** A spreadsheet's last rows. */
const SUMMARY_ROW = /^(?:total|sum|average|mean|median|summe|durchschnitt|moyenne|promedio):?$/i;
/** Canvas puts these into a row of their own, below the header. */
const POSTING_POLICY = /^(?:Manual Posting|Muted)/i;

/** Normalizes an id, login or email. Spreadsheets drop leading zeros, and Brightspace adds a `#`. */
export function idKey(id: string): string {
  return id
    .normalize('NFC')
    .toLowerCase()
    .replace(/^[#@']/, '')
    .replace(/^(?:=")?0*(\d+)(?:\.0+|")?$/, '$1');
}

export function identifiers({ emails, logins, systemIds, ids }: Person): readonly string[] {
  return [...emails, ...logins, ...systemIds, ...ids];
}

/** A name for messages that distinguishes namesakes. */
export function describePerson(person: Person): string {
  const [id = ''] = identifiers(person);
  return person.name && id ? `${person.name} (${id})` : person.name || id;
}

/** Reads the people from the id, login, email and name columns. Every row that yields no person is reported. */
export function readPeople(table: RosterTable): People {
  const warnings: string[] = [];
  const listed: Person[] = [];
  const readRow = rowReader(table.header);
  const headerKey = nameKey(table.header.join());
  const rowNumbers = (people: readonly Person[]): string =>
    people.flatMap(({ rows }) => rows.map((row) => row + table.firstRow)).join(', ');
  for (const [i, row] of table.rows.entries()) {
    if (isPointsPossible(row) || ['', headerKey].includes(nameKey(row.join()))) continue;
    const person = readRow(row, i);
    if (SUMMARY_ROW.test(describePerson(person)))
      warnings.push(
        `Roster row ${rowNumbers([person])}, "${describePerson(person)}", is not a student, and was skipped.`,
      );
    else if (describePerson(person) !== '') listed.push(person);
    else if (!row.some((cell) => POSTING_POLICY.test(cell)))
      warnings.push(`Roster row ${rowNumbers([person])} has no name, id, login or email, and was skipped.`);
  }
  if (listed.length === 0) throw new UsageError('The roster has no students. Add a row for each student.');
  const people = [...groupBy(listed, (person) => [identityOf(person)]).values()].flatMap((same) =>
    same[0] && same[1] ? mergeRows(same[0], same) : same,
  );
  for (const person of people.filter(({ rows }) => rows.length > 1))
    warnings.push(
      `Roster rows ${rowNumbers([person])} all list ${describePerson(person)}, who is counted once${person.submitted.length > 1 ? ', with the latest submission time' : ''}.`,
    );
  for (const field of ['systemIds', 'ids', 'logins', 'emails'] as const)
    for (const [id, sharing] of groupBy(people, (person) => person[field].map(idKey)))
      if (sharing.length > 1)
        warnings.push(`Roster rows ${rowNumbers(sharing)} differ, but share \`${id}\`. Correct the roster.`);
  return { people, warnings };
}

/** Rows with only a name are never merged: they may be namesakes. */
function identityOf(person: Person): string {
  const ids = identifiers(person).map(idKey);
  return JSON.stringify(ids.length > 0 ? [nameKey(person.name), ids] : person.rows);
}

/** Merges the rows of one person. */
function mergeRows(first: Person, same: readonly Person[]): Person {
  return {
    ...first,
    rows: same.flatMap(({ rows }) => rows),
    groups: [...new Set(same.flatMap(({ groups }) => groups))],
    groupCells: [...new Set(same.flatMap(({ groupCells }) => groupCells))],
    extensions: same.flatMap(({ extensions }) => extensions),
    hasNoExtension: same.some(({ hasNoExtension }) => hasNoExtension),
    unreadCells: same.flatMap(({ unreadCells }) => unreadCells),
    hasEnteredTime: same.some(({ hasEnteredTime }) => hasEnteredTime),
    isListedAsAbsent: same.every(({ isListedAsAbsent }) => isListedAsAbsent),
    submitted: [...new Map(same.flatMap(({ submitted }) => submitted).map((cell) => [cell.text, cell])).values()],
  };
}

function rowReader(header: readonly string[]): (row: readonly string[], index: number) => Person {
  const columnsOf = (kind: ColumnKind): readonly number[] => findColumns(header, kind);
  const unknownColumns = findUnknownColumns(header);
  return (row, index) => {
    const filled = (indexes: readonly number[]): readonly RosterCell[] =>
      indexes
        .filter((i) => row[i])
        .map((i) => ({ heading: header[i]?.trim() ?? '', text: (row[i] ?? '').replaceAll(/\s+/g, ' ').trim() }))
        .filter(({ text }) => !EMPTY_CELL.test(text));
    const cells = (kind: ColumnKind): readonly string[] => filled(columnsOf(kind)).map(({ text }) => text);
    const cell = (kind: ColumnKind): string => cells(kind)[0] ?? '';
    const statuses = filled(columnsOf('status'));
    const times = filled(columnsOf('submitted'));
    return {
      rows: [index],
      name: fullName(cell('name'), cell('firstName'), cell('lastName')),
      systemIds: cells('systemId').map((id) => id.replace(PARTICIPANT, '$<number>')),
      ids: cells('id'),
      logins: cells('login'),
      emails: cells('email'),
      groups: cells('group').filter((group) => !NO_GROUP.test(group)),
      groupCells: cells('group'),
      section: cell('section'),
      extensions: [...filled(columnsOf('extension')).flatMap(readExtensionCell), ...statuses.flatMap(readGrantedUntil)],
      hasNoExtension: cells('extension').some((text) => NO_EXTENSION.test(text)),
      droppedExtensions: [],
      unreadCells: [
        ...filled(unknownColumns).filter((one) => looksLikeDate(one.text) || looksLikeExtension(one)),
        ...statuses.filter(({ text }) => !GRANTED_UNTIL.test(text) && looksLikeDate(text)),
      ],
      // A column that the instructor has added overrides the course system's.
      submitted: times
        .filter(({ text }) => !/^none$/i.test(text))
        .toSorted((a, b) => Number(isInstructorTimeColumn(b)) - Number(isInstructorTimeColumn(a)))
        .slice(0, 1),
      systemTime: times.find((time) => !isInstructorTimeColumn(time))?.text ?? '',
      hasEnteredTime: times.some(isInstructorTimeColumn),
      isDraft: DRAFT.test(cell('status')),
      isListedAsAbsent: NO_SUBMISSION.test(cell('status')),
    };
  };
}

export function isInstructorTimeColumn({ heading }: RosterCell): boolean {
  return nameKey(heading) === 'submissiontime';
}

/** Unlike a column of due dates, which a course system fills in for everybody, this one has only exceptions. */
export function isExtensionColumn({ heading }: RosterCell): boolean {
  return nameKey(heading).startsWith('exten');
}

function readGrantedUntil({ heading, text: status }: RosterCell): readonly RosterCell[] {
  const text = GRANTED_UNTIL.exec(status)?.[1];
  return text === undefined ? [] : [{ heading, text }];
}

/** A bare number takes its unit from a heading such as "Extension (days)". */
function readExtensionCell({ heading, text }: RosterCell): readonly RosterCell[] {
  if (NO_EXTENSION.test(text)) return [];
  return [{ heading, text: /^[\d.]+$/.test(text) ? `${text}${/days|hours/i.exec(heading)?.[0] ?? ''}` : text }];
}

function fullName(whole: string, first: string, last: string): string {
  if (whole === '' || (first && last)) return `${first} ${last}`.trim();
  const name = whole.replace(/^([^,]+), *([^,]+),?/, '$2 $1');
  // Beside "First name" or "Surname", a column called "Name" may hold just the other half.
  return ` ${name} `.includes(` ${first || last} `) ? name : `${first} ${name} ${last}`.trim();
}
