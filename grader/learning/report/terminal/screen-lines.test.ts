import { describe, expect, test } from 'vitest';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { everyOutcome } from '../../../testing/every-outcome.ts';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { pagesOf } from './layout/pages.ts';
import { plain } from './layout/paint.ts';
import { pagedScreen, screenBlocks, screenLines } from './screen-lines.ts';
import { taskViewLines, taskLines } from './task-lines.ts';
import { taskView } from '../views/view.ts';
import { widthOf } from './layout/wrap.ts';

const options = { root: '/book', width: 80, paint: plain };
const linesOf = (task: TaskResult): readonly string[] => screenLines(taskView(task, options.root), options);

const schedule = Array.from({ length: 14 }, (_, i) => [
  `${String(i * 10).padStart(5)} ms  S1 ──AppendEntries(term ${i}, ${'entry, '.repeat(9)})──▶ S2`,
  `          S2 log [${i}] → [${i + 1}]`,
]).flat();
const rule = {
  id: 'LC',
  name: 'A rule with a name that is as long as only few of them are',
  source: 'Raft §5.4.3, Fig. 3',
};
const run: FailureFields = {
  summary: `S3 leads without entry 2. ${'It was committed. '.repeat(20)}`,
  rule,
  servers: 3,
  seed: 7,
  events: 14,
  schedule,
};
const failing = (name: string, failure: FailureFields): TestResult => ({
  name,
  suite: 'cluster',
  source: 'Raft §5.4.2',
  points: 2,
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure: fakeFailure(failure),
});

function taskOf(...tests: TestResult[]): TaskResult {
  const cause = {
    function: 'nextCommitIndex',
    line: 22,
    node: 'S1',
    event: 'it is called',
    did: `returns ${'3'.repeat(200)}`,
    should: 'returns 2',
  };
  return {
    task: 'task-03-commitment',
    title: 'Commitment',
    file: 'tasks/task-03-commitment/commitment.ts',
    tests,
    points: 0,
    maxPoints: 20,
    cause,
  };
}

const row: FailureFields = {
  summary: 'Two of four are no majority.',
  during: 'of four',
  rule,
  got: 'result of nextCommitIndex: 2',
  expected: '1',
  rows: [{ name: 'of four', mismatch: { kind: 'result', field: '', actual: 2, expected: 1 } }],
  schedule: ['nextCommitIndex(commitIndex 1)'],
};
const keyEvents = [
  {
    number: 4,
    at: 10,
    nodes: ['S1'],
    text: `S2 ──success(${'entry, '.repeat(12)}last)──▶ S1`,
    more: ['S1 commitIndex 0 → 2'],
  },
  { number: 14, at: 70, nodes: ['S3'], text: 'S2 ──vote──▶ S3', more: ['S3 leads term 3'] },
];

test('wraps long lines without losing a word, and ends with the commands', () => {
  const others = Array.from({ length: 12 }, (_, i) => failing(`other ${i}`, { ...run, summary: `${i}` }));
  const lines = linesOf(taskOf(failing('keeps what is committed', { ...run, keyEvents, faultyEvent: 4 }), ...others));
  expect(lines.length).toBeLessThanOrEqual(25);
  expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(80);
  const text = lines.join(' ').replaceAll(/ +/g, ' ');
  expect(text).toContain(run.summary?.trim());
  expect(text).toContain(`▶ #4 ${keyEvents[0]?.text} S1 commitIndex 0 → 2 #14 S2`);
  expect(text).toContain(`Rule: ${rule.name}`);
  expect(text).toMatch(/ --details npx grade replay task-03 --seed 7$/);
});

test('shows a table row with its inputs before any run, and never the behaviour of the reference', () => {
  const text = linesOf(taskOf(failing('run', run), failing('row', row))).join('\n');
  expect(text).toMatch(
    /returned 2, but should return 1\.\n\n +Example: of four\n +nextCommitIndex\(commitIndex 1\)\n +why +Two of four/,
  );
  expect(text).not.toMatch(/S3 leads|returns 2/);
  expect(text).toContain('A cluster run also fails:\n  npx grade replay');
});

test('prints each command whole, however narrow the terminal is', () => {
  const task = taskOf(
    failing('large', { ...run, servers: 7 }),
    failing('an entry of an earlier term is not committed by counting', run),
    failing('row', row),
  );
  const commandsAt = (width: number): readonly string[] =>
    [screenLines, taskViewLines]
      .flatMap((format) => format(taskView(task, options.root), { ...options, width }))
      .flatMap((line) => line.match(/npx(?: \S+)*/g) ?? []);
  expect(commandsAt(500).join()).toContain('--test "');
  for (let width = 30; width <= 100; width++) expect([width, commandsAt(width)]).toEqual([width, commandsAt(500)]);
});

