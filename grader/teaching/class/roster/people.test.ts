import { expect, test } from 'vitest';
import { readPeople } from './people.ts';
import { parseRosterTable } from './roster-table.ts';

const read = (text: string | Buffer) => readPeople(parseRosterTable(Buffer.from(text)));
const titled = 'Consensus 2026;;\n\nStudent;ID;Section\n"King, Ada";1;B\n"Öz, Cem";7;A\n';

test.each([
  ['a title above the header', titled],
  ['a byte order mark', `\uFEFF${titled.replaceAll(';', ',')}`],
  ['UTF-16 and tabs', Buffer.from(`\uFEFF${titled.replaceAll(';', '\t').replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['Windows-1252', Buffer.from(titled, 'latin1')],
  ['mixed line ends', 'Name,Group\r\nAda King,1\nCem Öz,2\r'],
  ['snake case', 'id,first_name,last_name,email\n1,Ada,King,\n2,Cem,Öz,'],
  ['Name as the family name', 'sep=;\nName;Vorname\nKing;Ada\nÖz;Cem'],
  ['one unquoted column', 'Name\nKing, Ada\nÖz, Cem'],
  ['cells that look like headings', 'Name,Role,Kind\nAda King,Student,Lab\nCem Öz,Student,Lab'],
  ['a repeated header', 'Name,ID\nAda King,1\n,\nName,ID\nCem Öz,2'],
  ["Canvas's extra rows", 'Student,ID,W (1)\n,,Manual Posting\n    Points Possible,,20\n"King, Ada",1,\n"Öz, Cem",2,'],
])('reads a roster with %s', (_, text) => {
  expect(read(text)).toMatchObject({ people: [{ name: 'Ada King' }, { name: 'Cem Öz' }], warnings: [] });
});

test.each([
  ['a,b\n1,2', 'no column called Name'],
  ['Name,ID\n', 'has no students'],
  ['Name,ID\n"Ada,1\nBen,2', 'Row 2 has an unmatched quotation mark'],
  ['Name,ID\nBen,2\nKing, Ada,1', 'Row 3 has more cells than the header'],
  ['Name,ID\nBen,2\nAda;1', 'Row 3 has a different separator'],
  ['PK\x03\x04', 'Save it as CSV'],
])('refuses %j', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

const windows1252 = (text: string): Buffer => Buffer.from(text.replaceAll('’', '\x92'), 'latin1');
const namesIn = (bytes: Buffer): readonly string[] => read(bytes).people.map(({ name }) => name);

test.each(['Jürgen Weiß', 'Chloé Lefèvre', 'José Muñoz', 'João Gonçalves', 'Søren Åberg', 'Sean O’Brien', 'Zoë'])(
  'reads %s as the only accented name, in Windows-1252 and in UTF-8',
  (name) => {
    const text = `ID,Name\n1,Ada King\n2,${name}`;
    for (const bytes of [windows1252(text), Buffer.from(text)]) expect(namesIn(bytes)).toEqual(['Ada King', name]);
  },
);

test('finds the encoding if the first accent comes late', () => {
  const text = `Name,Online text\nAda,${'word '.repeat(100_000)}\nCem Öz,\n`;
  for (const bytes of [windows1252(text), Buffer.from(text)]) expect(namesIn(bytes)).toEqual(['Ada', 'Cem Öz']);
});

test('takes no real name for garbled text', () => {
  const names = ['MATÚŠ ŽÁK', 'ÅSA ÄLG', 'JOÃO', 'Nguyễn Hưng', 'Ольга', '李雷', 'Tomáš'];
  expect(namesIn(Buffer.from(['Name', ...names].join('\n')))).toEqual(names);
});

test.each([
  ['a stray byte', 'Name\nCem Öz\n', 'B\xffn\n', '`Bÿn` in row 3 is damaged, or in another encoding than row 2'],
  ['a row in Windows-1252', 'Name\n李雷\nAda\n', 'Zoë King\n', '`Zoë King` in row 4'],
  ['a stray byte in a text', 'Name,Online text\nŁukasz,\n', 'Ada,a\xffb\n', '`aÿb` in row 3'],
  ['a stray byte after a byte order mark', '\uFEFFName\nCem Öz\n', 'B\xffn\n', 'in row 3 is damaged.'],
  ['a cut-off letter', 'Name\nCem Öz\n', 'Zo\xc3', 'in row 3 is damaged.'],
  ['a byte that no encoding has', 'Name\nAda\n', 'B\x81n\n', 'in row 3 is damaged.'],
  ['a name that a spreadsheet has garbled', 'Name\nAda\nJÃ¼rgen\n', '', '`JÃ¼rgen` in row 3 is damaged.'],
])('names the row of a UTF-8 roster with %s', (_, intact, bytes, message) => {
  expect(() => read(Buffer.concat([Buffer.from(intact), Buffer.from(bytes, 'latin1')]))).toThrow(message);
});

test("a student's online text can't make the roster unreadable", () => {
  expect(namesIn(Buffer.from('Name,Online text\nCem Öz,Ã¼ \uFFFD \x07'))).toEqual(['Cem Öz']);
});

test('refuses a roster beyond each limit, and accepts one at the limit', () => {
  const rows = `Name,ID\n${'Ada,1\n'.repeat(20_000)}`;
  expect(parseRosterTable(Buffer.from(rows + ',\n'.repeat(50_000))).rows).toHaveLength(20_000);
  expect(() => read(`${rows}Ben,2`)).toThrow('more than 20,000 rows');
  expect(() => read(`${rows}${'\n'.repeat(9)}Ben,2`)).toThrow('more than 20,000 rows');
  expect(read(`Name${',x'.repeat(1_999)}\nAda`).people).toHaveLength(1);
  expect(() => read(`Name${',x'.repeat(2_000)}\nAda`)).toThrow('more than 2,000 columns');
  expect(() => read(Buffer.alloc(32 * 1024 ** 2 + 1, 'a'))).toThrow('more than 32 MiB');
});

test('repeated people, shared ids and rows without a person are reported', () => {
  const { people, warnings } = read('Name,SID,Lab\nAda,01,A\nAda,1,B\nBen,2,A\nCem,2,A\n,,B');
  expect(people.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cem']);
  expect(warnings).toEqual([
    'Roster row 6 has no name, id, login or email, and was skipped.',
    'Roster rows 2, 3 all list Ada (01), who is counted once.',
    'Roster rows 4, 5 differ, but share `2`. Correct the roster.',
  ]);
});
