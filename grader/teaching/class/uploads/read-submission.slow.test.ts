import { execFileSync } from 'node:child_process';
import { chmodSync, linkSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { sample } from '../../../testing/sample.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import type { Attempt } from './attempt.ts';
import { createSearchScope, readSubmission, type Submission } from './read-submission.ts';
import { codeFor } from '../../../testing/class/fake-class.ts';
import { FIRST_COMMITMENT_REFERENCE } from '../../../testing/class/first-commitment-reference.ts';
import { zipOf, type ZipEntry } from '../../../testing/class/zip.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const ONE = 'tasks/task-01-one/one.ts';
const CODE = codeFor(1);
const tasks = [
  fakeTask('task-01-one', { file: 'one.ts', exports: ['one'] }),
  fakeTask('task-02-two', { file: 'two.ts', exports: ['two', 'log.append'] }),
];
const classFolder = scratchFolder();
let number = 0;

async function read(path: string, kind: Attempt['kind'], assigned = tasks, all = assigned): Promise<Submission> {
  const ids = assigned.map(({ id }) => id);
  const scope = await createSearchScope(root, all, ids, ['README.md', 'tasks']);
  return readSubmission({ attempts: [{ name: 'ada', path, kind, time: null, isLate: false }] }, scope, ids);
}

function fillFolder(fill: (path: (name: string) => string) => void): string {
  const location = join(classFolder, String(++number));
  fill((name) => {
    const path = join(location, name);
    mkdirSync(dirname(path), { recursive: true });
    return path;
  });
  return location;
}

function readFiles(files: Readonly<Record<string, string | Uint8Array>>, assigned = tasks, all = assigned) {
  const folder = fillFolder((path) => Object.entries(files).forEach(([name, text]) => writeFileSync(path(name), text)));
  return read(folder, 'folder', assigned, all);
}

function readZip(entries: readonly ZipEntry[] | Buffer): Promise<Submission> {
  const location = join(classFolder, `${++number}.zip`);
  writeFileSync(location, Buffer.isBuffer(entries) ? entries : zipOf(entries));
  return read(location, 'zip');
}

const pathsOf = (found: Submission) => found.tasks.flatMap(({ versions }) => versions.map(({ copy }) => copy.path));
const reasonsOf = ({ holds }: Submission) => [...new Set(holds.map(({ why }) => why))].join('\n');

test("finds the task's file, and lists the files that don't belong to the workbook", async () => {
  const others = ['README.md', '.DS_Store', 'notes.txt', 'tasks/task-01-one/helper.ts', 'tasks/task-01-one/README.md'];
  const found = await readFiles({ [ONE]: CODE, ...Object.fromEntries(others.map((name) => [name, 'x'])) });
  expect(found).toMatchObject({ holds: [], ignored: ['notes.txt'], problem: null });
  expect(found.copies).toMatchObject([{ path: `ada/${ONE}`, isInOwnPlace: true, neighbours: ['helper.ts'] }]);
});

test.each([
  ['homework.js', CODE],
  ['solutions/task-01-one/one.ts', CODE],
  ['.old/a.b/one.ts~', CODE],
  ['grader/mine', CODE],
  ['tasks/task-02-two/hidden/answer.txt', CODE],
  ['minified.ts', 'var a=()=>1;export{a as one};'],
  ['destructured.ts', 'export const { one } = make();'],
  ['brace.ts', 'function open() {\nexport function one() {}'],
  ['One.ts', 'exports nothing'],
])('%s is a version', async (name, text) => {
  expect(pathsOf(await readFiles({ [name]: text }))).toEqual([`ada/${name}`]);
});

test.each([
  ['one.test.ts', "import { one } from './one.ts';\nexport const result = one();"],
  ['one.d.ts', 'export declare function one(): number;'],
  ['commented.ts', `// ${CODE}`],
  ['notes.md', `# My notes\n\nFirst I wrote this:\n\n    ${CODE}`],
  ['half.ts', 'export const two = () => 1; // no log'],
  ['.grade/backup/task-01-one/1-one.ts', CODE],
  ['node_modules/one.ts', CODE],
])('%s is no version', async (name, text) => {
  const found = await readFiles({ [name]: text });
  expect([pathsOf(found), found.holds]).toEqual([[], []]);
  expect(found.problem).toContain('It has no code for task-01 or task-02.');
});

test('code that is only quoted raises no doubt beside a starter', async () => {
  const starter = "export const one = () => notWritten('one');";
  expect((await readFiles({ [ONE]: starter, 'a.ts': `export const example = \`${CODE}\`;` })).holds).toEqual([]);
  expect(reasonsOf(await readFiles({ [ONE]: starter, 'a.html': `<pre>${CODE}` }))).toContain('a.html may be the work');
});

test('texts that differ only in line ends, comments or layout are one version', async () => {
  const text = "import { a } from '#harness';\nexport function one() {\n  return a;\n}\n";
  const count = async (other: string) => pathsOf(await readFiles({ 'a.ts': text, 'b.ts': other })).length;
  for (const same of [text.replaceAll('\n', '\r\n'), `// Mine\n${text}`, text.replaceAll('\n  ', ' ')])
    expect(await count(same)).toBe(1);
  for (const other of [text.replace('#harness', 'node:fs'), text.replace(/}\n$/, ''), text.replace('a;', '-a;')])
    expect(await count(other)).toBe(2);
});

