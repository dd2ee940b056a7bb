import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { adviceFor } from '../../../grading/diagnosis/advice.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { hintsFor } from '../views/hint-sequence.ts';
import type { Progress, RunResult, TaskResult } from '../../../grading/results/model.ts';
import { everyOutcome, withoutRules } from '../../../testing/every-outcome.ts';
import { structureOf } from '../../../testing/markdown-structure.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { isWalkthrough, withoutFolds } from '../../study/folds.ts';
import { smallWorkbook } from '../../../testing/small-workbook.ts';
import { renderFeedback, renderReport } from './page.ts';
import { emptyWorkbook } from '../../study/workbook.ts';
import { plain } from '../terminal/layout/paint.ts';
import { runLines } from '../terminal/run-lines.ts';
import { screenLines } from '../terminal/screen-lines.ts';
import { version } from '../../../../package.json';

const workbook = fileURLToPath(new URL('../../../..', import.meta.url));
const css = readFileSync(`${workbook}/templates/report/report.css`, 'utf8');
const scripts = ['folds.js', 'find.js', 'copy.js', 'strip.js'].map((name) =>
  readFileSync(`${workbook}/templates/report/${name}`, 'utf8'),
);
const withoutScripts = (page: string): string =>
  scripts.reduce((rest, one) => rest.replace(`<script>${one}</script>`, ''), page);

const html = await renderReport('html', everyOutcome, smallWorkbook, workbook);
const markdown = await renderReport('markdown', everyOutcome, smallWorkbook, workbook);
const terminal = runLines(everyOutcome, { root: workbook, width: 100, paint: plain }).join('\n');

