import { expect, test } from 'vitest';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { readFailingSeeds, saveFailingSeed } from './fuzz-seeds.ts';

const book = emptyWorkbook();

test('keeps each stored seed once, whichever forms the file has', async () => {
  const tasks = { one: [10_000_000_007, 3, 7, 20_000_000_005, 14_294_967_295], other: [10_000_000_002] };
  book.write('.grade/fuzz.json', JSON.stringify({ version: 1, tasks }));
  expect(await readFailingSeeds(book.root, 'one')).toEqual([7, 3, 5, 4_294_967_295]);
  expect(await saveFailingSeed(book.root, 'one', 5)).toBeNull();
  expect(await readFailingSeeds(book.root, 'one')).toEqual([5, 7, 3, 4_294_967_295]);
  expect(await readFailingSeeds(book.root, 'other')).toEqual([2]);
});
