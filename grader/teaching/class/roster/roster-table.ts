import Papa from 'papaparse';
import { chardet } from 'jschardet';
import { decodeText } from '../../../base/text/decode-text.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { truncateText } from '../../../learning/report/formats/truncate.ts';

/** A roster's cells as they were saved. */
export interface RosterTable {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The number that a spreadsheet shows for `rows[0]`. */
  readonly firstRow: number;
}

/** The headings of each kind of column, as `nameKey` spells them. Other columns are only searched for dates. */
const headings = {
  name: /^(?:(?:full|student|display|sortable)?name|student|participant|vollstandigername|nomcomplet|nombrecompleto)$/,
  firstName: /^(?:first(?:name)?|givennames?|forename|vorname|prenom|nombre)$/,
  lastName: /^(?:last(?:name)?|surname|familyname|nachname|nom(?:defamille)?|apellidos?)$/,
  /** The id that a course system may put into file names. */
  systemId: /^(?:(?:canvas)?(?:user)?id|identifier|identifiant|identificador|participant(?:id|number))$/,
  id: /^(?:[su]id|sis(?:user)?id|(?:orgdefined|integration)id|idn(?:umber|ummer)|student(?:id|number|no)|matric(?:ulation)?(?:number|no)|matrikel(?:nummer|nr)|rosteridentifier)$/,
  login:
    /^(?:(?:sis)?login(?:id|name)?|user(?:name)?|netid|github(?:username|login|handle)?|benutzername|anmeldename|studentrepositoryname)$/,
  email: /^(?:(?:student)?e?mail(?:address|adresse)?|adressedecourriel|courriel|direcciondecorreo)$/,
  group: /^(?:(?:project)?(?:group|team|pair)(?:s|name|number|no)?|gruppen?|groupes?|grupos?)$/,
  section: /^(?:section(?:s|name)?|class|lab)$/,
  extension:
    /^(?:extension(?:until|date|duedate|days|hours)?|extended(?:until|to|deadline|duedate)|due(?:date)?|deadline|falligkeitsdatum|datelimite|fechadeentrega)$/,
  submitted:
    /^(?:lastmodifiedsubmission|submissiontime(?:stamp)?|zuletztgeandertabgabe|dernieremodificationtravailremis|ultimamodificacionentrega)$/,
  status: /^(?:statu[st]|estado)$/,
  editable: /^(?:gradecanbechanged|bewertungkanngeandertwerden|lanotepeutetremodifiee|lacalificacionpuedesercambiada)$/,
  grade: /^(?:grade|bewertung|note|calificacion)$/,
  maximumGrade: /^(?:maximumgrade|bestwertung|notemaximale|calificacionmaxima)$/,
  scale: /^(?:scale|skala|bareme|escala)$/,
  gradedAt: /^(?:lastmodifiedgrade|zuletztgeandertbewertung|dernieremodificationnote|ultimamodificacioncalificacion)$/,
  /** Moodle's dates for opening and closing an assignment, its texts, and the times of visits. None affects lateness. */
  irrelevant:
    /^(?:allowsubmissionsfrom|abgabebeginn|autoriserlaremisedesle|permitirentregasdesde|cutoffdate|letzteabgabemoglichkeit|datebutoir|fechalimite|feedbackcomments|feedbackalskommentar|feedbackparcommentaires?|comentariosderetroalimentacion|onlinetext|texteingabeonline|texteenligne|textoenlinea|last(?:course)?(?:access|activity|login)|lastdownloadedfromthiscourse)$/,
} as const;

export type ColumnKind = keyof typeof headings;

export const IDENTITY_COLUMNS: readonly ColumnKind[] = [
  'name',
  'firstName',
  'lastName',
  'systemId',
  'id',
  'login',
  'email',
];
/** Moodle's identifier, such as `Participant 201`. */
export const PARTICIPANT = /^(?:Participante?|Teilnehmer\S*?) ?(?<number>\d+)$/i;
/** Canvas heads an assignment's column with its title and id: `Week 3 (77)`. */
export const CANVAS_ASSIGNMENT = /^(?<title>.*) \((?<id>\d+)\)$/;
const DELIMITERS = [',', ';', '\t', '|'];
const TITLE_ROWS_MAX = 20;
const HEADER_SEARCH_LENGTH = 500_000;
export const ROSTER_BYTES_MAX = 32 * 1024 ** 2;
const ROWS_MAX = 20_000;
const COLUMNS_MAX = 2_000;
/** The encodings without a byte order mark. A few names are too little evidence to tell more code pages apart. */
const ENCODINGS = ['utf-8', 'windows-1252'];