test("a file name that two tasks share counts only in the task's folder", async () => {
  const sharing = [fakeTask('task-01-one'), fakeTask('leases')];
  const found = await readFiles({ 'part.ts': 'a', 'tasks/electives/leases/part.ts': 'b' }, sharing);
  expect(found.copies).toMatchObject([{ task: { id: 'leases' }, source: 'b', isInOwnPlace: true }]);
});

test('a clone of this workbook has only starters, and raises no doubt', async () => {
  const { tasks: all } = await discover(root);
  const tracked = ['tasks', 'solutions', 'grader/testing'].flatMap((top) =>
    readdirSync(join(root, top), { recursive: true, withFileTypes: true }).filter((one) => one.isFile()),
  );
  const files = tracked.map(({ parentPath, name }) => join(parentPath, name));
  const clone = Object.fromEntries(files.map((file) => [relative(root, file), readFileSync(file)]));
  const assigned = sample(all, 2);
  const found = await readFiles(clone, [...assigned], [...all]);
  expect([found.holds, found.warnings]).toEqual([[], []]);
  expect(found.copies.map(({ task, isInOwnPlace }) => [task.id, isInOwnPlace]).sort()).toEqual(
    assigned.map(({ id }) => [id, true]).sort(),
  );
});

test('a released solution is a version only away from its path in a clone', async () => {
  const { tasks: all } = await discover(root);
  const commitment = all.filter(({ id }) => id === 'task-03-commitment');
  const path = 'solutions/task-03-commitment/commitment.ts';
  const oldest = FIRST_COMMITMENT_REFERENCE;
  const inClone = async (files: Record<string, string>) =>
    (await readFiles({ 'solutions/task-03-commitment/mutants.ts': 'x', ...files }, commitment, [...all])).copies;
  const stored = `${path}:\n  - release: 0.1.0\n    text: |\n${oldest.replaceAll(/^/gm, '      ')}`;
  for (const folder of ['solutions/released', 'grader/any/solutions/released']) {
    const files = { [`${folder}/task-03-commitment.yaml`]: stored, 'tasks/task-03-commitment/commitment.ts': oldest };
    expect(await readFiles(files, commitment)).toMatchObject({ copies: [{ isInOwnPlace: true }], warnings: [] });
  }
  expect(await inClone({ [path]: oldest.replaceAll('\n', '\r\n') })).toEqual([]);
  expect(await inClone({ 'solutions/commitment.ts': oldest })).toMatchObject([{ isAmongSolutions: false }]);
  expect(await inClone({ [path]: `${oldest}\nconst mine = 1;` })).toMatchObject([{ isAmongSolutions: true }]);
  expect((await readFiles({ [path]: oldest }, commitment)).copies).toMatchObject([{ isAmongSolutions: false }]);
});