test('matches the golden HTML, Markdown and terminal reports', async () => {
  await expect(
    withoutScripts(html)
      .replace(css, '')
      .replace(version, 'VERSION')
      .replace(/sha256-[^']*/g, ''),
  ).toMatchFileSnapshot('../golden/report.html');
  await expect(markdown.replace(version, 'VERSION')).toMatchFileSnapshot('../golden/report.md');
  await expect(`${terminal}\n`).toMatchFileSnapshot('../golden/report.txt');
});

test('terminal, page and Markdown agree on verdicts and points', async () => {
  const matches = (text: string, pattern: RegExp): string[] =>
    Array.from(text.matchAll(pattern), ([, ...groups]) => groups.join(' '));
  const verdicts = matches(terminal, /^ {2}([✓✗·!]) (\S.*?) (?:\(.*\))? *Raft §5.4.2$/gm);
  expect(verdicts).toHaveLength(15);
  // Sort both lists, because the page lists failures first.
  expect(
    matches(html, /<span class="mark"[^>]*>(.)<.*?<span class="name">([^<]*)/g)
      .map(decode)
      .sort(),
  ).toEqual([...verdicts].sort());
  expect(matches(markdown, /^\| ([✓✗·!]) \| (.*?)(?:<br>.*| \(.*\))? \| Raft/gm)).toEqual(verdicts);

  const points = matches(terminal, /^(task-\d+) .*?(\d+ of \d+ tests?, (?:\d+ of \d+ points|no score))$/gm);
  expect(points).toHaveLength(5);
  const pagePoints = matches(
    await renderReport('html', everyOutcome, emptyWorkbook, workbook),
    /<details id="(task-\d+)">[^]*?<span class="task-points">(.*?)</g,
  );
  expect(pagePoints).toEqual(points.map((line) => line.replace(/ \d+ of \d+ tests?,| points$/g, '')));
  expect(matches(markdown, /^### (task-\d+) .*: (\d.*)$/gm)).toEqual(points);
});

test('without a workbook, the terminal, the page and Markdown agree on the total', async () => {
  const [, total] = /^(\d+ of \d+ points) in 5 tasks/m.exec(terminal) ?? [];
  expect(await renderReport('html', everyOutcome, emptyWorkbook, workbook)).toContain(`tests passed, ${total}<`);
  expect(await renderReport('markdown', everyOutcome, emptyWorkbook, workbook)).toContain(
    `## The Consensus: ${total}\n`,
  );
});

const oneFailure = {
  tasks: everyOutcome.tasks
    .slice(0, 1)
    .map((task) => ({ ...task, tests: task.tests.filter(({ verdict }) => verdict !== 'grader-error') })),
};
const withoutRule = { tasks: oneFailure.tasks.map(withoutRules) };
const singleTaskPage = await renderReport('html', oneFailure, smallWorkbook, workbook);

test('starts with the date, the points, and the failure that the terminal shows', async () => {
  const result = { ...everyOutcome, ...oneFailure };
  const screen = runLines(result, { root: workbook, width: 200, paint: plain }, screenLines).join('\n');
  const [, headline = ''] = /^✗ (.*)$/m.exec(screen) ?? [];
  const [, mistake = ''] = /Most likely: (.*)$/m.exec(screen) ?? [];
  expect([headline, mistake]).not.toContain('');
  for (const format of ['html', 'markdown'] as const) {
    const page = await renderReport(format, result, smallWorkbook, workbook, { date: new Date(2027, 0, 2) });
    const [start] = page.split(/id="tasks"|### Tasks/);
    for (const text of ['2 January 2027', 'of 60 points', headline, mistake, 'npx grade watch task-03'])
      expect(decode(start ?? '')).toContain(text);
  }
});

test('lists each task once', () => {
  const [progress = ''] = html.split('id="study"');
  const rows = Array.from(progress.matchAll(/<details id="(task-\d+)"/g), ([, id]) => id);
  expect(rows).toEqual([
    ...new Set(['task-01', 'task-03', 'task-11', ...everyOutcome.tasks.map(({ task }) => task.slice(0, 7))]),
  ]);
});

test("a failure has its hints once, and folds its run and its tests unless it is a class's feedback", async () => {
  expect(singleTaskPage.match(/Hint 1 of 1|npx grade hint/g)).toEqual(['Hint 1 of 1']);
  expect(singleTaskPage.match(/<details class="fold [^>]*>/g)).toEqual([
    '<details class="fold watched">',
    '<details class="fold all-tests">',
  ]);
  const feedback = await renderFeedback('html', oneFailure, workbook, { name: 'Ada', notes: [] });
  expect(feedback).toContain('<details class="fold all-tests" open>');
});

test('the strip has each counted task under its track, with its mark', async () => {
  const tasks = [
    fakeTask('task-01-a', { track: 'Raft', subtrack: 'Logs' }),
    fakeTask('task-02-b', { track: 'Raft', subtrack: 'Stores' }),
    fakeTask('task-03-c', { subtrack: 'Paxos' }),
    fakeTask('leases'),
  ];
  const progress = { 'task-01-a': { best: 20, last: 20 }, 'task-02-b': { best: 5, last: 5 } };
  const page = await renderReport('html', { tasks: [] }, { ...emptyWorkbook, tasks, progress }, workbook);
  const [strip = ''] = /<section class="strip"[^]*?<\/section>/.exec(page) ?? [];
  const items = strip.matchAll(/<p>(.*)<\/p>|href="#(.*?)".*?task-mark is-([\w-]+)/g);
  expect(Array.from(items, ([, track, id, mark]) => track ?? `${id} ${mark}`)).toEqual([
    'Raft',
    'task-01 solved',
    'task-02 begun',
    'Paxos',
    'task-03 not-begun',
  ]);
});

test("a new learner's card links to the introduction and the first lesson", async () => {
  const linksIn = async (progress: Progress): Promise<readonly string[]> => {
    const page = await renderReport('html', { tasks: [] }, { ...smallWorkbook, progress }, workbook);
    return Array.from(page.matchAll(/class="action" href="(.*?)"/g), ([, href = '']) => href);
  };
  expect(await linksIn({})).toEqual(['../tasks/README.md', '../tasks/task-01-log-replication/README.md']);
  expect(await linksIn(smallWorkbook.progress)).toEqual([]);
});

test.each(['html', 'markdown'] as const)(
  "a finished workbook's %s says what is built and what to try",
  async (format) => {
    const tasks = [
      fakeTask('task-01-log-replication', { product: 'A store of logs', part: 'store' }),
      fakeTask('leases', { title: 'Leader leases', product: 'A lease' }),
    ];
    const progress = { 'task-01-log-replication': { best: 20, last: 20 } };
    const page = await renderReport(format, { tasks: [] }, { ...smallWorkbook, tasks, progress }, workbook);
    const [ending = ''] = page.slice(page.indexOf('All tasks are solved.')).split(/<\/section>|### Tasks/);
    for (const text of [
      'A store of logs',
      'npx grade cluster task-01 --interactive',
      'Leader leases',
      'interview-route.md',
    ])
      expect(ending).toContain(text);
    expect(ending).not.toContain('A lease');
    expect(format === 'html' ? ending : page).toContain('numbers are sorted as text');
  },
);

test('shows only results, with no file links, when there is no output path', async () => {
  const page = await renderReport('html', everyOutcome, emptyWorkbook, workbook);
  expect(page).toContain('survives Figure 8');
  expect(page).not.toMatch(/id="study"|<nav|href="(?!#)/);
});

test('nests each hint inside the previous one and each answer inside its question', async () => {
  const page = await renderReport('html', withoutRule, smallWorkbook, workbook);
  const enclosingSummaries = (text: string): string[] => {
    const before = page.slice(0, page.indexOf(text)).split(/(?=<details)|(?<=<\/details>)/);
    const open: string[] = [];
    for (const piece of before) {
      if (piece.startsWith('<details')) open.push(/<summary>(.*?)<\/summary>/.exec(piece)?.[1] ?? '');
      if (piece.endsWith('</details>')) open.pop();
    }
    return open.filter((summary) => summary !== '');
  };
  const hints = ['Hint 1 of 2: the rule', 'Hint 2 of 2: the fix'];
  expect(enclosingSummaries('Copies of the current term count.')).toEqual(hints.slice(0, 1));
  expect(enclosingSummaries('Ask for the term.')).toEqual(hints);
  expect(enclosingSummaries('Three, for any two majorities').at(-1)).toBe(
    'How many of <code>5</code> &lt;servers&gt; are a majority? <span class="note">core</span>',
  );
});

test.each([html, singleTaskPage])('the page is well formed and its internal links resolve', (page) => {
  const open: string[] = [];
  for (const { name, isEnd } of tagsOf(page)) {
    if (isEnd) expect(open.pop()).toBe(name);
    else if (!['!doctype', 'meta', 'br', 'input'].includes(name)) open.push(name);
  }
  expect(open).toEqual([]);
  const ids = Array.from(page.matchAll(/ id="([^"]*)"/g), ([, id]) => id);
  expect(new Set(ids).size).toBe(ids.length);
  const targets = Array.from(page.matchAll(/ (?:href="#|aria-labelledby=")([^"]*)"/g), ([, target]) => target);
  expect(targets.length).toBeGreaterThan(5);
  expect(ids).toEqual(expect.arrayContaining(targets));
});

test('the page loads nothing, and runs nothing but its own scripts', () => {
  const hashes = scripts.map((script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`);
  expect(html).toContain(
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src ${hashes.join(' ')}">`,
  );
  const rest = withoutScripts(html);
  expect(rest).not.toMatch(
    /\b(?:src|srcset|action)=|href="(?!#|\.\.\/tasks\/)|url\(|@import|\/\/|<(?:script|link|iframe|object|embed|base)\b|\son\w+=/i,
  );
});

test.each(['light', 'dark'])('all text in the %s scheme has a contrast ratio of at least 4.5', (scheme) => {
  const [light = '', dark = ''] = css.split('@media (prefers-color-scheme: dark)');
  const colors = Object.fromEntries(
    Array.from((scheme === 'light' ? light : dark).matchAll(/--(\w+): (#\w{6});/g), ([, name = '', color = '']) => [
      name,
      luminance(color),
    ]),
  );
  const contrasts = ['ink', 'quiet', 'link', 'good', 'bad', 'open'].flatMap((text) =>
    ['paper', 'card', 'code'].map((background) => {
      const [less = NaN, more = NaN] = [colors[text] ?? NaN, colors[background] ?? NaN].sort((a, b) => a - b);
      return { text, ground: background, contrast: (more + 0.05) / (less + 0.05) };
    }),
  );
  expect(contrasts.filter(({ contrast }) => !(contrast >= 4.5))).toEqual([]);
});

const hostile = [
  '1. <script>alert(1)</script><img src=x onerror=alert(1)>" onclick="x\' {{title}} {{{title}}} {{/each}} &lt;',
  '```',
  '',
  '# a | b \\| ``` ````` ` ~~~ *c* _d_ [e](javascript:f) ![g](//h.example) <!-- </details></pre></code></summary>',
  '- \u202e\u2066\u200b\u001b[31m\r\u0000 @octocat #12 https://evil.example www.evil.example $i$',
].join('\n');

test('escapes hostile learner text in HTML', async () => {
  const page = await renderReport('html', resultWithText(hostile), smallWorkbook, workbook);
  const harmless = await renderReport('html', resultWithText('harmless'), smallWorkbook, workbook);
  expect(tagsOf(page).map(({ text }) => text)).toEqual(tagsOf(harmless).map(({ text }) => text));
  expect(page).toContain('{{title}} {{{title}}} {{/each}} &amp;lt;');
  expect(page).toContain('\\u{202e}\\u{2066}');
  expect(page).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u200b\u202a-\u202e\u2066-\u2069]/);
});

test('escapes hostile learner text in Markdown', async () => {
  const document = await renderReport('markdown', resultWithText(hostile), smallWorkbook, workbook);
  const harmless = await renderReport('markdown', resultWithText('harmless'), smallWorkbook, workbook);
  expect(structureOf(document)).toEqual(structureOf(harmless));
  expect(document).toContain('{{title}} {{{title}}} {{/each}}');
  expect(document).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u200b\u202a-\u202e\u2066-\u2069]/);
});

test('the Markdown reads as plain text, and has only points in the column for points', () => {
  expect(markdown).not.toMatch(/&#?\w+;/);
  expect(markdown).toContain('| task-11 Paxos <1> |  | 0 of 20 | not begun (after 3) |');
});

/** Returns `everyOutcome` with each string that a learner or task controls replaced. */
function resultWithText(replacement: string): RunResult {
  const preservedKeys = ['verdict', 'kind', 'finding', 'task'];
  const text = JSON.stringify(everyOutcome, (key, value: unknown) =>
    typeof value === 'string' && !preservedKeys.includes(key) ? replacement : value,
  );
  return JSON.parse(text) as RunResult;
}

interface Tag {
  readonly text: string;
  readonly name: string;
  readonly isEnd: boolean;
}

function tagsOf(page: string): readonly Tag[] {
  const body = withoutScripts(page).replace(/<style>[^]*<\/style>/, '');
  const tags = Array.from(body.matchAll(/<(\/?)([^\s>]*)[^>]*>/g), ([text, slash, name = '']) => ({
    text,
    name,
    isEnd: slash === '/',
  }));
  // No angle brackets may remain outside tags.
  expect(body.replace(/<\/?[a-z!][^<>]*>/g, '')).not.toMatch(/[<>]/);
  return tags;
}

function decode(text: string): string {
  return text.replaceAll('&#x27;', "'").trim();
}

/** Relative luminance as WCAG 2.2 defines it. */
function luminance(color: string): number {
  const [r = 0, g = 0, b = 0] = [1, 3, 5]
    .map((at) => parseInt(color.slice(at, at + 2), 16) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

test('draws the client history in every format and escapes it in HTML', async () => {
  const [task] = everyOutcome.tasks;
  const read = {
    client: 'C1',
    call: 'read <k>',
    result: '1',
    isTelling: true,
    invokedAt: 0,
    returnedAt: 1,
    isWrong: true,
  };
  const history = {
    key: '<k>',
    sentence: 'It must be 2 & no less.',
    got: '1',
    expected: '2',
    shown: [read],
    others: 0,
    claim: 'Nothing explains this.',
  };
  const tests = [
    {
      name: 'reads',
      suite: 'unit',
      source: 'Raft §8',
      points: 1,
      verdict: 'fail',
      failure: fakeFailure({ summary: 'Stale.', history }),
      runs: 1,
      events: 1,
    },
  ] as const;
  const result: RunResult = {
    ...everyOutcome,
    tasks: [{ ...task, task: 'task-10-kv', title: 'KV', file: 'x.ts', tests, points: 0, maxPoints: 1 }],
  };
  const bar = 'C1  ┝━━read <k> → 1━━┥';
  expect(runLines(result, { root: workbook, width: 100, paint: plain }).join('\n')).toContain(bar);
  expect(await renderReport('markdown', result, smallWorkbook, workbook)).toContain(bar);
  const page = await renderReport('html', result, smallWorkbook, workbook);
  expect(page).toContain('C1  ┝━━read &lt;k&gt; → 1━━┥');
  expect(page).toContain('It must be 2 &amp; no less.');
});

test("the last hint has the step's formatted walkthrough, unless the edition withholds it", async () => {
  const result = steppedResult('+ -');
  const lesson = ['Write', 'Extend']
    .map((title, i) => `### Step ${i + 1}: ${title}\n\n<details>\n<summary>Walkthrough</summary>\n\n`)
    .map((opening, i) => `${opening}Do **part ${i + 1}**.\n\n</details>\n`)
    .join('\n');
  const steps = (result.steps ?? []).map(({ title, functions }) => ({ title, functions: [...functions] }));
  const pageWith = (text: string) => {
    const edition = { ...emptyWorkbook, tasks: [fakeTask(result.task, { steps })] };
    return renderReport('html', { tasks: [result] }, { ...edition, lessons: new Map([[result.task, text]]) }, workbook);
  };
  const whole = await pageWith(lesson);
  expect(whole).toMatch(/Hint 1 of 1: the walkthrough of step 2<(?:(?!<\/details>)[^])*Do <strong>part 2<\/strong>/);
  expect(whole).not.toContain('part 1');
  const withheld = await pageWith(withoutFolds(lesson, isWalkthrough));
  expect(withheld).toContain('Hint 1 of 1: what to read');
  expect(withheld).not.toMatch(/walkthrough|part 2/i);
});

test('the common mistakes start with the most important ones', async () => {
  const mistakes = smallWorkbook.mistakes.flatMap((one) => [one, { ...one, id: 'L9-NEVER', title: 'the log grows' }]);
  const page = await renderReport('html', everyOutcome, { ...smallWorkbook, mistakes }, workbook);
  const summaries = page.slice(page.indexOf(' id="mistakes"'), page.indexOf('</main>')).match(/<summary>.*/g) ?? [];
  expect(summaries.slice(1, 3)).toEqual([
    expect.stringContaining('The most important'),
    expect.stringContaining('the log grows'),
  ]);
});

test('opens the hints that the terminal has shown for this failure', async () => {
  const result = withoutRule.tasks[0] as TaskResult;
  const advice = adviceFor(result) as Parameters<typeof hintsFor>[1];
  const id = hintsFor(result, advice, { catalogue: smallWorkbook })?.id ?? '';
  const openHints = async (mistake: string, step: number): Promise<number> => {
    const hintRecords = { [result.task]: { mistake, step } };
    const page = await renderReport('html', withoutRule, smallWorkbook, workbook, { hintRecords });
    return page.split('<details class="hint" open>').length - 1;
  };
  expect([await openHints(id, 1), await openHints(id, 4), await openHints('another failure', 2)]).toEqual([1, 2, 0]);
});

test("links to the current step of the lesson's rendered page, except in a class's feedback", async () => {
  const result = { ...steppedResult('+ + . .'), task: 'task-01-log-replication' };
  // Any existing file can stand for the page.
  const lessonPages = new Map([[`tasks/${result.task}/README.md`, 'LICENSE']]);
  const page = await renderReport('html', { tasks: [result] }, smallWorkbook, workbook, { lessonPages });
  expect(page).toContain('<a href="../LICENSE#step-3">read step 3</a>');
  const feedback = await renderFeedback('html', { tasks: [result] }, workbook, { name: 'Ada', notes: [] });
  expect(feedback).toContain('read step 3');
  expect(feedback).not.toMatch(/href="(?!#)/);
});

test('asks for a new grading of a solved task that has gained a test', async () => {
  const result = steppedResult('+ + + +');
  const page = await renderReport(
    'html',
    { tasks: [result] },
    { ...emptyWorkbook, tasks: [fakeTask(result.task)] },
    workbook,
  );
  expect(page).toContain('Next: grade it again, because its tests have changed.');
  expect(page).toContain('<strong>The tests of task-01 have changed since it was graded.</strong>');
});
