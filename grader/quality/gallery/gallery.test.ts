import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { updateAdvice } from '../../testing/update-advice.ts';
import { discover } from '../../workbook/discover.ts';
import { allDrafts, labelledDrafts, plannedDrafts, readmeDraft, type Draft } from './drafts.ts';
import { COLUMNS, render, type Outputs } from './render.ts';
import { countLines, faultyLinesOn, formatScreenFile, linesShownOn, STEP_SCREEN_LINES_MAX } from './screen-file.ts';
import { parseStoredResult, type StoredResult } from './stored-result.ts';

/*
 * Renders each draft's screen and hints from its stored result. After a change to what learners read, run
 * `npm run update -- screens`, and read the diff as a learner would. The texts of checks, rows and code paths are part
 * of the results, so only `gallery.slow.test.ts` notices a change to them.
 */

// These are not snapshots, so that no update can lower them. Raise them when the gallery improves.
const ACCURATE_SCREENS_MIN = 36;
const RETOLD_RUNS_MIN = 9;

/** The second hint may have both the trial and the rule. The third may be a whole walkthrough. */
const HINT_LINES_MAX = [6, 8];

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const rendered = new Map<Draft, Promise<Outputs>>();

function readResultFile({ resultFile }: Draft): string {
  if (!existsSync(resultFile)) expect.fail(`${resultFile} is missing. ${updateAdvice('gallery')}`);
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
  for (const [i, linesMax] of HINT_LINES_MAX.entries())
    expect(hints[i]?.split('\n\n')[1]?.split('\n').length, hints[i]).toBeLessThanOrEqual(linesMax);
  const shown = linesShownOn(screen);
  const mentioned = [...hints.join(' ').matchAll(/(?:at|check|see)\s+line\s+(\d+)/g)].map(([, line]) => Number(line));
  if (shown.length > 0) expect(shown).toEqual(expect.arrayContaining(mentioned));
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

test(`at least ${RETOLD_RUNS_MIN} stories are told by the current narrator`, () => {
  const retold = allDrafts.filter((draft) => (JSON.parse(readResultFile(draft)) as StoredResult).run);
  expect(retold.length, 'Make retell.ts tell a run as a grading does').toBeGreaterThanOrEqual(RETOLD_RUNS_MIN);
});

test('README.md quotes its draft’s screen', async () => {
  const file = join(root, 'README.md');
  const block = /(?<=^## What a failure looks like\n[^`]*^```\n)[^]*?(?=^```$)/m;
  const readme = readFileSync(file, 'utf8');
  expect(readme).toMatch(block);
  const { screen } = await outputsOf(readmeDraft);
  // It leaves out the task's heading and the commands.
  const [failure] = /^✗[^]*\n(?=\n +npx grade hint)/m.exec(screen) ?? expect.fail(`No failure is shown:\n${screen}`);
  await expect(readme.replace(block, () => failure)).toMatchFileSnapshot(file);
});
