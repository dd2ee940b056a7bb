import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Results, TaskResult, TestResult, Verdict } from '../../../grading/results/model.ts';
import { everyOutcome } from '../../../testing/every-outcome.ts';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import type { ClassroomSubmission } from './classroom50.ts';
import { csvTable } from './csv.ts';
import { truncateText } from './truncate.ts';
import { formatNamed, formats } from './formats.ts';
import { escapeWorkflowCommands } from './github.ts';
import { readXml, type XmlElement } from '../../../testing/formats/read-xml.ts';
import { junitRules, schemas } from '../../../testing/formats/schemas.ts';

const at = new Date('2026-06-01T14:32:05.123Z');
const submission: ClassroomSubmission = {
  classroom: 'cs',
  assignment: 'commitment',
  assignmentType: 'individual',
  owner: 'alice',
  submission: 'submit/2026-06-01T14-32-05Z-a1b2c3d',
  commit: 'https://example.org/commit',
  release: 'https://example.org/release',
  review: 'https://example.org/review',
  submittedAt: at,
  gradedAt: at,
};

const ajv = new Ajv({ allowUnionTypes: true });
const validators = Object.fromEntries(Object.entries(schemas).map(([name, schema]) => [name, ajv.compile(schema)]));

async function textOf(name: string, result: Results, file?: string): Promise<string> {
  return (
    (await formatNamed(name)?.write({
      result,
      root: '/book',
      seconds: 1.5,
      submission,
      ...(file !== undefined && { file }),
    })) ?? 'null'
  );
}

/** Renders a grading platform's document, validates it against its schema, and returns it parsed. */
async function gradeOf(name: string, result: Results): Promise<Record<string, unknown>> {
  const text = await textOf(name, result);
  const document = JSON.parse(name === 'github-classroom' ? Buffer.from(text, 'base64').toString() : text) as Record<
    string,
    unknown
  >;
  const validate = validators[name];
  expect(validate?.(document), `${name}: ${ajv.errorsText(validate?.errors)}`).toBe(true);
  return document;
}

async function junitOf(result: Results): Promise<XmlElement> {
  const root = readXml(await textOf('junit', result));
  expect(root.name).toBe('testsuites');
  checkElement(root);
  return root;
}

function checkElement({ name, attributes, children, text }: XmlElement): void {
  const rule = junitRules[name];
  if (!rule) throw new Error(`JUnit has no <${name}>.`);
  const attributeNames = Object.keys(attributes);
  expect([...rule.required, ...rule.optional]).toEqual(expect.arrayContaining(attributeNames));
  expect(attributeNames).toEqual(expect.arrayContaining([...rule.required]));
  const order = children.map((child) => rule.children.indexOf(child.name));
  expect(order).toEqual(order.filter((index) => index >= 0).sort((a, b) => a - b));
  if (!rule.hasText) expect(text.trim()).toBe('');
  children.forEach(checkElement);
}

function testResult(name: string, verdict: Verdict, points = 2, summary = 'It broke.'): TestResult {
  const failure = verdict === 'pass' || verdict === 'not-run' ? {} : { failure: fakeFailure({ summary }) };
  return { name, suite: 'unit', source: 'Raft §5', points, verdict, ...failure, runs: 1, events: 1 };
}

function taskOf(task: string, tests: readonly TestResult[], overrides: Partial<TaskResult> = {}): TaskResult {
  const sum = (list: readonly TestResult[]): number => list.reduce((total, { points }) => total + points, 0);
  return {
    task,
    title: 'Commitment',
    file: `tasks/${task}/part.ts`,
    tests,
    points: sum(tests.filter(({ verdict }) => verdict === 'pass')),
    maxPoints: sum(tests),
    ...overrides,
  };
}

