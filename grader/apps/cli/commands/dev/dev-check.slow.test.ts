import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
expect((await grade('dev', 'new', 'one', '--number', '41')).code).toBe(0);

const task = 'tasks/task-41-one';
const solution = 'solutions/task-41-one';
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
const edit = (path: string, find: string, replace: string): void => {
  expect(read(path)).toContain(find);
  book.write(path, read(path).replace(find, replace));
};

test('prints warnings, its progress into a pipe, and then a table and totals for a new task', async () => {
  const { code, out, err } = await grade('dev', 'check', 'one');
  expect(code).toBe(0);
  expect(err).toMatch(/^(\[[1-4]\/4\] task-41-one: .+\n){4}$/);
  expect(out).toMatch(/^Warning: /);
  const warnings = /^Warning: [^]*?\n\n/gm;
  expect(out.match(warnings)?.map(unwrapped)).toContainEqual(
    expect.stringContaining(`${task}/interview.md:3 (also line 5) still has example text`),
  );
  expect(
    out
      .replaceAll(warnings, '')
      .replace(/^\d+ warnings/m, 'N warnings')
      .replace(/in [\d.]+ s, \d+ ms/, 'in T s, T ms'),
  ).toMatchInlineSnapshot(`
    "task-41 One
      1 of 1 correct design has full points: reference
        mutant    design     killed by  diagnosis
      ✓ L41-HALF  reference  U · ·      named
      ✓ L41-HALF  reference  U · ·      named

    N warnings at the top.
    2 mutants: 2 killed, 2 named.
    1 correct design: 0 rejected.
    4 variants in T s, T ms each.
    "
  `);
});

test('runs only the variants whose code or tests have changed, and diagnoses all of them again', async () => {
  const check = async (...flags: string[]) =>
    JSON.parse((await grade('dev', 'check', 'one', '--json', ...flags)).out) as object;
  const change = (path: string, find: string | RegExp, replace: string) => {
    const before = read(path);
    onTestFinished(() => book.write(path, before));
    book.write(path, before.replace(find, replace));
    expect(read(path)).not.toBe(before);
  };
  const uncached = await check('--no-cache');
  expect(uncached).toMatchObject({ exitCode: 0, variants: 4, cached: 0 });
  await check();
  expect(await check()).toEqual({ ...uncached, cached: 4, wallMs: expect.any(Number) as number });
  expect((await grade('dev', 'check', 'one')).out).toMatch(/4 variants in .*, 4 of them unchanged/);
  expect(await check('--seed', '2')).toMatchObject({ cached: 0 });

  change(`${task}/mistakes/l41-half.ts`, /title: (.)/, 'title: $1Reworded: ');
  const reworded = await check('--signals');
  expect(reworded).toMatchObject({ exitCode: 0, cached: 4 });
  expect(reworded).toHaveProperty('diagnosed.0.diagnoses.0.title', expect.stringMatching(/^Reworded: /));

  writeTemporarily(OUR_MUTANTS, `export const mutants = [{ about: 'new', ${SURVIVING} }];`);
  for (const cached of [4, 5])
    expect(await check()).toMatchObject({ cached, tasks: [{ problems: [expect.stringContaining('survives')] }] });

  change(`${task}/hidden/unit.test.ts`, '], returns, because', '], returns: 99, because');
  const broken = await check();
  expect(broken).toHaveProperty('cached', 0);
  expect(broken).toHaveProperty(
    'tasks.0.problems.0',
    expect.stringContaining('the reference is correct and must pass'),
  );
});

test('--signals lists the signals of each diagnosis, also in JSON', async () => {
  const { out } = await grade('dev', 'check', 'one', '--signals');
  expect(out).toContain('task-41: L41-HALF in reference\n  L41-HALF\n    [test] ');
  const json = await grade('dev', 'check', 'one', '--signals', '--brief', '--json');
  expect(JSON.parse(json.out)).toHaveProperty('diagnosed.0.diagnoses.0.signals.0.kind', 'test');
});

/** Writes a file for the current test only. */
function writeTemporarily(path: string, text: string) {
  book.write(path, text);
  onTestFinished(() => rmSync(join(book.root, path), { force: true }));
}

const unwrapped = (text: string) => text.replaceAll(/\s+/g, ' ');
const OUR_MUTANTS = `${solution}/ours.mutants.ts`;
const SURVIVING = "edits: [{ find: 'Math.floor(', replace: 'Math.trunc(' }]";

test('--brief diagnoses one mutant per mistake, and still requires all others to fail', async () => {
  writeTemporarily(
    OUR_MUTANTS,
    `export const mutants = [{ mistake: 'L41-HALF', ${SURVIVING} }, { about: 'the same', ${SURVIVING} }];`,
  );
  const { code, out } = await grade('dev', 'check', 'one', '--brief');
  expect(out).toContain('0 of 1 unnamed mutant killed\n  1 of 2 further named mutants killed');
  expect(out).toContain('1 mutant: 1 killed, 1 named');
  expect(out.match(/survives/g)).toHaveLength(2);
  expect(code).toBe(1);
});