/** Keeps only letters and digits, in lower case and without accents: each system drops different characters. */
export function nameKey(text: string): string {
  return text
    .normalize('NFKD')
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
    .toLowerCase();
}

/** A header's columns are looked up for every student. */
const columnsByHeader = new WeakMap<readonly string[], Map<ColumnKind, readonly number[]>>();

/** Returns the indexes of all columns of these kinds. */
export function findColumns(header: readonly string[], ...kinds: readonly ColumnKind[]): readonly number[] {
  const columns = columnsByHeader.getOrInsertComputed(header, () => new Map());
  return kinds.flatMap((kind) =>
    columns.getOrInsertComputed(kind, () =>
      header.flatMap((text, i) => (headings[kind].test(nameKey(text)) ? [i] : [])),
    ),
  );
}

/** Returns the indexes of the columns whose meaning is unknown. */
export function findUnknownColumns(header: readonly string[]): readonly number[] {
  const known = findColumns(header, ...(Object.keys(headings) as ColumnKind[]));
  return header.flatMap((heading, i) => (known.includes(i) || CANVAS_ASSIGNMENT.test(heading.trim()) ? [] : [i]));
}

/** The system that exported the table, if its ids are those in the names of the downloaded files. */
export function exportingSystem({ header, rows }: RosterTable): 'canvas' | 'moodle' | null {
  const ids = findColumns(header, 'systemId');
  if (rows.some((row) => ids.some((i) => PARTICIPANT.test(row[i]?.trim() ?? '')))) return 'moodle';
  const keys = header.map(nameKey);
  return keys.includes('id') && (keys.includes('sisloginid') || rows.some(isPointsPossible)) ? 'canvas' : null;
}

/** Whether this is the row in which Canvas gives each assignment's maximum. */
export function isPointsPossible(row: readonly string[]): boolean {
  return row.some((cell) => /^\s*points\spossible\s*$/i.test(cell));
}