const graded: Results = {
  tasks: [
    taskOf('task-03-commitment', [testResult('a', 'pass', 3), testResult('b', 'fail'), testResult('c', 'timeout')]),
  ],
};
const perfect: Results = {
  tasks: [taskOf('task-03-commitment', [testResult('a', 'pass', 3), testResult('b', 'pass')])],
};
const problem = {
  kind: 'syntax',
  message: 'tasks/task-03-commitment/part.ts:3:9 does not compile: Unexpected "}".',
  frame: '3 | }',
  line: 3,
} as const;
const unloadable: Results = {
  tasks: [taskOf('task-03-commitment', [testResult('a', 'not-run', 3), testResult('b', 'not-run')], { problem })],
};
const gradingFailures: Readonly<Record<string, Results>> = {
  'nothing was graded': { tasks: [], graderError: 'There is no fence.' },
  'a suite is broken': { ...graded, graderError: 'The suite reported a test that is not listed.' },
  'a test could not be judged': {
    tasks: [taskOf('task-03-commitment', [testResult('a', 'pass'), testResult('b', 'grader-error')])],
  },
  'somebody interrupted it': {
    tasks: [taskOf('task-03-commitment', [testResult('a', 'pass'), testResult('b', 'not-run')])],
    interrupted: true,
  },
  everything: everyOutcome,
};

const platforms = formats.filter(({ kind }) => kind === 'grade').map(({ name }) => name);

test('every grading platform has a schema', () => {
  expect(Object.keys(schemas).sort()).toEqual([...platforms].sort());
});

test("awards all or none of a test's points, with equal totals in every format", async () => {
  expect(await gradeOf('classroom50', graded)).toMatchObject({
    score: 3,
    'max-score': 7,
    datetime: '2026-06-01T14:32:05Z',
    tests: [{ score: 3 }, { score: 0 }, { score: 0, passed: false }],
  });
  expect(await gradeOf('github-classroom', graded)).toMatchObject({
    status: 'fail',
    max_score: 7,
    tests: [1, 1, 1, 0, 0, 0, 0].map((score) => ({ score })),
  });
  expect(await gradeOf('gradescope', graded)).toMatchObject({
    score: 3,
    execution_time: 1.5,
    tests: [
      { score: 3, max_score: 3, status: 'passed' },
      { score: 0, max_score: 2, status: 'failed', output: 'It broke.' },
      {},
    ],
  });
  expect(await gradeOf('prairielearn', graded)).toMatchObject({
    score: 3 / 7,
    tests: [{ points: 3 }, { points: 0, max_points: 2 }, { points: 0 }],
  });
  expect(await gradeOf('exercism', graded)).toMatchObject({
    status: 'fail',
    tests: [{ name: 'a', status: 'pass' }, { name: 'b', status: 'fail' }, { name: 'c' }],
  });
  expect((await junitOf(graded)).attributes).toEqual({ tests: '3', failures: '2', errors: '0', time: '1.5' });
});

test("Gradescope's visible output does not depend on the tests that it hides", async () => {
  const write = async (verdict: Verdict) => {
    const tests = [testResult('a', 'pass', 3), { ...testResult('secret', verdict), suite: 'cluster' }];
    const text = await formatNamed('gradescope')?.write({
      result: { tasks: [taskOf('task-03-commitment', tests)] },
      root: '/book',
      visibleSuites: new Map([['task-03-commitment', ['unit']]]),
    });
    const document = JSON.parse(text ?? '') as { score: number; output: string; tests: { visibility?: string }[] };
    expect(validators['gradescope']?.(document)).toBe(true);
    return { score: document.score, visible: [document.output, ...document.tests.filter((one) => !one.visibility)] };
  };
  const [passing, failing] = [await write('pass'), await write('fail')];
  expect([passing.score, failing.score]).toEqual([5, 3]);
  expect(failing.visible).toEqual(passing.visible);
  expect(failing.visible).toMatchObject([expect.stringContaining('3 of 3 points'), { name: 'a (Raft §5)' }]);
});

test('gives the full grade when all tests pass', async () => {
  expect(await gradeOf('classroom50', perfect)).toMatchObject({ score: 5, 'max-score': 5 });
  expect(await gradeOf('github-classroom', perfect)).toMatchObject({ status: 'pass' });
  expect(await gradeOf('gradescope', perfect)).toMatchObject({ score: 5 });
  expect(await gradeOf('prairielearn', perfect)).toMatchObject({ score: 1 });
  expect(await gradeOf('exercism', perfect)).toMatchObject({ status: 'pass' });
  expect(await textOf('github', perfect)).toBe('');
});

