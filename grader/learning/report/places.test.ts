import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { CallPath } from '../../explain/recorder/call-path.ts';
import type { Place } from '../../explain/findings.ts';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import { loadResult } from '../progress/stored-result/load-result.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { emptyWorkbook } from '../study/workbook.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { githubAnnotations } from './formats/github.ts';
import { reportCard } from './formats/report-card.ts';
import { renderReport } from './html/page.ts';
import { plain } from './terminal/layout/paint.ts';
import { screenLines } from './terminal/screen-lines.ts';
import { taskLines } from './terminal/task-lines.ts';
import { FAULT_LEAD } from './views/shared-texts.ts';
import { nextView } from './views/next-view.ts';
import { standingOfResult } from './views/standing.ts';
import { taskView } from './views/view.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const options = { root, width: 100, paint: plain };

const lines = [21, 22, 23].map((line) => ({ line, lastLine: line, depth: 0, text: `statement${line};`, notes: [] }));
const path = { excerpt: [{ functions: ['first'], firstLine: 20, lines }], calls: [], uncalled: [], usedFields: [] };
const chain = { functions: [], changed: [], changedDuringWait: [] };
const call: Place = { kind: 'call', proof: 'trial', function: 'first' };
const slip: Place = { ...call, kind: 'line', proof: 'slip', line: 22 };

function resultWith(failure: FailureFields, rest: Partial<TaskResult> = {}, marks = '-'): TaskResult {
  const result = steppedResult(marks);
  const tests = result.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ ...one.failure, ...failure }) } : one,
  );
  const signals = [{ kind: 'code', says: 'it is written so', line: 23 }] as const;
  return { ...result, tests, diagnoses: [{ mistake: 'X', title: 'it forgets', signals }], ...rest };
}

const screenOf = (result: TaskResult): string => screenLines(taskView(result, root), options).join('\n');
const markedIn = (text: string): number[] => Array.from(text.matchAll(/> +(\d+) \|/g), ([, line]) => Number(line));

function annotatedLines(result: TaskResult): number[] {
  const annotations = githubAnnotations(reportCard({ tasks: [result] }, root));
  expect(annotations).toContain('most likely');
  return Array.from(annotations.matchAll(/,line=(\d+)/g), ([, line]) => Number(line));
}

async function reportsOf(result: TaskResult): Promise<string[]> {
  const render = (format: 'html' | 'markdown') => renderReport(format, { tasks: [result] }, emptyWorkbook, root);
  const page = (await render('html')).replaceAll(/<(style|script)>[^]*?<\/\1>|<[^>]*>/g, '').replaceAll('&gt;', '>');
  return [screenOf(result), taskLines(result, options).join('\n'), await render('markdown'), page];
}

describe.for<[string, Place | undefined, marked: number[], opened: number[]]>([
  ['a line', slip, [22], [22]],
  ['a call', call, [], [20]],
  ['a function', { ...call, kind: 'function' }, [], [20]],
  ['nothing', undefined, [], []],
])('if %s is proven', ([, place, marked, opened]) => {
  const result = resultWith({ path, ...(place && { place }) });

  test('every report lists the code, and marks only a proven line', async () => {
    for (const text of await reportsOf(result)) {
      expect(text).toContain('statement22;');
      expect([...new Set(markedIn(text))]).toEqual(marked);
      expect(text.includes(`${FAULT_LEAD} in first`)).toBe(place !== undefined && place.kind !== 'function');
    }
  });

  test('the annotations and “Next” point at the proven line, or else at the start of the proven function', () => {
    expect(annotatedLines(result)).toEqual(opened);
    const named = place && place.kind !== 'line' ? 'first in ' : '';
    expect(nextView(result, root)?.sentence).toBe(`Next: open ${named}${['a.ts', ...opened].join(':')}.`);
  });
});

test.for<[string, Place]>([
  ['reads what earlier calls left', { ...call, readsEarlierData: true }],
  ['throws', { ...slip, proof: 'throw' }],
  ['loops', { ...slip, proof: 'endless-loop' }],
])('a call that %s is only where the failure shows', async ([, place]) => {
  for (const text of await reportsOf(resultWith({ path: { ...path, chain }, place }))) {
    expect(text).toContain('The failure shows in first');
    expect(text).not.toContain(FAULT_LEAD);
    expect(markedIn(text)).toEqual([]);
  }
});