test('--minimal grades the designs and only one mutant per mistake', async () => {
  writeTemporarily(
    OUR_MUTANTS,
    `export const mutants = [{ mistake: 'L41-HALF', ${SURVIVING} }, { about: 'the same', ${SURVIVING} }];`,
  );
  const { code, out } = await grade('dev', 'check', 'one', '--minimal', '--json');
  const [task] = (JSON.parse(out) as { tasks: unknown[] }).tasks;
  expect(task).toMatchObject({ mutants: [{ named: 'L41-HALF' }], undiagnosed: [], slips: [], problems: [] });
  expect(task).toHaveProperty('designs.0.design', 'reference');
  expect(code).toBe(0);
});

test('the shards together find every survivor once, and each grades the reference', async () => {
  writeTemporarily(
    OUR_MUTANTS,
    `export const mutants = [{ about: 'first', ${SURVIVING} }, { mistake: 'L41-HALF', ${SURVIVING} }, { about: 'last', ${SURVIVING} }];`,
  );
  const checkShard = async (shard: string) => unwrapped((await grade('dev', 'check', 'one', '--shard', shard)).out);
  const reports = [await checkShard('1/2'), await checkShard('2/2')];
  expect(reports.map((report) => report.match(/\S+(?= in the reference survives)/g))).toEqual([
    ['L41-HALF', '“last”'],
    ['“first”'],
  ]);
  expect(reports.map((report) => /(\d) mutants:/.exec(report)?.[1])).toEqual(['3', '0']);
  for (const report of reports) expect(report).toContain('full points: reference');
});

test('a skipped untrusted mutant moves no other mutant to another shard', async () => {
  writeTemporarily(
    OUR_MUTANTS,
    `export const mutants = [{ about: 'first', ${SURVIVING} }, { about: 'second', ${SURVIVING} }];`,
  );
  writeTemporarily(
    `${solution}/other.mutants.ts`,
    `export const mutants = [{ mistake: 'OURS-OTHER', untrusted: true, ${SURVIVING} }];`,
  );
  // Without bubblewrap, there is no sandbox. The order is L41-HALF, OURS-OTHER, “first” and “second”.
  vi.stubEnv('PATH', scratchFolder());
  const { out, err } = await grade('dev', 'check', 'one', '--shard', '2/2');
  expect(unwrapped(out).match(/\S+(?= in the reference survives)/g)).toEqual(['“second”']);
  expect(unwrapped(err)).toContain('other.mutants.ts: it has untrusted code');
});

/** Adds the test `added`, which requires that the majority of one server is 1. */
function addSingleServerTest() {
  writeTemporarily(`${task}/hidden/extra.json`, '[{ "name": "added", "points": 1, "source": "Raft" }]');
  writeTemporarily(
    `${task}/hidden/extra.test.ts`,
    `import { raftRules, table, test } from '#harness/suite';
    const row = { name: 'ours', calls: [{ call: 'majority', with: ['S1'] }], returns: 1, because: 'Why.' };
    test('added', () => table({ rule: raftRules.commitment, rows: [row] }));`,
  );
}

test("--brief starts with a mutant's firstSuite, and goes on if that passes", async () => {
  addSingleServerTest();
  const mutants = ['0', '1'].map((replace) => ({
    about: `returns ${replace}`,
    firstSuite: 'extra',
    edits: [{ find: 'Math.floor(servers.length / 2) + 1', replace }],
  }));
  writeTemporarily(OUR_MUTANTS, `export const mutants = ${JSON.stringify(mutants)};`);
  const { out } = await grade('dev', 'check', 'one', '--brief', '--jobs', '1', '--json');
  expect(JSON.parse(out)).toMatchObject({
    tasks: [{ problems: [], slips: [{ killedBy: ['extra'] }, { killedBy: ['unit'] }] }],
  });
});

test('a mutant with killedBy must fail one of those tests, although another would kill it', async () => {
  addSingleServerTest();
  const mutants = [
    ['0', 'added'],
    ['1', 'added'],
    ['2', 'addded'],
  ].map(([replace, name]) => ({
    about: `returns ${replace}`,
    killedBy: [name],
    edits: [{ find: 'Math.floor(servers.length / 2) + 1', replace }],
  }));
  writeTemporarily(OUR_MUTANTS, `export const mutants = ${JSON.stringify(mutants)};`);
  const { out } = await grade('dev', 'check', 'one', '--jobs', '1', '--json');
  expect(JSON.parse(out)).toMatchObject({
    problems: [expect.stringContaining('returns 2: there is no test “addded”')],
    tasks: [
      {
        problems: [expect.stringMatching(/returns 1.* survives: it passes “added”/)],
        slips: [{ killedBy: ['extra'] }, { killedBy: [] }],
      },
    ],
  });
});

