import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { isFaultyPlace, placeOf } from '../../grading/results/place.ts';
import { updateAdvice } from '../../testing/update-advice.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { allDrafts, labelledDrafts, plannedDrafts, readmeDraft, type Draft } from './drafts.ts';
import { linesReachableFrom } from './reachable-lines.ts';
import { COLUMNS, render, type Outputs } from './render.ts';
import {
  countLines,
  faultyLinesOn,
  formatScreenFile,
  linesShownOn,
  listingsOn,
  markedLinesOn,
  STEP_SCREEN_LINES_MAX,
} from './screen-file.ts';
import { parseStoredResult, type StoredResult } from './stored-result.ts';

/*
 * Renders each draft's screen and hints from its stored result. After a change to what learners read, run
 * `npm run update -- screens`, and read the diff as a learner would. The texts of checks, rows and code paths are part
 * of the results, so only `gallery.slow.test.ts` notices a change to them.
 */

// These are not snapshots, so that no update can lower them. Raise them when the gallery improves.
const ACCURATE_SCREENS_MIN = 35;
const FAULTY_PLACES_MIN = 22;
const RETOLD_RUNS_MIN = 9;

/** A hint's paragraph or list. A walkthrough is the lesson's, and may be longer. */
const PARAGRAPH_LINES_MAX = 6;

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const rendered = new Map<Draft, Promise<Outputs>>();

function readResultFile({ resultFile }: Draft): string {
  if (!existsSync(resultFile)) expect.fail(`${resultFile} is missing. ${updateAdvice('gallery screens')}`);
  return readFileSync(resultFile, 'utf8');
}

function outputsOf(draft: Draft): Promise<Outputs> {
  const task = tasks.find(({ id }) => id === draft.task) ?? expect.fail(`There is no task ${draft.task}.`);
  const outputs = rendered.get(draft) ?? render(task, parseStoredResult(readResultFile(draft)));
  rendered.set(draft, outputs);
  return outputs;
}

test('every draft has its bugs listed, and no file is left over', () => {
  const files = glob
    .sync('{drafts,planned,readme}/**', { cwd: import.meta.dirname })
    .map((file) => join(import.meta.dirname, file));
  const expected = allDrafts.flatMap(({ source, resultFile, screenFile }) => [
    resultFile,
    screenFile,
    'file' in source && source.file,
  ]);
  expect(files.filter((file) => !expected.includes(file))).toEqual([]);
});

test.for(allDrafts.map((draft) => [draft.name, draft] as const))('%s', async ([, draft]) => {
  const outputs = await outputsOf(draft);
  const { screen, hints } = outputs;
  for (const hint of hints.filter((text) => !/^.*the walkthrough/.test(text))) {
    for (const paragraph of hint.split('\n\n'))
      expect(paragraph.split('\n').length, hint).toBeLessThanOrEqual(PARAGRAPH_LINES_MAX);
    expect(hint).not.toMatch(/\b(trials?|the place|reference|catalogued)\b/);
  }
  expect(hints).not.toEqual([]);
  for (const lines of listingsOn(screen)) expect(lines, screen).toEqual([...new Set(lines)].sort((a, b) => a - b));
  await expect(formatScreenFile(draft, outputs)).toMatchFileSnapshot(draft.screenFile);
});

test.for(plannedDrafts.map((draft) => [draft.name, draft] as const))(
  '%s is short, and marks no line',
  async ([, draft]) => {
    const { screen } = await outputsOf(draft);
    expect(countLines(screen), screen).toBeLessThanOrEqual(STEP_SCREEN_LINES_MAX);
    expect(screen.split('\n').filter((line) => line.length > COLUMNS)).toEqual([]);
    expect(screen).not.toMatch(/✗|> +\d+ \|/);
  },
);

test(`at least ${ACCURATE_SCREENS_MIN} screens show a faulty line`, async () => {
  const missed: string[] = [];
  for (const draft of labelledDrafts)
    if (faultyLinesOn((await outputsOf(draft)).screen, draft).length === 0) missed.push(draft.name);
  expect(
    labelledDrafts.length - missed.length,
    `These screens show no faulty line: ${missed.join(', ')}. Find those that did with \`git diff\`, and fix the grader`,
  ).toBeGreaterThanOrEqual(ACCURATE_SCREENS_MIN);
});

test('a line that a hint begins with is on the screen', async () => {
  const cited: number[] = [];
  for (const draft of allDrafts) {
    const { screen, hints } = await outputsOf(draft);
    // Elsewhere, a number may be a line of the paper's algorithm.
    const lines = Array.from(hints.join('').matchAll(/^ +Line (\d+)/gm), ([, line]) => Number(line));
    expect(linesShownOn(screen), draft.name).toEqual(expect.arrayContaining(lines));
    cited.push(...lines);
  }
  expect(cited).not.toEqual([]);
});

test(`no draft's correct code is marked or called faulty, and at least ${FAULTY_PLACES_MIN} places are proven`, async () => {
  let proven = 0;
  for (const draft of labelledDrafts) {
    const faulty = draft.bugs.flatMap(({ lines }) => lines);
    expect(faulty, draft.name).toEqual(expect.arrayContaining([...markedLinesOn((await outputsOf(draft)).screen)]));
    const place = placeOf(parseStoredResult(readResultFile(draft)));
    if (place?.function === undefined || !isFaultyPlace(place) || !('file' in draft.source)) continue;
    const reachable = linesReachableFrom(readFileSync(draft.source.file, 'utf8'), place.function);
    expect(
      faulty.filter((line) => reachable.includes(line)),
      `${draft.name} blames ${place.function}`,
    ).not.toEqual([]);
    proven++;
  }
  expect(proven).toBeGreaterThanOrEqual(FAULTY_PLACES_MIN);
});

test(`at least ${RETOLD_RUNS_MIN} stories are told by the current narrator`, () => {
  const retold = allDrafts.filter((draft) => (JSON.parse(readResultFile(draft)) as StoredResult).run);
  expect(retold.length, 'Make retell.ts tell a run as a grading does').toBeGreaterThanOrEqual(RETOLD_RUNS_MIN);
});

test("README.md quotes its draft's screen and first hint", async () => {
  const file = join(root, 'README.md');
  const screenBlock = /(?<=^## What a failure looks like\n[^`]*^```\n)[^]*?(?=^```$)/m;
  const hintBlock = /(?<=^If you are stuck.*\n\n```\n)[^]*?(?=^```$)/m;
  const readme = readFileSync(file, 'utf8');
  for (const block of [screenBlock, hintBlock]) expect(readme).toMatch(block);
  const { screen, hints } = await outputsOf(readmeDraft);
  // It leaves out the task's heading and the commands.
  const [failure] = /^✗[^]*\n(?=\n +npx grade hint)/m.exec(screen) ?? expect.fail(`No failure is shown:\n${screen}`);
  const [hint] = /^[^]*\n(?=\n +The next hint)/.exec(hints[0] ?? '') ?? expect.fail('There is only one hint.');
  await expect(readme.replace(screenBlock, () => failure).replace(hintBlock, () => hint)).toMatchFileSnapshot(file);
});