describe('a stored result of an earlier release', () => {
  const frame = {
    marks: [22, 21].map((line) => ({ line, function: 'first', notes: ['n = 4'] })),
    source: lines.map(({ line, text }) => ({ line, text })),
  };
  const cause = { function: 'first', line: 20, lines: [22, 21] };
  const loaded = (failure: FailureFields) => loadResult(resultWith(failure, { cause })) ?? expect.fail();

  test('names none of its suspect lines', async () => {
    const result = loaded({ frame });
    for (const text of await reportsOf(result)) {
      expect(text).toContain('It is wrong.');
      expect(text).not.toMatch(/statement2|a\.ts:2[12]|line 2[12]/);
    }
    expect(annotatedLines(result)).toEqual([20]);
  });

  test('still quotes the line that threw', () => {
    const location = { file: 'a.ts', line: 21, column: 3 };
    const screen = screenOf(loaded({ frame, error: { name: 'TypeError' }, location }));
    expect(screen.match(/statement\d+/g)).toEqual(['statement21']);
  });
});

describe('a trap that fails as the simple version does', () => {
  const planned = resultWith({ path, place: slip }, { isPlannedFailure: true }, '+ + + -');

  test('is called planned, and lists its call without the answer', () => {
    expect(screenOf(planned)).toMatch(/is planned[^]*Why\?[^]*In first[^]*statement22;/);
    for (const text of [FAULT_LEAD, 'it forgets', '> 22']) expect(screenOf(planned)).not.toContain(text);
    expect(standingOfResult(planned).state).toBe('planned');
  });

  test('is planned only on a condition, and shows its place, if the learner may have attempted it', async () => {
    const attempted: TaskResult = { ...planned, mayBeAttempted: true };
    expect(screenOf(attempted)).toMatch(/Unless you have attempted this step[^]*Why\?[^]*> 22/);
    for (const text of await reportsOf(attempted)) expect(text).not.toMatch(/Planned failure|is planned:|is next/i);
    expect(standingOfResult(attempted)).toMatchObject({ state: 'planned', question: '' });
    expect(standingOfResult(attempted).steps[3]).toMatchObject({ mark: '!', status: 'failing, perhaps as planned' });
  });

  test.each([{}, { mayBeAttempted: true } as const])('leaves the mistake to the hints, with %o', async (fields) => {
    const diagnoses = [{ mistake: 'TRAP', title: 'the answer', signals: [] }];
    const result: TaskResult = { ...planned, ...fields, diagnoses };
    for (const text of await reportsOf(result)) expect(text).not.toContain('the answer');
    // The site's Result panel renders this view.
    expect(taskView(result, '/book').diagnoses).toEqual([]);
  });

  test('still shows a type error whose code ran', () => {
    const typeErrors = [{ line: 22, message: 'No such field.', hasRun: true }];
    expect(screenOf({ ...planned, typeErrors })).toMatch(
      /Why\?[^]*\n {2}! TypeScript says at .*:22: No such field\.\n/,
    );
  });
});

test('the page tells a screen reader what the mark of the faulty event means', async () => {
  const keyEvents = [1, 2].map((number) => ({ number, at: number, nodes: ['S1'], text: 'S1 votes.', more: [] }));
  const tasks = [resultWith({ keyEvents, faultyEvent: 2 })];
  const page = await renderReport('html', { tasks }, emptyWorkbook, root);
  expect(page.match(/data-mark="[^"]*">#\d/g)).toEqual([`data-mark="${FAULT_LEAD} here: ">#2`]);
});

describe('an earlier write', () => {
  const many = Array.from({ length: 30 }, (_, i) => ({ ...lines[0], line: 21 + i, lastLine: 21 + i, rank: i }));
  const origin = { name: 'own.acks', value: '{S2: 4}', kind: 'set', line: 7, eras: ['term 2', 'term 4'] };
  const reader = { ...many.at(-1), origins: [origin], isKept: true };
  const write = { line: 7, lastLine: 7, depth: 0, text: 'store;', notes: [], rank: 99, isKept: true };
  const excerpt = [
    { functions: ['first'], firstLine: 20, isDeciding: true, isAside: true, lines: [...many.slice(0, -1), reader] },
    { functions: ['note'], firstLine: 5, number: 3, node: 'S1', wrote: { line: 7, name: 'own.acks' }, lines: [write] },
  ] as readonly CallPath[];
  const failure = { path: { ...path, chain, excerpt }, place: { ...call, readsEarlierData: true as const } };

  test('is never folded, and the call before it is not said to show the failure', async () => {
    for (const text of await reportsOf(resultWith(failure))) {
      expect(text).toContain('own.acks is {S2: 4}, since line 7 set it in term 2. This is term 4.');
      expect(text).toMatch(/Line 7 wrote own\.acks in event `?#3`?, in note on S1[^]*store;/);
      expect(text).not.toContain('The failure shows');
    }
  });

  test('is left out of a planned failure, whose question it would answer', () => {
    expect(screenOf(resultWith(failure, { isPlannedFailure: true }, '+ + + -'))).not.toMatch(/term 2|store;/);
  });
});