test.each([
  ['warns of a mistake that no report would name', '', true],
  [
    'does not warn if a signal fits the counterexample',
    "{ kind: 'test', weight: 0, says: 'x', seen: () => true }",
    false,
  ],
])('%s', async (_name, furtherSignal, warns) => {
  writeTemporarily(`${task}/hidden/extra.json`, '[{ "name": "added", "points": 1, "source": "Raft" }]');
  writeTemporarily(
    `${task}/hidden/extra.test.ts`,
    `import { raftRules, table, test } from '#harness/suite';
    const call = { call: 'majority', with: ['S1'] };
    const row = { name: 'ours', tags: ['ours'], calls: [call, call], returns: 1, because: 'Why.' };
    test('added', () => table({ rule: raftRules.commitment, rows: [row] }));`,
  );
  writeTemporarily(
    `${task}/mistakes/l41-ours.ts`,
    `const signal = { kind: 'test', weight: 4, says: 'x', seen: ({ rows }) => rows({ tag: 'ours' }).length > 0 };
    export const mistake = {
      id: 'L41-OURS', title: 't', symptom: 's', why: 'w', fix: 'f', hints: ['a?', 'Raft §5', 'c'], source: 'Raft §5',
      signals: [signal, ${furtherSignal}],
    };`,
  );
  const mutants = ['98', '99'].map((replace, i) => ({
    mistake: 'L41-OURS',
    ...(i > 0 && { second: true }),
    edits: [{ find: 'Math.floor(servers.length / 2) + 1', replace }],
  }));
  writeTemporarily(OUR_MUTANTS, `export const mutants = ${JSON.stringify(mutants)};`);
  const { code, out } = await grade('dev', 'check', '--mistake', 'L41-OURS');
  expect(out).toContain(`2 killed, ${warns ? 0 : 2} named`);
  expect(unwrapped(out).includes("Warning: task-41-one: a learner's report names L41-OURS for none")).toBe(warns);
  expect(code).toBe(0);
});

test("--mistake grades only the reference and that mistake's mutants", async () => {
  writeTemporarily(OUR_MUTANTS, `export const mutants = [{ about: 'the same', ${SURVIVING} }];`);
  const { code, out } = await grade('dev', 'check', '--mistake', 'l41-half');
  expect(out).toMatch(/2 mutants: 2 killed, 2 named[^]*\n3 variants/);
  expect(out).toMatch(/\nNot checked: [^]*\n {2}npx grade dev check task-41\n$/);
  expect(code).toBe(0);
  expect(await grade('dev', 'check', '--mistake', 'L41-HALT')).toMatchObject({
    code: 2,
    err: 'There is no mistake `L41-HALT`. Did you mean `L41-HALF`?\n',
  });
});

test.each([
  [
    "export const mutants = [{ mistake: 'L41-HALF', edits: [{ find: 'not there', replace: '' }] }];",
    `${OUR_MUTANTS}, in its edit of ${solution}/one.ts: L41-HALF: the snippet must occur once`,
  ],
  ['\nexport const mutants = [{;', `${OUR_MUTANTS}:2 does not compile`],
])('names the file of a bad mutant before any test has run: %s', async (text, message) => {
  writeTemporarily(OUR_MUTANTS, text);
  const { code, out, err } = await grade('dev', 'check', '--mistake', 'L41-HALF');
  expect(unwrapped(err.slice(0, err.indexOf('[1/')))).toContain(message);
  expect(unwrapped(out)).toContain(message);
  expect(code).toBe(1);
});

test.each([
  ['check: () => (null as any).x', 'in the row “ours”: TypeError'],
  ["returns: JSON.parse('{')", 'failed to load: SyntaxError'],
])('gives the line of a row that throws, once: %s', async (field, message) => {
  writeTemporarily(`${task}/hidden/extra.json`, '[{ "name": "added", "points": 1, "source": "Raft" }]');
  writeTemporarily(
    `${task}/hidden/extra.test.ts`,
    `import { raftRules, table, test } from '#harness/suite';
    const row = { name: 'ours', calls: [{ call: 'majority', with: ['S1'] }], because: 'Why.',
      ${field} };
    test('added', () => table({ rule: raftRules.commitment, rows: [row] }));`,
  );
  const { code, out } = await grade('dev', 'check', '--mistake', 'L41-HALF');
  expect(unwrapped(out)).toContain(message);
  expect(out.match(/^ +at .*/gm)?.map((line) => line.trim())).toEqual([`at ${task}/hidden/extra.test.ts:3`]);
  expect(code).toBe(1);
});

