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

test('repeated people, shared ids and rows without a person are reported', () => {
  const { people, warnings } = read('Name,SID,Lab\nAda,01,A\nAda,1,B\nBen,2,A\nCem,2,A\n,,B');
  expect(people.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cem']);
  expect(warnings).toEqual([
    'Roster row 6 has no name, id, login or email, and was skipped.',
    'Roster rows 2, 3 all list Ada (01), who is counted once.',
    'Roster rows 4, 5 differ, but share `2`. Correct the roster.',
  ]);
});