test('offers the smallest run beside a table row', () => {
  const task = taskOf(failing('large', { ...run, servers: 7 }), failing('small', run), failing('row', row));
  expect(linesOf(task).join('\n')).toMatch(/also fails:\n {2}npx grade replay task-03 --seed 7 --test "small"$/);
});

test('shows the shortest run, unless diagnosis chose another', () => {
  const task = taskOf(failing('long', run), failing('short', { ...run, summary: 'It is short.', events: 3 }));
  expect(linesOf(task)[1]).toContain('It is short.');
  expect(linesOf({ ...task, counterexample: 'long' })[1]).toContain('S3 leads');
});

test('names the test of a run only if no rule says what it is about', () => {
  const { rule: _, ...withoutRule } = { ...run, keyEvents };
  expect(linesOf(taskOf(failing('keeps', withoutRule))).join('\n')).toContain(
    'Test: keeps (3 servers, seed 7, 2 of 14 events)',
  );
  expect(linesOf(taskOf(failing('keeps', { ...run, keyEvents }))).join('\n')).not.toContain('Test:');
});

test('quotes the line of a failure that has no recording, and escapes the source', () => {
  const failure: FailureFields = {
    ...row,
    place: { kind: 'line', proof: 'throw', line: 10 },
    location: { file: '/book/tasks/task-03-commitment/commitment.ts', line: 10, column: 2 },
    stoppingLine: { line: 10, lastLine: 10, depth: 0, text: 'return n / 2; // \u001B[2J', notes: ['throws'] },
  };
  const text = linesOf(taskOf(failing('row', failure))).join('\n');
  expect(text).toMatch(/commitment\.ts:10\):\n {4}10 \| return n \/ 2;.*← throws\n/);
  expect(text).not.toContain('\u001B');
});

test('folds a listing until the screen has 40 lines, and says how many lines it hides', () => {
  const lines = Array.from({ length: 20 }, (_, i) => ({
    line: 10 + i,
    lastLine: 10 + i,
    depth: 0,
    text: 'statement;',
    notes: ['long '.repeat(13)],
    rank: i,
  }));
  const path = { excerpt: [{ functions: ['count'], lines }], calls: [], uncalled: [], usedFields: [] };
  const screen = linesOf(taskOf(failing('run', { ...run, keyEvents, path })));
  const listed = screen.filter((line) => line.includes('statement;')).length;
  expect([39, 40]).toContain(screen.length);
  expect(listed).toBeLessThan(14);
  expect(screen.join('\n')).toContain(`… ${20 - listed} more lines ran; --details shows all.`);
});