test('reports a compile error with its location', async () => {
  expect(await gradeOf('classroom50', unloadable)).toMatchObject({ score: 0, 'max-score': 5 });
  expect(await gradeOf('github-classroom', unloadable)).toMatchObject({ status: 'error', max_score: 5 });
  expect(await gradeOf('gradescope', unloadable)).toMatchObject({
    score: 0,
    output: expect.stringContaining('part.ts:3:9 does not compile') as string,
  });
  expect(await gradeOf('prairielearn', unloadable)).toMatchObject({
    gradable: false,
    format_errors: ['tasks/task-03-commitment/part.ts:3:9 does not compile: Unexpected "}".'],
    message: expect.stringContaining('3 | }') as string,
  });
  expect(await gradeOf('exercism', unloadable)).toMatchObject({
    status: 'error',
    message: expect.stringContaining('does not compile') as string,
  });
  expect((await junitOf(unloadable)).attributes).toMatchObject({ tests: '2', failures: '2', errors: '0' });
  expect(await textOf('github', unloadable)).toMatch(
    /^::error file=tasks\/task-03-commitment\/part\.ts,line=3,title=[^\n]*\n$/,
  );
});

test.each(Object.entries(gradingFailures))('withholds the grade when %s', async (_why, result) => {
  const noGradeMessage = expect.stringContaining('There is no grade yet') as string;
  expect(await gradeOf('classroom50', result)).toMatchObject({ score: 0, 'max-score': 0, tests: [] });
  expect(await gradeOf('github-classroom', result)).toMatchObject({
    status: 'error',
    max_score: 0,
    tests: [{ status: 'error', score: 0, message: noGradeMessage }],
  });
  expect(JSON.parse(await textOf('json', result))).toMatchObject({ points: null });
  // Gradescope treats any results file as a grade.
  expect(await textOf('gradescope', result)).toBe('null');
  expect(await gradeOf('prairielearn', result)).toMatchObject({ gradable: false, message: noGradeMessage });
  expect(await gradeOf('exercism', result)).toMatchObject({ status: 'error', message: noGradeMessage });
  expect(Number((await junitOf(result)).attributes['errors'])).toBeGreaterThan(0);
  expect(await textOf('github', result)).toMatch(/^::warning title=Not graded::/);
});

test("Exercism shows a public test's code and output whether or not it passed", async () => {
  const root = scratchFolder();
  const folder = join(root, 'tasks/task-03-commitment');
  mkdirSync(join(folder, 'hidden'), { recursive: true });
  const tests = ['a', 'b'].map((name) => ({ name, suite: 'unit', points: 1, source: 'Raft' }));
  writeFileSync(
    join(folder, 'task.json'),
    JSON.stringify({
      title: 'One',
      subtrack: 'x',
      difficulty: 'advanced',
      concepts: [],
      needs: [],
      file: 'part.ts',
      part: 'one',
      exports: [],
      tests,
    }),
  );
  writeFileSync(
    join(folder, 'hidden/unit.test.ts'),
    "const x = 1;\n\ntest('a', () =>\n  table({\n    rows: [x],\n  }));\n\ntest('b', async () => {\n  await x;\n});\n",
  );
  writeFileSync(join(folder, 'hidden/cluster.test.ts'), "test('c', () => secret());\n");
  const result = {
    tasks: [
      taskOf('task-03-commitment', [
        { ...testResult('a', 'pass'), output: ['here'] },
        testResult('b', 'fail'),
        { ...testResult('c', 'fail'), suite: 'cluster' },
      ]),
    ],
  };
  expect(JSON.parse((await formatNamed('exercism')?.write({ result, root })) ?? '')).toMatchObject({
    tests: [
      { name: 'a', status: 'pass', output: 'here', test_code: 'table({\n  rows: [x],\n})' },
      { name: 'b', status: 'fail', test_code: 'await x;' },
      expect.not.objectContaining({ test_code: expect.anything() as string }),
    ],
  });
});

/** Arbitrary UTF-16 units, including lone surrogates, mixed with injection payloads. */
const hostileText = fc
  .array(
    fc.oneof(
      fc.array(fc.integer({ min: 0, max: 0xffff }), { maxLength: 4 }).map((units) => String.fromCharCode(...units)),
      fc.constantFrom(
        '\n::add-mask::x',
        '  ::error::x',
        '##[error]',
        '%0A',
        ']]>',
        '</failure><failure>',
        '&#0;',
        '"',
        "'",
        ',',
        '\r\n',
        '\u202e',
        '=1+1',
        '@SUM(A1)',
        '\t=x',
        '👩‍👩‍👧',
        '\ud83d',
        '<script>',
      ),
    ),
    { maxLength: 8 },
  )
  .map((parts) => parts.join(''));

