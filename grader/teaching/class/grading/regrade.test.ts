import { expect, test } from 'vitest';
import { describeMarkChanges, readScoreRows } from '../output/mark-changes.ts';
import { findOthersDisplaced } from './partial-regrade.ts';
import { runClass } from '../../../testing/class/run-class.ts';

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
