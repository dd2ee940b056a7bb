import { expect, test } from 'vitest';
import type { Deadline } from './deadline.ts';
import { readPeople } from '../roster/people.ts';
import { withDateReadings } from './roster-dates.ts';
import { parseRosterTable } from '../roster/roster-table.ts';
import { runClass } from '../../../testing/class/run-class.ts';

/** Returns the readings of a column's first cell. */
function readFirst(cells: readonly string[], day = '2026-12-04'): readonly string[] | undefined {
  const deadline: Deadline = {
    due: `${day}T18:00:00Z`,
    zone: 'UTC',
    isZoneExplicit: false,
    latePenalty: 10,
    extensions: [],
  };
  const csv = ['Login,Extension', ...cells.map((cell, i) => `s${i},"${cell}"`)].join('\n');
  return withDateReadings(readPeople(parseRosterTable(Buffer.from(csv))).people, deadline)[0]?.extensions[0]?.readings;
}

test.each([
  ...[
    'Dec 6',
    '6 Dec',
    'Dec. 6th',
    '6-Dec',
    '06-Dec-26',
    'Sun, Dec 6',
    'December 6th, 2026',
    '6. Dez.',
    '6 de diciembre',
    '6.12.',
    '06.12.26',
    '12/6',
    'Sun 12/6',
    '6/12/2026',
    '26-12-06',
  ].map((text) => [text, '2026-12-06']),
  ['12/3/26 15:12', '2026-12-03 15:12'],
  ['12/3/26, 3:12 PM EST', '2026-12-03, 3:12 PM EST'],
  ['Dec 6 11 PM', '2026-12-06 11 PM'],
  ['Dec 6 at 18:00', '2026-12-06 at 18:00'],
  ['6.12. 18:00 Uhr', '2026-12-06 18:00'],
  ['10.12.', '2026-12-10'],
  ['Jan 8', '2027-01-08'],
])('the deadline leaves one meaning of %s', (text, reading) => {
  expect(readFirst([text])).toEqual([reading]);
});

test.each([
  '1.5',
  '2-3',
  '1/2',
  '2 days',
  'Dec-26',
  'Dec 2026',
  'Nov 31',
  'Dec 6 or 7',
  'Dec 6 noon',
  'not Dec 6',
  'Mon Dec 6',
  '12/6/25',
])('%s is not read as a date', (text) => {
  expect(readFirst([text]) ?? []).toEqual([]);
});

test.each([
  [['12/11/26'], ['2026-11-12', '2026-12-11']],
  [['12/11/26', '11/30/2026'], ['2026-12-11']],
  [['12/11/26', '3/12/26'], ['2026-11-12']],
  [
    ['12/11/26', '30.11.26'],
    ['2026-11-12', '2026-12-11'],
  ],
  [
    ['12/11/26', '30/11/26', '11/30/26'],
    ['2026-11-12', '2026-12-11'],
  ],
  [
    ['12/5/26', '30/11/26'],
    ['2026-05-12', '2026-12-05'],
  ],
  [
    ['12.11.26', '1.5 days'],
    ['2026-11-12', '2026-12-11'],
  ],
])('the column %j starts with one of %j', (cells, readings) => {
  expect(readFirst(cells)).toEqual(readings);
});

test.each<[string, (date: Temporal.PlainDate) => string]>([
  ['M/d/yy', ({ year, month, day }) => `${month}/${day}/${year % 100}`],
  ['d/M/yy', ({ year, month, day }) => `${day}/${month}/${year % 100}`],
  ['d.M.', ({ month, day }) => `${day}.${month}.`],
  ['yy-MM-dd', (date) => date.toString().slice(2)],
  ['MMM d', (date) => date.toLocaleString('en-US', { month: 'short', day: 'numeric' })],
])('the true day is always a reading of %s', (_, format) => {
  for (let month = 1; month <= 12; month++)
    for (const days of [-100, -29, -2, 0, 3, 31, 100]) {
      const due = new Temporal.PlainDate(2026, month, 5);
      const day = due.add({ days });
      expect(readFirst([format(day)], due.toString())).toContain(day.toString());
    }
});

test.each([
  ['12/3/26 15:12,', '10', /^$/],
  ['12/5/26 15:12,', '9', /^$/],
  ['2026-12-07 09:30,Dec 6', '9', /^$/],
  ['11/10/26 10:00,', '10', /^$/],
  ['2026-12-07 09:30,01/02/2027', '10', /^$/],
  ['12/4/26,', '', /no time of day/],
  ['12/11/26 10:00,', '', /can mean 2026-11-12 10:00 or 2026-12-11 10:00: .* order of day and month/],
  ['12/11/26 10:00,\nada,2026-12-01 10:00,', '', /order of day and month/],
  ['2026-12-07 09:30,12/11', '', /extension .* order of day and month/],
  ['2026-12-07 09:30,Jun 1', '', /nothing settles the year/],
  ['11/30/62 10:00,', '', /no four-digit year/],
])('the time and extension %j give the mark “%s”', async (cells, points, reason) => {
  const people = `Login,Submission Time,Extension\nada,${cells}`;
  const { scores, held } = await runClass(
    { 'ada/one.ts': 10 },
    { people, due: '2026-12-04 18:00 UTC', latePenalty: '10' },
  );
  expect(scores).toMatchObject([{ points }]);
  expect(held).toMatch(reason);
});

/** The deadline is 6 November 2026, so 09/11 is plausible both as 9 November and as 11 September. */
test.each([
  ['day first', '05.11.2026 10:00', '08.11.2026 12:00', '09.11.2026', '10'],
  ['day first, with slashes', '25/10/2026 10:00', '08/11/2026 12:00', '09/11/2026', '10'],
  ['month first', '10/25/26 10:00', '11/8/26 12:00', '11/9/26', '10'],
  ['day first, and the work is later still', '25/10/2026 10:00', '10/11/2026 12:00', '09/11/2026', '9'],
  ['day first, which would put it before the deadline', '25/10/2026 10:00', '08/11/2026 12:00', '11/9/2026', ''],
  ['written with another separator', '25.10.2026 10:00', '08.11.2026 12:00', '09/11/2026', ''],
  ['in both orders', '10/25/2026 10:00', '13/11/2026 12:00', '09/11/2026', ''],
  ['in no order', '2026-10-25 10:00', '2026-11-08 12:00', '09/11/2026', ''],
])('an extension is read like the submission times, or held: %s', async (_name, other, time, extension, points) => {
  const people = `Login,Submission Time,Extension\nada,${time},${extension}\nben,${other},`;
  const { scores, held } = await runClass(
    { 'ada/one.ts': 10, 'ben/one.ts': 10 },
    { people, due: '2026-11-06 18:00 UTC', latePenalty: '10' },
  );
  expect(scores.find(({ login }) => login === 'ada')).toMatchObject({ points });
  expect(/the extension .* order of day and month/.test(held)).toBe(points === '');
});