describe('with a path', () => {
  const lines = [7, 0, 3, 1, 5, 6].map((rank, i) => ({
    line: 10 + i,
    lastLine: 10 + i,
    depth: 0,
    text: `rank${rank};`,
    notes: ['\u001B[2J'],
    rank,
  }));
  const deciding = { number: 2, functions: ['count'], isDeciding: true, lines, prints: ['late'] } as const;
  const earlier = { number: 1, functions: ['count'], lines: [], prints: Array<string>(20).fill('early') };
  const fields = ['used 1', `unused "${'x'.repeat(70)}"`, 'majority 3'];
  const example = [
    { text: `S1 with ${fields.join(', ')}`, fields },
    ...[1, 2].map((call) => ({ call, text: `count(${call})` })),
  ];
  const path = { excerpt: [deciding], calls: [earlier, deciding], uncalled: [], usedFields: ['used'] };
  const task: TaskResult = {
    ...taskOf({ ...failing('row', { ...row, example, path, rowCount: 4 }), step: 1 }),
    steps: [{ title: 'Count', functions: ['count'] }],
    diagnoses: [{ mistake: 'X', title: 'it forgets', signals: [] }],
  };

  test('the order is the step, the outcome, the example, the code, the mistake and the rule', () => {
    const text = linesOf(task).join('\n');
    expect(text).toMatch(
      /Count \(3 of 4 examples pass\)\n✗ .*returned 2[^]*Example[^]*In call 2, count \(.*:10\)[^]*it forgets\n +Rule:/,
    );
    expect(text).not.toContain('\u001B');
    expect(text).not.toContain('or its helpers');
  });

  test('the state has the fields that were used or are named, and the deciding call keeps its prints', () => {
    const text = linesOf(task).join('\n');
    expect(text).toContain('S1 with used 1, majority 3, …\n');
    expect(text).toMatch(/13 more lines.*\n +2\. count\(2\)\n +prints: late\n/);
  });

  test('a short window keeps the step, the inputs and the deciding lines, but not the rule', () => {
    const blocks = screenBlocks(taskView(task, options.root), { ...options, width: 120 }, true);
    const text = pagesOf(blocks, { columns: 120, rows: 14 }, plain)[0]?.join('\n');
    expect(text).toMatch(/Step 1 of 1[^]*count\(2\)[^]*rank0[^]*rank1[^]*it forgets/);
    expect(text).not.toMatch(/Rule:|rank7/);
  });

  test('a short window keeps the events of a run before the least relevant lines', () => {
    const keyEvents = [1, 2, 3, 4, 5].map((number) => ({
      number,
      at: 0,
      nodes: ['S1'],
      text: `vote ${number}`,
      more: [],
    }));
    const onNode = [{ ...deciding, node: 'S1' }];
    const failure = { ...run, summary: 'Two leaders.', keyEvents, path: { ...path, excerpt: onNode, calls: onNode } };
    const view = taskView({ ...task, tests: [{ ...failing('run', failure), step: 1 }] }, options.root);
    const [page] = pagesOf(screenBlocks(view, { ...options, width: 120 }, true), { columns: 120, rows: 14 }, plain);
    expect(page?.join('\n')).toMatch(/vote 1[^]*vote 2[^]*vote 3[^]*vote 4[^]*vote 5[^]*rank0[^]*rank1/);
    expect(page?.join('\n')).not.toContain('rank7');
  });

  test("a short window keeps the deciding event of a run, even if its details don't fit", () => {
    const more = Array.from({ length: 6 }, (_, i) => `effect ${i}`);
    const keyEvents = [1, 2, 3].map((number) => ({ number, at: 0, nodes: ['S1'], text: `vote ${number}`, more }));
    const onNode = [{ ...deciding, node: 'S1' }];
    const failure = { ...run, summary: 'Two leaders.', keyEvents, path: { ...path, excerpt: onNode, calls: onNode } };
    const view = taskView({ ...task, tests: [{ ...failing('run', failure), step: 1 }] }, options.root);
    const pages = pagesOf(screenBlocks(view, { ...options, width: 120 }, true), { columns: 120, rows: 13 }, plain);
    expect(pages[0]?.join('\n')).toMatch(/Step 1 of 1[^]*#2 vote 2\n +…[^]*rank0[^]*it forgets/);
    expect(
      pages
        .slice(1)
        .flat()
        .filter((line) => line.includes('effect 5')),
    ).toHaveLength(3);
  });
});

describe('in a short window', () => {
  const example = Array.from({ length: 20 }, (_, i) => ({ call: i + 1, text: `count(${i})` }));
  const lines = [10, 30].map((line) => ({
    line,
    lastLine: line,
    depth: 0,
    text: `statement${line};`,
    notes: [`seen on ${line}`],
    rank: 9,
  }));
  const listing = { number: 7, functions: ['count'], firstLine: 9, isDeciding: true, lines } as const;
  const path = { excerpt: [listing], calls: [listing], uncalled: [], usedFields: [] };
  const place = { kind: 'line', proof: 'slip', function: 'count', line: 30, number: 7 } as const;
  const task: TaskResult = {
    ...taskOf(failing('row', { ...row, example, path, place })),
    cause: { function: 'count' },
    typeErrors: [{ line: 3, message: 'No such field.' }],
    diagnoses: [{ mistake: 'X', title: 'it forgets', signals: [] }],
  };
  const pagesAt = (columns: number, rows: number) =>
    pagesOf(screenBlocks(taskView(task, options.root), { ...options, width: columns }, true), { columns, rows }, plain);

  test('hides the middle of the example before the findings, and says so', () => {
    const text = pagesAt(80, 13)[0]?.join('\n');
    for (const kept of [
      'No such field',
      'returned 2, but should return 1',
      'seen on 30',
      'Most likely: it forgets',
      ' 7. count(6)',
      '20. count(19)',
    ])
      expect(text).toContain(kept);
    expect(text).not.toMatch(/count\(9\)|seen on 10/);
    expect(text).toMatch(/…\n[^]*Key m shows more of the example, “why”, more of the code, the rule\.$/);
  });

  test.each([60, 80, 120])('every page fits %i columns, and no line is lost', (columns) => {
    const [whole = [], ...rest] = pagesAt(columns, 100);
    expect(rest).toEqual([]);
    for (let rows = 5; rows < whole.length; rows++) {
      const pages = pagesAt(columns, rows);
      expect(Math.max(...pages.map(({ length }) => length))).toBeLessThanOrEqual(rows);
      expect(pages.map(([first]) => first)).toEqual(pages.map(() => whole[0]));
      expect(pages[0]?.join('\n')).toContain('✗ The last call');
      expect(whole.filter((line) => !pages.flat().includes(line) && line !== '')).toEqual([]);
    }
  });
});

test('shows the start and end of a long input trace, with no replay command', () => {
  const text = linesOf(taskOf(failing('row', { ...row, schedule: [...schedule, ...schedule] }))).join('\n');
  expect(text).toMatch(/S2 log \[0\] → \[1\][^]*\(42 more lines, shown by --details\)[^]*S2 log \[13\] → \[14\]/);
  expect(text).not.toContain('replay');
});

describe('in watch mode, key m', () => {
  const pagesFor = (task: TaskResult): readonly string[] => {
    const { blocks, unabridged } = pagedScreen(task, options);
    return pagesOf(blocks, { columns: 80, rows: 50 }, plain, { unabridged }).map((page) => page.join('\n'));
  };

  test('shows the middle of a long input, even if the first page has room left', () => {
    const inputs = Array.from({ length: 40 }, (_, i) => `input ${i};`);
    const [first, second] = pagesFor(taskOf(failing('row', { ...row, schedule: inputs })));
    expect(first).toMatch(/\(26 more lines, shown by key m\)[^]*Key m shows more of the example\.$/);
    for (const input of inputs) expect(second).toContain(input);
  });

  test('shows what the code printed in a test that passes', () => {
    const { failure: _, ...rest } = failing('run', run);
    const { cause: _cause, ...task } = taskOf({ ...rest, verdict: 'pass', output: ['S1: elected'] });
    const [first, second] = pagesFor(task);
    expect(first).toMatch(/Your code printed in 1 test\.\nKey m shows /);
    expect(second).toContain('S1: elected');
  });
});

test('names the next function to write and lists no tests when nothing failed', () => {
  const unwritten = (name: string, line: number): TestResult =>
    failing(`of ${name}`, {
      summary: `${name} is not written yet`,
      unwritten: name,
      finding: 'NOT-WRITTEN',
      location: { file: '/book/commitment.ts', line, column: 3 },
    });
  const tests = [unwritten('nextCommitIndex', 30), unwritten('quorumMatch', 12)];
  const render = (...all: TestResult[]): readonly string[] => {
    const { cause: _, ...task } = taskOf(...all);
    return linesOf(task);
  };
  expect(render(...tests).join('\n')).toMatch(
    /^task-03 .*\n\n {2}Not written yet\. Next, write quorumMatch:\n {4}tasks\/task-03-commitment\/commitment\.ts:12 +your file\n.*README\.md +the lesson$/,
  );
  const { failure: _, ...rest } = unwritten('quorumMatch', 12);
  const pass: TestResult = { ...rest, verdict: 'pass' };
  expect(render(pass, ...tests)[2]).toBe('  Right so far. Next, write quorumMatch:');
  expect(render(pass)).toHaveLength(1);
  // A real failure is still shown.
  expect(render(failing('row', { summary: 'Too many.' }), ...tests)[1]).toBe('✗ Too many.');
});

test('falls back to the detailed report for a task that could not be judged', () => {
  for (const task of everyOutcome.tasks
    .slice(1)
    .filter(({ tests, problem }) => problem || tests.some(({ verdict }) => verdict === 'not-run')))
    expect(linesOf(task)).toEqual(taskLines(task, options));
});

test.each(['fail', 'learner-error'] as const)('omits a rule and a reason that are not about the %s', (verdict) => {
  const rule = { id: 'WIN', name: 'A majority elects', source: 'Raft §5.2' };
  const rows = [{ name: 'a tie', got: 'no write' }];
  const failure = { summary: 'It went wrong.', got: 'no write', rule, rows, purpose: 'A tie elects nobody.' };
  const text = linesOf(taskOf({ ...failing('row', failure), verdict })).join(' ');
  expect(text).toContain('✗ It went wrong.');
  expect(text).not.toMatch(/why|elects/);
});