test.skipIf(process.platform === 'win32')('refuses links, special files and documents', async () => {
  const secret = join(
    fillFolder((path) => writeFileSync(path(ONE), CODE)),
    ONE,
  );
  const rows: readonly [string, (path: (name: string) => string) => void, RegExp][] = [
    ['a link', (path) => symlinkSync(secret, path(ONE)), /is a symbolic link, and was not read/],
    ['a hard link', (path) => linkSync(secret, path(ONE)), /more than one hard link/],
    // Opening a pipe would block forever.
    ['a pipe', (path) => void execFileSync('mkfifo', [path(ONE)]), /is not a regular file/],
    ['a document', (path) => writeFileSync(path(ONE), zipOf([{ name: 'word/document.xml' }])), /is a document/],
    ['rich text', (path) => writeFileSync(path(ONE), `{\\rtf1\\ansi ${CODE}}`), /is a document/],
    ['a linked zip', (path) => symlinkSync(secret, path('work.zip')), /work\.zip: The zip can't be read/],
    ['a linked task folder', (path) => symlinkSync(dirname(secret), path('tasks/task-01-one')), /^$/],
    ['a linked folder of tasks', (path) => symlinkSync(dirname(dirname(secret)), path('tasks')), /^$/],
  ];
  for (const [label, fill, reason] of rows) {
    const found = await read(fillFolder(fill), 'folder');
    expect([label, found.copies, reasonsOf(found)]).toEqual([label, [], expect.stringMatching(reason)]);
  }
  const withSetuid = fillFolder((path) => {
    writeFileSync(path(ONE), CODE);
    chmodSync(path(ONE), 0o4755);
  });
  expect(pathsOf(await read(withSetuid, 'folder'))).toHaveLength(1);
});

test.runIf(process.platform === 'linux')(
  "reads a linked folder of submissions, and reports a folder that it can't open",
  async () => {
    const download = fillFolder((path) => writeFileSync(path(`ada/${ONE}`), CODE));
    symlinkSync(download, `${download}-link`);
    mkdirSync(Buffer.concat([Buffer.from(`${download}/ada/`), Buffer.from('Übung', 'latin1')]));
    const found = await read(`${download}-link/ada`, 'folder');
    expect([pathsOf(found), reasonsOf(found)]).toEqual([
      [`ada/${ONE}`],
      expect.stringContaining("bung can't be opened"),
    ]);
  },
);

test('reads zips like folders, at any depth, and ignores operating system files', async () => {
  const entries = [
    { name: 'my work/', mode: 0o40755 },
    { name: 'my work/tasks/task-02-two/', mode: 0o40755 },
    { name: `my work/${ONE}`, text: 'ä' },
    { name: 'my work/tasks/task-01-one/.DS_Store' },
    { name: '__MACOSX/my work/tasks/task-01-one/._one.ts', text: 'x' },
  ];
  expect(await readZip(entries)).toMatchObject({ copies: [{ source: 'ä', neighbours: [] }], holds: [], ignored: [] });
  const nested = zipSync({ 'inner.zip': zipOf([{ name: 'a.ts', text: CODE }]) });
  expect(pathsOf(await readFiles({ 'old/outer.ZIP': nested }))).toEqual(['ada/old/outer.ZIP/inner.zip/a.ts']);
  // Some Windows tools write backslashes.
  expect(pathsOf(await readZip([{ name: ONE.replaceAll('/', '\\'), text: CODE }]))).toEqual([`ada/${ONE}`]);
});

test('refuses the whole zip if a path escapes it', async () => {
  for (const name of ['../../x', '/etc/x', 'C:\\x', 'tasks\\..\\..\\x', `tasks/task-01-one/../../../out-evil/x`]) {
    const found = await readZip([
      { name: ONE, text: CODE },
      { name, text: 'x' },
    ]);
    expect([name, found.copies, reasonsOf(found)]).toEqual([
      name,
      [],
      expect.stringMatching(/The zip can't be read: (?:invalid relative|absolute) path/),
    ]);
  }
});

test('refuses zip entries that are links, duplicates, encrypted or too large', async () => {
  const rows: readonly [string, readonly ZipEntry[], RegExp][] = [
    ['a link', [{ name: ONE, text: '/etc/passwd', mode: 0o120777 }], /is a symbolic link/],
    [
      'the same twice',
      [
        { name: ONE, text: 'one' },
        { name: ONE, text: 'two' },
      ],
      /more than once/,
    ],
    [
      'the same in another case',
      [
        { name: ONE, text: 'one' },
        { name: ONE.replace('one.', 'One.'), text: 'two' },
      ],
      /more than once/,
    ],
    ['encrypted', [{ name: ONE, text: 'one', flags: 0x801 }], /is encrypted/],
    ['a bomb', [{ name: ONE, text: 'x'.repeat(2 ** 21) }], /larger than 1 MiB/],
    ['a bomb that says it is none', [{ name: ONE, text: 'x'.repeat(2 ** 21), declaredSize: 10 }], /is damaged/],
    ['a bomb of a zip', [{ name: 'a.zip', text: 'x', declaredSize: 2 ** 27 }], /larger than 64 MiB/],
  ];
  for (const [label, entries, reason] of rows) expect(reasonsOf(await readZip(entries)), label).toMatch(reason);
  // A linked folder is not followed: the file comes from the zip itself.
  const linked = [
    { name: 'tasks/task-01-one', text: '/etc', mode: 0o120777 },
    { name: ONE, text: CODE },
  ];
  expect((await readZip(linked)).copies).toMatchObject([{ source: CODE }]);
});

test('reports a zip that is invalid, truncated or packed with an unsupported method', async () => {
  const zip = zipOf([{ name: ONE, text: CODE }]);
  expect(reasonsOf(await readZip(Buffer.from('hello')))).toMatch(/^ada: The zip can't be read: /);
  expect(reasonsOf(await readZip(zip.subarray(0, 60)))).toContain(
    'truncated or not a zip. Ask the student to resubmit',
  );
  const LZMA = 14;
  zip.writeUInt16LE(LZMA, zip.indexOf('PK\x01\x02') + 10);
  expect(reasonsOf(await readZip(zip))).toContain('Repack it as a standard zip');
});

test.each([ONE, 'answer.ts'])('a changed byte in %s holds the mark, even beside an intact version', async (name) => {
  const zip = Buffer.from(zipSync({ [name]: Buffer.from(`${CODE}// + 1`), 'old.ts': Buffer.from(CODE) }, { level: 0 }));
  zip.write('*', zip.indexOf('+ 1'));
  const found = await readZip(zip);
  expect(pathsOf(found)).toEqual(['ada/old.ts']);
  expect(reasonsOf(found)).toContain(`ada/${name} is damaged in the zip`);
});

test('a changed byte in an inner zip holds the mark', async () => {
  const zip = Buffer.from(zipSync({ 'inner.zip': zipOf([{ name: 'answer.ts', text: CODE }]) }, { level: 0 }));
  zip.write('A', zip.indexOf('answer'));
  expect(reasonsOf(await readZip(zip))).toContain('damaged in the outer zip');
});

test('a search that reaches a limit holds the mark', async () => {
  const nestedIn = (levels: number) => `${'a/'.repeat(levels)}one.ts`;
  const many = (count: number, entry: (i: number) => ZipEntry) => Array.from({ length: count }, (_, i) => entry(i));
  expect(pathsOf(await readZip([{ name: nestedIn(18), text: CODE }]))).toHaveLength(1);
  expect(pathsOf(await readFiles({ [nestedIn(17)]: CODE }))).toHaveLength(1);
  expect(reasonsOf(await readZip([{ name: nestedIn(30), text: CODE }]))).toContain('levels of folders');
  expect(reasonsOf(await readFiles({ [nestedIn(30)]: CODE }))).toContain('levels of folders');
  expect(reasonsOf(await readZip(many(31, (i) => ({ name: `${i}.zip` }))))).toContain('stopped after 30 zips');
  const large = many(300, (i) => ({ name: `${i}.txt`, declaredSize: 2 ** 20 }));
  expect(reasonsOf(await readZip(large))).toContain('stopped after 256 MiB');
  const tooDeep = `${CODE}${'['.repeat(100_000)}`;
  expect(reasonsOf(await readZip(many(5, (i) => ({ name: `${i}.ts`, text: tooDeep }))))).toContain('amount of code');
});

test('the hold for an unreadable file names the whole path and the cause, without advice for a learner', async () => {
  const folder = fillFolder((path) => writeFileSync(path('J. Smith/one.ts'), '%PDF-1.7'));
  const text = JSON.stringify(await read(folder, 'folder'));
  expect(text).toContain('J. Smith/one.ts is a document or an archive, despite its extension."');
});
