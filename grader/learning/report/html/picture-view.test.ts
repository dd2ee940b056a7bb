import { expect, test } from 'vitest';
import type { PictureLogs, RunPicture } from '../../../explain/diagram/picture.ts';
import { pictureTable } from './picture-view.ts';

const TEXT: RunPicture = {
  header: ['index', ' 1', ' 2', ''],
  rows: [
    ['S1', '[1]', ' 2*', 'leads term 2'],
    ['S2 S3', '[1]', '', ''],
  ],
  legend: 'Entries show their term. [ ] committed, * not on disk.',
};

test('draws logs from their entries, with a key to the kinds that occur', () => {
  const first = { text: '1', era: 1, status: 'committed' } as const;
  const logs: PictureLogs = {
    entries: [
      [first, { text: '2', era: 2, status: 'unwritten' }],
      [first, null],
    ],
    committedName: 'chosen',
    legend: 'Entries show their term.',
  };
  const { columns, rows, key, legend } = pictureTable({ ...TEXT, logs });
  expect([columns, legend]).toEqual([['1', '2'], logs.legend]);
  expect(rows.map(({ cells }) => cells[1])).toEqual([
    [{ text: '2', classes: 'log-entry is-unwritten era-2', meaning: 'not on disk' }],
    [],
  ]);
  expect(key.map(({ meaning }) => meaning)).toEqual(['chosen', 'not on disk']);
});

test('keeps the text and legend of a stored picture that has no entries', () => {
  const { isLog, rows, legend } = pictureTable(TEXT);
  expect([isLog, legend]).toEqual([false, TEXT.legend]);
  expect(rows[0]).toMatchObject({ name: 'S1', cells: [[{ text: '[1]' }], [{ text: ' 2*' }]], remark: 'leads term 2' });
});

test('colours the items of a list by their era', () => {
  const { rows } = pictureTable({
    header: ['', 'terms', ''],
    rows: [['S1', '… 5 × 7', '']],
    legend: '',
    lists: [{ terms: [{ text: '…' }, { text: '5 × 7', era: 5 }] }],
  });
  expect(rows[0]?.cells[0]?.map(({ classes }) => classes)).toEqual(['', 'era-cell era-5']);
});
