import { expect, test } from 'vitest';
import { describeLostExtensions } from '../deadlines/lost-extensions.ts';
import { describeMarkChanges, readScoreRows } from '../output/mark-changes.ts';
import { findOthersDisplaced } from './partial-regrade.ts';
import { runClass } from '../testing/run-class.ts';

const people = 'Name,Login\nAda King,ada\nBen Okri,ben\nCem Öz,cem\nDana Li,dana\nEve Novak,eve\n';
const first = await runClass({ 'ada/one.ts': 10, 'ben/one.ts': 20, 'cem/one.ts': 0, 'dana/one.ts': 5 }, { people });

test('lists changed marks with the losses first, and follows a renamed submission', async () => {
  const { out } = await runClass(
    { 'ada/one.ts': 20, 'ben/one.ts': 9, 'Dana Li/one.ts': 5, 'eve/one.ts': 1 },
    { people },
  );
  expect(describeMarkChanges(await readScoreRows(first.out), await readScoreRows(out))).toEqual([
    'Marks removed: Cem Öz 0 → no mark.',
    'Marks lowered: Ben Okri 20 → 9.',
    'Marks raised: Ada King 10 → 20.',
    'Marks added: Eve Novak no mark → 1.',
  ]);
});

test('--only accepts its own rename and a late file, but not the loss of another mark', async () => {
  const folders = ['Ada King', 'ben', 'ben_final', 'dana', 'eve'];
  const { settings } = await runClass(Object.fromEntries(folders.map((name) => [`${name}/one.ts`, 1])), { people });
  expect(findOthersDisplaced(['Ada King'], settings, first.settings)).toEqual(['Ben Okri', 'Cem Öz']);
});

test('names a lost extension, even before the student has submitted', async () => {
  const settingsWith = async (rows: string) =>
    (await runClass({ 'ada/one.ts': 1 }, { people: `Login,Extension\n${rows}`, due: '2026-12-20' })).settings;
  const earlier = await settingsWith('ada,1 day\nben,2 days\ncem,2026-12-20');
  expect(describeLostExtensions(earlier.roster, earlier)).toEqual([]);
  expect(describeLostExtensions(earlier.roster, await settingsWith('ada,3 days\nben,\ncem,'))).toEqual([
    expect.stringContaining('gone: ben had "2 days". To restore'),
  ]);
});

test.each([
  ['is unclear', 'Login,Extension\nada,09/11/2026'],
  ["can't be read", 'Login,Extension\nada,until Monday'],
  ['has another spelling of the login', 'Login,Extension\nADA,3 days'],
  ['has only the name, in another order', 'Name,Extension\nKing Ada,3 days'],
])('an extension is not gone if its row %s', async (_name, roster) => {
  const settingsWith = async (csv: string) =>
    (await runClass({ 'ada/one.ts': 1 }, { people: csv, due: '2026-11-06' })).settings;
  const earlier = await settingsWith('Name,Login,Extension\nAda King,ada,2026-11-09');
  expect(describeLostExtensions(earlier.roster, await settingsWith(roster))).toEqual([]);
});