test('a malformed added test is reported once, with its file and name', async () => {
  const stem = `${task}/hidden/extra`;
  book.write(`${stem}.json`, '[{ "name": "added", "points": 1, "point": 2, "source": "Raft" }]');
  book.write(
    `${stem}.test.ts`,
    `import { raftRules, table, test } from '#harness/suite';
    test('added', () => table({ rule: raftRules.commitment, row: [] }));`,
  );
  onTestFinished(() => {
    for (const suffix of ['.json', '.test.ts']) rmSync(join(book.root, stem + suffix));
  });
  const { code, out } = await grade('dev', 'check', 'one', '--brief', '--json');
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    problems: [`${stem}.json: the test “added” has an unknown field \`point\`. Did you mean \`points\`?`],
    tasks: [
      {
        problems: [
          `${stem}.test.ts, test “added”: table has an unknown field \`row\`. Did you mean \`rows\`?`,
          `${stem}.test.ts, test “added”: table.rows must be an array.`,
        ],
      },
    ],
  });
});

test('reports a changed starter before it grades anything, and a malformed row before any mutant', async () => {
  const starter = read(`${task}/one.ts`);
  onTestFinished(() => book.write(`${task}/one.ts`, starter));
  book.write(`${task}/one.ts`, `${starter}// Mine.\n`);
  addSingleServerTest();
  edit(`${task}/hidden/extra.test.ts`, 'returns: 1, ', '');
  const { code, out, err } = await grade('dev', 'check', 'one', '--no-cache');
  expect(unwrapped(err)).toMatch(
    /not the generated starter.*\[1\/4\].*\[2\/4\].*“ours”\] has no expectation.*\[3\/4\].*L41-HALF/,
  );
  expect(unwrapped(out)).toMatch(/not the generated starter.*“ours”\] has no expectation/);
  expect(code).toBe(1);
  const grading = await grade('one', '--reference');
  expect(unwrapped(grading.out + grading.err)).toContain('“ours”] has no expectation');
  expect(grading.code).toBe(3);
});

test('reports every problem of a broken task', async () => {
  edit(`${task}/task.json`, '"needs": [],', '"needs": [], "reaches": ["elections won"],');
  edit(`${task}/task.json`, '"points": 10', '"points": 9');
  edit(`${task}/README.md`, '# Task', '[gone](gone.md)\n# Task');
  edit(`${task}/one.ts`, 'notWritten', 'unwritten');
  rmSync(join(book.root, task, 'interview.md'));
  book.write(`${task}/hidden/lonely.test.ts`, '');
  book.write(`${solution}/accepted/wrong.ts`, read(`${solution}/one.ts`).replace(' + 1', ''));
  edit(
    `${solution}/mutants.ts`,
    'export const mutants: Mutants = [',
    `export const mutants = [
    { mistake: 'L6-NONE', edits: [{ find: 'Math.floor(', replace: 'Math.trunc(' }] },
    { mistake: 'L41-HALF', edits: [{ find: 'not there', replace: '' }] },
    { mistake: 'L41-HALF', design: 'gone', edits: [] },`,
  );
  book.write(`${task}/mistakes/l41-bare.ts`, "export const mistake = { id: 'L41-BARE', title: 'it is bare' };");
  const { code, out } = await grade('dev', 'check', 'one');
  expect(code).toBe(1);
  const output = out.replaceAll(/\s+/g, ' ');
  for (const message of [
    'the points sum to 19, not to 20',
    'README.md links to gone.md, which does not exist',
    'one.ts is not the generated starter',
    'interview.md is missing',
    'hidden/lonely.test.ts is never run: list its tests in lonely.json',
    'wrong is correct and must pass “needs more than half of an odd cluster”; it ends with fail',
    'L6-NONE in the reference survives',
    'L41-HALF: the snippet must occur once in the code, but occurs 0 times',
    'mutants.ts refers to L6-NONE, and no file',
    'there is no design gone',
    'l41-bare.ts has no mutant',
    'never reaches “elections won”',
    '3 mutants: 2 killed, 2 named.',
    '2 correct designs: 1 rejected.',
  ]) {
    expect(output).toContain(message);
  }
});

test('reports a missing reference and unreadable mistakes without crashing', async () => {
  rmSync(join(book.root, solution), { recursive: true });
  book.write(`${task}/mistakes/l41-half.ts`, 'export const mistake = {};');
  const { code, out } = await grade('dev', 'check', 'one', '--json');
  expect(code).toBe(1);
  const { problems } = JSON.parse(out) as { problems: readonly string[] };
  expect(problems).toEqual(
    expect.arrayContaining([
      expect.stringContaining("The mistake definitions can't be loaded"),
      expect.stringContaining('solutions/task-41-one needs exactly one TypeScript file'),
    ]),
  );
});
