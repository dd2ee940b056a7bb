import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../pipeline/testing/scratch.ts';
import { readName, timeOf } from './handed-out.ts';
import { readPeople, withPeople } from './people.ts';
import { readRoster } from './roster.ts';
import { withinDue } from './within-due.ts';

test('the names that systems give tell whose a file is, what it was called, and perhaps when it came', () => {
  const rows: readonly [string, object | null][] = [
    ['Zoë Ångström_10001_assignsubmission_file', { id: 'Zoë Ångström_10001', name: 'Zoë Ångström', file: null }],
    ['Ada Lovelace_10001_assignsubmission_file_one.ts', { id: 'Ada Lovelace_10001', file: 'one.ts' }],
    [
      'Homework_3_ada_attempt_2026-12-20-23-59-01_one.ts',
      { id: 'Homework_3_ada', name: 'ada', file: 'one.ts', at: timeOf('2026-12-20 23:59:01') },
    ],
    ['ada+hw3+2026-12-20 23:59:01.123456 UTC+x1', { id: 'ada', file: null, at: Date.UTC(2026, 11, 20, 23, 59, 1) }],
    [
      '10001-20001 - Ada Lovelace - Dec 20, 2026 1159 PM - one.ts',
      { id: 'Ada Lovelace_10001', file: 'one.ts', at: timeOf('2026-12-20 23:59') },
    ],
    [
      'lovelaceada_LATE_10001_20001_one-1.ts',
      { id: 'lovelaceada_10001', file: 'one-1.ts', order: 20001, isLate: true },
    ],
    ['LATE_anon_x1Y2z_20001_one.ts', { id: 'anon_x1Y2z', file: 'one.ts', isLate: true }],
    ['lovelaceada_10001_text.html', { id: 'lovelaceada_10001', file: 'text.html' }],
    ['ada', null],
    ['task_3', null],
  ];
  for (const [name, tells] of rows)
    expect([name, readName(name)]).toEqual([name, tells && expect.objectContaining(tells)]);
});

const folder = scratchFolder();
const put = (name: string, text = ''): void => writeFileSync(join(folder, name), text);
for (const [i, day] of [18, 20, 22].entries()) put(`Homework_ada_attempt_2026-12-${day}-10-00-00_one.ts`, `${i}`);
put('Homework_eve_attempt_2026-12-22-10-00-00_one.ts');
put('lovelaceada_10001_20001_one.ts');
put('bob-one.ts.txt');
put('one.ts');
put('index.html');
mkdirSync(join(folder, 'submission_7'));
put(
  'submission_metadata.yml',
  "---\nsubmission_7:\n  :submitters:\n  - :name: Cem Öz\n    :sid: '7'\n  :created_at: 2026-12-19 08:00:00.123 Z\n",
);

test('attempts of one person belong together, and a date says which of them counts', async () => {
  const roster = await readRoster(folder, ['one.ts', 'two.ts']);
  expect(roster.entrants.map(({ id, attempts }) => [id, attempts.length])).toEqual([
    ['Homework_ada', 3],
    ['Homework_eve', 1],
    ['bob', 1],
    ['lovelaceada_10001', 1],
    ['submission_7', 1],
  ]);
  expect(roster.entrants.at(-1)).toMatchObject({ name: 'Cem Öz', attempts: [{ at: Date.UTC(2026, 11, 19, 8) }] });
  expect(roster.refused).toEqual([
    { name: 'one.ts', why: 'doesn’t say whose it is: put it into a folder with their name' },
  ]);
  const inTime = withinDue(roster, timeOf('2026-12-20') ?? 0);
  expect(inTime.entrants[0]).toMatchObject({
    attempts: [{ name: /18/ }, { name: /20/ }].map(({ name }) => ({ name: expect.stringMatching(name) as string })),
    notes: ['1 attempt after the due date left out.'],
  });
  expect(inTime.refused.map(({ name }) => name)).toEqual(['one.ts', 'Homework_eve']);
});

test('a folder around everybody’s is no submission', async () => {
  const around = scratchFolder();
  for (const name of ['Ada Lovelace_10001', 'Zoë Ångström_10002'])
    mkdirSync(join(around, 'CS 1-Homework 3-77', `${name}_assignsubmission_file`), { recursive: true });
  expect((await readRoster(around)).entrants.map(({ id }) => id)).toEqual(['Ada Lovelace_10001', 'Zoë Ångström_10002']);
});

test('a list of people is read as spreadsheets save it, and says who is who and who is missing', async () => {
  const { entrants } = await readRoster(folder, ['one.ts']);
  const plain =
    'Consensus 2026;;\n\nStudent;ID;Section\n"Lovelace, Ada";10001;B\n"Öz, Cem";7;A\nBob Ross;4;A\nDan Brown;5;B\n';
  const utf16 = Buffer.concat([
    Buffer.from([0xff, 0xfe]),
    Buffer.from(plain.replaceAll(';', '\t').replaceAll('\n', '\r\n'), 'utf16le'),
  ]);
  for (const bytes of [
    Buffer.from(plain),
    Buffer.from(`\uFEFF${plain.replaceAll(';', ',')}`),
    utf16,
    Buffer.from(plain, 'latin1'),
  ]) {
    const people = readPeople(bytes);
    if ('problem' in people) throw new Error(people.problem);
    const named = withPeople({ entrants, refused: [] }, people);
    const find = (id: string): unknown => named.entrants.find((one) => one.id === id);
    expect(find('lovelaceada_10001')).toMatchObject({ name: 'Ada Lovelace', group: 'B' });
    expect(find('submission_7')).toMatchObject({ name: 'Cem Öz', group: 'A' });
    expect(find('Homework_eve')).toMatchObject({ notes: ['Nobody in the list of people has this name.'] });
    expect(find('bob')).toMatchObject({ name: 'Bob Ross' });
    expect(named.refused).toEqual(
      ['Dan Brown'].map((name) => ({ name, why: 'nothing that was handed in has this name' })),
    );
  }
  expect(readPeople(Buffer.from('a,b\n1,2\n'))).toEqual({
    problem: 'It has no column that is called Name, or First name and Last name.',
  });
});