/** Parses CSV in any usual encoding, delimiter and mix of line ends. Throws a UsageError if a row could be misread. */
export function parseRosterTable(bytes: Uint8Array): RosterTable {
  if (bytes.length > ROSTER_BYTES_MAX) throw tooLarge(`${ROSTER_BYTES_MAX / 1024 ** 2} MiB`);
  const { encoding } = chardet.detect(bytes, { includeEncodings: ENCODINGS, maxBytes: ROSTER_BYTES_MAX });
  const text = decodeText(bytes, encoding ?? undefined).replaceAll(/\r\n?/g, '\n');
  if (text.startsWith('PK\x03\x04')) throw new UsageError('It is a spreadsheet file. Save it as CSV.');
  const { delimiter, at } = findHeader(text);
  const { data, errors, meta } = parseRows(text, delimiter, at + 1 + ROWS_MAX);
  // A spreadsheet may save any number of empty rows at the end.
  if (/[^\s",;|]/.test(text.slice(meta.cursor))) throw tooLarge(`${ROWS_MAX.toLocaleString('en')} rows`);
  if (data.some((row) => row.length > COLUMNS_MAX)) throw tooLarge(`${COLUMNS_MAX.toLocaleString('en')} columns`);
  const [error] = errors;
  if (error) throw new UsageError(`Row ${(error.row ?? 0) + 1} has an unmatched quotation mark. Close or remove it.`);
  const [header = [], ...rows] = data.slice(at);
  refuseDamagedText(data, new Set(findColumns(header, 'irrelevant')));
  const table = { header, rows, firstRow: at + 2 };
  // In a list with one column, the comma of "Lovelace, Ada" often has no quotes around it.
  if (header.length === 1) return { ...table, rows: rows.map((row) => [row.join(delimiter)]) };
  for (const [i, row] of rows.entries()) {
    const rowLabel = `Row ${table.firstRow + i}`;
    if (row.slice(header.length).some((cell) => cell.trim() !== ''))
      throw new UsageError(
        `${rowLabel} has more cells than the header. Add a heading, or put quotes around the cell that contains ${JSON.stringify(delimiter)}.`,
      );
    if (row.length === 1 && DELIMITERS.some((other) => other !== delimiter && row[0]?.trim().includes(other)))
      throw new UsageError(`${rowLabel} has a different separator from the header. Use ${JSON.stringify(delimiter)}.`);
  }
  return table;
}

/** Stops after `count` rows. The fast mode would first split the whole text. */
function parseRows(text: string, delimiter: string, count: number): Papa.ParseResult<string[]> {
  return Papa.parse<string[]>(text, { delimiter, newline: '\n', preview: count, fastMode: false });
}

function tooLarge(limit: string): UsageError {
  return new UsageError(`It has more than ${limit}, the limit. Export only this class and assignment.`);
}

/** Finds the first row with a known heading, and its delimiter. Skips title lines such as `Name:,Week 3`. */
function findHeader(text: string): { readonly delimiter: string; readonly at: number } {
  // With a wrong delimiter, one quoted cell can run to the end of the text.
  const start = text.slice(0, HEADER_SEARCH_LENGTH);
  const [best] = DELIMITERS.flatMap((delimiter) =>
    parseRows(start, delimiter, TITLE_ROWS_MAX).data.map((row, at) => ({ delimiter, at, row })),
  )
    .filter(({ row }) => findColumns(row.slice(0, COLUMNS_MAX), ...IDENTITY_COLUMNS).length > 0 && !isTitle(row))
    .sort((a, b) => a.at - b.at || b.row.length - a.row.length);
  if (best) return best;
  throw new UsageError('It has no column called Name, First name, Last name, ID, Login or Email. Add a header row.');
}

function isTitle([label = '', value = '']: readonly string[]): boolean {
  return label.endsWith(':') && /[^:]$/.test(value);
}

/* Refuses a roster whose cells aren't what their author typed. */

/** No name has a control character, or the character that stands for an invalid byte. */
const INVALID = /\uFFFD|[^\P{Cc}\t\n\v]/u;
/** The characters that follow the first one when a letter's UTF-8 is taken for Windows-1252. */
const CONTINUATION = '[\x80-\xBF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]';
/** Such as `Ã¼` for `ü`. Leaves out the pairs that real names have, as in `MATÚŠ`. */
const GARBLED = new RegExp(`[Â-ÈÌÎ-Ñ×-Ù]${CONTINUATION}|[à-ï]${CONTINUATION}{2}|ð${CONTINUATION}{3}`, 'g');
const SHOWN_MAX = 60;

interface Cell {
  readonly row: number;
  readonly text: string;
}

/** Throws a UsageError that names the damaged row, where `rows[0]` is row 1. Damage in `ignoredColumns` alone is harmless. */
function refuseDamagedText(rows: readonly (readonly string[])[], ignoredColumns: ReadonlySet<number>): void {
  const findCell = (fits: (text: string, column: number) => boolean): Cell | undefined => {
    const at = rows.findIndex((row) => row.some(fits));
    const text = rows[at]?.find(fits);
    return text === undefined ? undefined : { row: at + 1, text };
  };
  const garbled = findCell((text, column) => !ignoredColumns.has(column) && text.search(GARBLED) >= 0);
  // One stray byte makes a whole UTF-8 file look like Windows-1252, so the garbled cells are not the ones to correct.
  const damaged = garbled
    ? (findCell((text) => /\P{ASCII}/u.test(text.replaceAll(GARBLED, ''))) ?? garbled)
    : findCell((text, column) => !ignoredColumns.has(column) && INVALID.test(text));
  if (!damaged) return;
  const shown = escapeText(truncateText(damaged.text, SHOWN_MAX));
  const fault =
    garbled && garbled !== damaged ? `is damaged, or in another encoding than row ${garbled.row}` : 'is damaged';
  throw new UsageError(
    `The text \`${shown}\` in row ${damaged.row} ${fault}. Export the roster again, or retype that text and save the file as UTF-8.`,
  );
}
