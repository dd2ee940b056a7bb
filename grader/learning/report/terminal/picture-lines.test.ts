import { expect, test } from 'vitest';
import { plain } from './layout/paint.ts';
import { pictureLines } from './picture-lines.ts';
import { widthOf } from './layout/wrap.ts';

const picture = {
  header: ['', 'locked', 'prevotes, round 0', 'precommits, round 0', ''],
  rows: [
    ['S1', 'A (round 0)', 'A: S1 S3, nil: S2 S4', 'A: S1, nil: S2 S3', 'proposer'],
    ['S3 S4', '–', 'A: S1', 'nil: S3', ''],
  ],
  legend: 'A quorum has more than two thirds of the voting power.',
};

test.each([36, 56, 76])('keeps every cell below its heading in %i columns', (width) => {
  const lines = pictureLines({ picture, history: null }, { width, paint: plain });
  expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(width);
  for (const column of [1, 2, 3]) {
    const heading = picture.header[column] ?? '';
    const top = lines.findIndex((line) => line.includes(heading));
    const cells = lines.slice(top + 1, top + 3).map((line) => line.slice(lines[top]?.indexOf(heading)).split('  ')[0]);
    expect(cells).toEqual(picture.rows.map((row) => row[column]));
  }
  expect(lines.join('\n')).toMatch(/^S1 .* proposer$/m);
});
