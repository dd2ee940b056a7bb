import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { blankLine, linesOf, type Block } from '../../learning/report/terminal/layout/blocks.ts';
import { pagesOf } from '../../learning/report/terminal/layout/pages.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { pagedScreen } from '../../learning/report/terminal/screen-lines.ts';
import { allDrafts, plannedDrafts, type Draft } from './drafts.ts';
import { COLUMNS } from './render.ts';
import { parseStoredResult } from './stored-result.ts';

/* Lays out each draft's stored result as watch mode does. */

/** A window of 24 rows keeps one for the cursor. */
const STANDARD_ROWS = 23;
const keys: readonly Block[] = [blankLine(), { kind: 'keys', section: 'the keys', lines: ['q quit'] }];

function reportOf({ resultFile }: Draft) {
  const result = parseStoredResult(readFileSync(resultFile, 'utf8'));
  const { blocks, unabridged } = pagedScreen(result, { root: '/book', width: COLUMNS, paint: plain });
  const pagesIn = (rows: number) =>
    pagesOf([...blocks, ...keys], { columns: COLUMNS, rows }, plain, { unabridged: [...unabridged, ...keys] });
  return { unabridged, pagesIn };
}

const named = (drafts: readonly Draft[]) => drafts.map((draft) => [draft.name, draft] as const);

test.for(named(allDrafts))('the pages of %s fit, have every line, and name no flag', ([, draft]) => {
  const { unabridged, pagesIn } = reportOf(draft);
  const whole = linesOf(unabridged).filter(Boolean);
  expect(whole.join('\n')).not.toMatch(/more lines? ran|shown by/);
  const frame = linesOf(unabridged.filter(({ kind }) => ['score', 'headline', 'source'].includes(kind)));
  for (let rows = 16; rows <= 60; rows++) {
    const pages = pagesIn(rows);
    const shown = pages.flat();
    expect(Math.max(...pages.map(({ length }) => length))).toBeLessThanOrEqual(rows);
    expect(shown.join('\n')).not.toContain('--details');
    expect(whole.filter((line) => !shown.includes(line))).toEqual([]);
    expect(pages[0]?.join('\n'), 'A heading has no code below it').not.toMatch(/^ {2}In \w+:\n(?! {2}[ >])/m);
    const bare = pages.slice(1).filter((page) => page.slice(0, -1).every((line) => !line || frame.includes(line)));
    expect(bare, `${rows} rows`).toEqual([]);
  }
});

test.for(named(plannedDrafts))("the first page of %s sets off the lesson's question", ([, draft]) => {
  const [page = []] = reportOf(draft).pagesIn(STANDARD_ROWS);
  expect(page.join('\n')).toMatch(/\n\n! (?:.+\n)+\n[^]*\n\n\? (?:.+\n)+\n? {2}Next, read step/);
});