const hostileResult: fc.Arbitrary<Results> = fc
  .array(
    fc.tuple(
      hostileText,
      hostileText,
      fc.constantFrom<Verdict>('pass', 'fail', 'learner-error', 'crashed'),
      fc.integer({ min: 1, max: 9 }),
    ),
    { minLength: 1, maxLength: 4 },
  )
  .map((rows) =>
    rows.map(([name, text, verdict, points]) => ({
      ...testResult(`a${name}`, verdict, points),
      ...(verdict !== 'pass' && { failure: fakeFailure({ summary: text, got: text, output: [text.repeat(40)] }) }),
    })),
  )
  .map((tests) => ({ tasks: [taskOf('task-03-commitment', tests), taskOf('task-04-state-machine', tests)] }));

/**
 * Characters banned from all documents: controls other than tabs and line breaks, bidirectional controls, noncharacters
 * and lone surrogates.
 */
const UNSAFE_CHARACTERS =
  /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069\ufffe\uffff]|\p{Cs}/u;

test('produces valid documents with correct totals for hostile text', async () => {
  await fc.assert(
    fc.property(hostileResult, async (result) => {
      const points = result.tasks.reduce((sum, task) => sum + task.points, 0);
      const sumOf = (document: Record<string, unknown>, field: string): number =>
        (document['tests'] as Record<string, number>[]).reduce((sum, entry) => sum + (entry[field] ?? NaN), 0);
      for (const name of platforms) {
        const document = await gradeOf(name, result);
        expect(JSON.stringify(document)).not.toMatch(UNSAFE_CHARACTERS);
        if (name !== 'exercism') expect(sumOf(document, name === 'prairielearn' ? 'points' : 'score')).toBe(points);
      }
      const { children } = await junitOf(result);
      expect(children.map((suite) => suite.children[0]?.children[0]?.attributes['value'])).toEqual(
        result.tasks.map((task) => String(task.points)),
      );
      expect(await textOf('csv', result)).not.toMatch(UNSAFE_CHARACTERS);
    }),
    { seed: 1, numRuns: 30 },
  );
});

/** Whether GitHub's runner would treat the line as a workflow command. */
function isCommand(line: string): boolean {
  return /^\s*::[^:]*::/.test(line) || line.includes('##[');
}

test('prevents learner text from injecting GitHub workflow commands', async () => {
  await fc.assert(
    fc.property(hostileResult, hostileText, async (result, printed) => {
      const lines = (await textOf('github', result)).split(/\r\n|\r|\n/);
      expect(lines.pop()).toBe('');
      for (const line of lines) expect(line).toMatch(/^::error file=[^:,]*,title=[^:,]*::/);
      expect(escapeWorkflowCommands(printed).split('\n').filter(isCommand)).toEqual([]);
    }),
    { seed: 1, numRuns: 30 },
  );
});

test('merges GitHub annotations for unwritten functions and for equal findings on one line', async () => {
  const failing = (name: string, failure: FailureFields): TestResult => ({
    ...testResult(name, 'fail'),
    ...(failure && { failure: fakeFailure(failure) }),
  });
  const unwritten = ['a', 'b', 'c'].map((name) =>
    failing(name, { summary: `${name} is not written yet`, finding: 'NOT-WRITTEN' }),
  );
  const location = { file: '/book/tasks/task-03-commitment/part.ts', line: 7, column: 1 };
  const alike = ['d', 'e'].map((name) =>
    failing(name, { summary: `It broke over ${name}.`, finding: 'G-ALIAS', location }),
  );
  const other = failing('f', { summary: 'It broke.', finding: 'G-ALIAS', location: { ...location, line: 8 } });
  const lines = (await textOf('github', { tasks: [taskOf('task-03-commitment', [...unwritten, ...alike, other])] }))
    .trim()
    .split('\n');
  expect(lines.map((line) => line.slice(0, 8))).toEqual(['::notice', '::error ', '::error ']);
  expect(lines[0]).toContain('a is not written yet%0Ab is not written yet%0Ac is not written yet');
});

