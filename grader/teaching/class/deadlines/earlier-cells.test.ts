import { expect, test } from 'vitest';
import type { ClassSettings } from '../storage/settings.ts';
import { runClass } from '../../../testing/class/run-class.ts';

const files = { 'Ada King_1_assignsubmission_file/one.ts': 20 };
const rules = { due: '2026-12-20 18:00 UTC', latePenalty: '10' };

/** Moodle's worksheet, in which Ada is two days late, with further cells. */
function worksheet(cells: Readonly<Record<string, string>> = {}): string {
  const row = {
    Identifier: 'Participant 1',
    'Full name': 'Ada King',
    'Last modified (submission)': '2026-12-22 12:00',
    ...cells,
  };
  return `${Object.keys(row).join()}\n${Object.values(row).join()}`;
}

/** Grades with each roster in turn, and returns Ada's last mark. */
async function markAfter(rosters: readonly string[], first: Partial<typeof rules> = rules) {
  let earlier: ClassSettings | undefined;
  let outcome;
  for (const people of rosters) {
    const { settings, scores } = await runClass(files, { ...(earlier ? { ...rules, earlier } : first), people });
    earlier = settings;
    const row = scores.find(({ submission }) => submission === 'Ada King_1');
    outcome = row?.['points'] || row?.['decision'];
  }
  return outcome;
}

const [fresh, extended] = [worksheet(), worksheet({ Extension: '3 days' })];

test.each<[string, readonly string[], string]>([
  ['survives new worksheets', [extended, fresh, fresh], '20'],
  ['survives the same worksheet', [extended, extended], '20'],
  ["survives a new column with the class's due date", [extended, worksheet({ 'Due date': '2026-12-20 18:00' })], '20'],
  ['survives a worksheet without its student', [extended, 'Identifier,Full name\nParticipant 2,Ben Okri', fresh], '20'],
  ['survives a roster with other ids', ['Name,Extension (days)\nKing Ada,3', fresh], '20'],
  ["that was kept survives another student's", [extended, fresh, worksheet({ Extension: '' })], '20'],
  ['is replaced by a shorter one', [extended, fresh, worksheet({ Extension: '1 day' }), fresh], '18'],
  ['is withdrawn by none', [extended, fresh, worksheet({ Extension: 'none' }), fresh], '16'],
  ['that is cleared holds the mark', [extended, worksheet({ Extension: '' }), fresh], 'held'],
  [
    'that was cleared is withdrawn by none',
    [extended, worksheet({ Extension: '' }), worksheet({ Extension: '0' })],
    '16',
  ],
  ["that can't be read still holds the mark", [worksheet({ Extension: 'yes' }), fresh], 'held'],
  ["that can't be read may be cleared", [worksheet({ Extension: 'yes' }), worksheet({ Extension: '' })], '16'],
  [
    'that fits namesakes holds the mark',
    ['Name,Extension\nAda King,3 days', `${fresh}\nParticipant 2,Ada King,-`],
    'held',
  ],
  [
    "that is gone from Moodle's status holds the mark",
    [worksheet({ Status: 'Extension granted until: 2026-12-23 18:00' }), worksheet({ Status: 'Submitted' })],
    'held',
  ],
])('an extension %s', async (_, rosters, mark) => {
  expect(await markAfter(rosters)).toBe(mark);
});

const entered = worksheet({ 'Submission Time': '2026-12-23 12:00' });

test.each<[string, readonly string[], string]>([
  ['survives new worksheets', [entered, fresh, fresh], '14'],
  ["survives another student's", [entered, fresh, worksheet({ 'Submission Time': '' })], '14'],
  ['is withdrawn by clearing it', [entered, worksheet({ 'Submission Time': '' }), fresh], '16'],
  ['is withdrawn by none', [entered, fresh, worksheet({ 'Submission Time': 'none' }), fresh], '16'],
  ['ends with a resubmission', [entered, worksheet({ 'Last modified (submission)': '2026-12-25 12:00' })], '10'],
])('an entered time %s', async (_, rosters, mark) => {
  expect(await markAfter(rosters)).toBe(mark);
});

test('an extension from before the deadline was given survives', async () => {
  expect(await markAfter([extended, worksheet({ 'Due date': '2026-12-20 18:00' })], {})).toBe('20');
});
