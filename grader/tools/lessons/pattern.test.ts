import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { firstStepOf } from '../../grading/results/lesson-steps.ts';
import { foldsOf, isWalkthrough, withoutFolds } from '../../learning/study/folds.ts';
import { parseMarkdown, type Block } from '../../base/markdown/markdown.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { releasedTasks } from './released-tasks.ts';

/** These tasks ask for an argument, an attack, a measurement or a design, and have no simple version to break. */
const WITHOUT_TRAP = ['task-13', 'task-15', 'task-16', 'task-19', 'whole-raft'];
const TERMINAL_LINE = '**In a terminal:**';

/** Matches a test's explanation, in a string or a comment, that concerns an `await` of the submission. */
const AWAIT_REASON = /\b(?:an|any|every) await\b|\bcode (?:that )?a?waits\b/;

const lessons = releasedTasks.map((task) => ({
  ...task,
  lesson: readFileSync(join(task.folder, 'README.md'), 'utf8'),
}));

const textsOf = ({ text, token, children }: Block): string[] => [text || token.content, ...children.flatMap(textsOf)];

/** Returns each step's list under "Your code must". */
const requirementsOf = (lesson: string): string[] =>
  Array.from(lesson.matchAll(/^\*\*Your code must:\*\*\n\n([^]*?)\n\n/gm), ([, list = '']) =>
    list.replaceAll(/\s+/g, ' '),
  );

test.each([
  ['task-01', 3, /`await`.*still leads the same term/],
  ['task-02', 3, /`await`.*previous entry/],
  ['task-07', 3, /below its client's highest.*session unchanged/],
  ['task-12', 4, /`keyOf\(/],
])('%s states a rule of the tests of step %i in that step', (task, step, rule) => {
  const { lesson = '' } = lessons.find(({ id }) => shortId(id) === task) ?? {};
  expect(requirementsOf(lesson)[step - 1]).toMatch(rule);
});

test("whole-raft's first walkthrough clears the vote with a higher term", () => {
  const { lesson = '' } = lessons.find(({ id }) => id === 'whole-raft') ?? {};
  expect(foldsOf(lesson).find(isWalkthrough)?.body).toMatch(/higher term[^]*clears\s+`votedFor`/);
});

describe.each(lessons)('the lesson of $id', ({ id, folder, manifest, lesson }) => {
  const { steps = [], tests } = manifest;
  const folds = foldsOf(lesson);

  test('states what each step must guarantee, and folds how', () => {
    const sections = withoutFolds(lesson, () => true).split(/^#+ /m);
    const stepTexts = sections.filter((section) => section.startsWith('Step '));
    expect(stepTexts.filter((text) => !text.includes('\n\n**Your code must:**\n\n- '))).toEqual([]);
    expect(folds.filter(isWalkthrough).map(({ step }) => step)).toEqual(steps.map((_, i) => i + 1));
  });

  test('requires a new check after an await in a step, and not under Details', () => {
    const hidden = join(folder, 'hidden');
    const isTested = readdirSync(hidden)
      .filter((file) => file.endsWith('.ts'))
      .some((file) => AWAIT_REASON.test(readFileSync(join(hidden, file), 'utf8')));
    if (isTested) expect(requirementsOf(lesson).join('')).toMatch(/`await`|as soon as a command finishes/);
    const details = /^## Details$[^]*?^## /m.exec(lesson)?.[0] ?? '';
    expect(details.replaceAll(/\s+/g, ' ')).not.toMatch(/\bcheck\b[^.]*\b(?:again|afterwards|still)\b/i);
  });

  test('ends with a short list of its rules', () => {
    const { summary, body = '' } = folds.at(-1) ?? {};
    expect(summary).toBe('The rules');
    expect([4, 5, 6, 7]).toContain(body.match(/^- /gm)?.length);
    expect(lesson).toMatch(/<\/details>\n$/);
  });

  test('is complete without its walkthroughs', () => {
    expect(withoutFolds(lesson, isWalkthrough)).not.toMatch(/walkthrough/i);
  });

  test('lets the grader break a simple version before it explains why', () => {
    const traps = steps.flatMap(({ question }, i) => (question ? i + 1 : []));
    expect(traps.length > 0).toBe(!WITHOUT_TRAP.includes(shortId(id)));
    const explained = folds.filter(({ summary }) => summary === 'Why this fails').map(({ step }) => step);
    expect(new Set(explained)).toEqual(new Set(traps));
    expect(
      traps.filter((step) => steps[step - 1]?.functions.some((name) => firstStepOf(name, steps) === step)),
    ).toEqual([]);
    for (const [i, { example }] of steps.entries())
      if (example !== undefined) expect(tests.find(({ name }) => name === example)?.step).toBe(i + 1);
  });

  test('estimates its time', () => {
    expect(lesson).toMatch(/^\*\*Estimated time:\*\* \d/m);
  });

  test('keeps commands in marked lines, except for the puzzles, which the site links', () => {
    const texts = parseMarkdown(lesson.replaceAll(/`npx grade play --puzzle [\w-]+`/g, '')).blocks.flatMap(textsOf);
    const withCommands = texts.filter((text) => /\bnpx |\bnpm |`grade /.test(text));
    expect(withCommands.filter((text) => !text.startsWith(TERMINAL_LINE))).toEqual([]);
    // The site replaces the first of these lines.
    expect(lesson).toContain(`## Steps\n\n${TERMINAL_LINE}`);
    expect(withCommands.filter((text) => !text.includes('--interactive')).length).toBeLessThanOrEqual(2);
  });
});