test('neutralizes workflow commands in documents printed to a job log', async () => {
  await fc.assert(
    fc.property(hostileResult, async (result) => {
      for (const { name, escapeCharacter } of formats.filter(
        ({ kind, escapeCharacter }) => kind === 'data' && escapeCharacter,
      )) {
        expect(
          escapeWorkflowCommands(await textOf(name, result), escapeCharacter)
            .split(/\r\n|\r|\n/)
            .filter(isCommand),
        ).toEqual([]);
      }
      readXml(escapeWorkflowCommands(await textOf('junit', result), formatNamed('junit')?.escapeCharacter));
    }),
    { seed: 1, numRuns: 10 },
  );
});

test('CSV has no points for a test that could not be judged', async () => {
  const result = { tasks: [taskOf('task-03-commitment', [testResult('a', 'fail'), testResult('b', 'grader-error')])] };
  expect(await textOf('csv', result)).toMatch(/,0,2,"failed"[^]*,"",2,"unjudged"/);
});

test('adds a byte order mark to CSV only when writing a file', async () => {
  expect((await textOf('csv', graded, '/book/a.csv')).startsWith('\uFEFF"task"')).toBe(true);
  expect((await textOf('csv', graded)).startsWith('"task"')).toBe(true);
});

test('CSV cells round-trip as text and never start a formula', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(hostileText, hostileText), { minLength: 1, maxLength: 3 }), (rows) => {
      const cells = Array.from(csvTable(rows).matchAll(/"((?:[^"]|"")*)"(?:,|\r\n)/g), ([, cell = '']) =>
        cell.replaceAll('""', '"'),
      );
      expect(cells.filter((cell) => /^\s*[=+\-@]/.test(cell) && !/^-\d*$/.test(cell))).toEqual([]);
      expect(cells.map((cell, i) => (cell === `'${rows.flat()[i]}` ? cell.slice(1) : cell))).toEqual(rows.flat());
    }),
    { seed: 1 },
  );
  expect(csvTable([['=HYPERLINK("x")', -1]])).toBe('"\'=HYPERLINK(""x"")",-1\r\n');
});

test('truncates text at grapheme boundaries', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme', maxLength: 60 }), fc.integer({ min: 1, max: 40 }), (text, maxLength) => {
      const short = truncateText(text, maxLength);
      expect(short.length).toBeLessThanOrEqual(maxLength);
      if (text.length <= maxLength) expect(short).toBe(text);
      else expect(text.startsWith(short.slice(0, -1)) && !/\p{Cs}/u.test(short)).toBe(true);
    }),
    { seed: 1 },
  );
  expect(truncateText('ab👩‍👩‍👧cd', 9)).toBe('ab…');
});

test("truncates long text to each platform's limit", async () => {
  const text = '漢👩‍👩‍👧'.repeat(3_000);
  const tests = Array.from({ length: 12 }, (_, i) => ({
    ...testResult(`t${i}`, 'fail'),
    failure: fakeFailure({ summary: text, output: [text] }),
  }));
  const result = { tasks: [taskOf('task-03-commitment', tests)] };
  expect(Buffer.byteLength(await textOf('prairielearn', result))).toBeLessThanOrEqual(1_000_000);
  expect(await gradeOf('prairielearn', result)).toMatchObject({ gradable: true, score: 0 });
  const { tests: reported } = (await gradeOf('exercism', result)) as { tests: { output: string; message: string }[] };
  expect(reported[0]?.output).toMatch(/^漢👩‍👩‍👧[^]*\nOutput was truncated\. Please limit to 500 chars$/u);
  expect(Buffer.byteLength(reported[0]?.message ?? '')).toBeLessThanOrEqual(65_535);
});

test("Exercism's whole file stays under 500 kB, and keeps the first failure's message", async () => {
  const text = '漢"'.repeat(2_000);
  const tests = Array.from({ length: 400 }, (_, i) => ({
    ...testResult(`t${i}`, 'fail'),
    failure: fakeFailure({ summary: `${text} end`, output: [text] }),
  }));
  const result = { tasks: [taskOf('task-03-commitment', tests)] };
  expect(Buffer.byteLength(await textOf('exercism', result))).toBeLessThanOrEqual(500_000);
  const { tests: reported } = (await gradeOf('exercism', result)) as { tests: { message: string }[] };
  expect(reported).toHaveLength(400);
  expect(reported[0]?.message).toMatch(/end$/);
  expect(reported[1]?.message).toMatch(/^漢[^]*…$/);
});
