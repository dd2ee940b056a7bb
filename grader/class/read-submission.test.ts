import { execFileSync } from 'node:child_process';
import { chmodSync, linkSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeTask } from '../testing/fake-task.ts';
import { scratchFolder } from '../testing/scratch.ts';
import type { Attempt, Entrant } from './download.ts';
import { readSubmission, type Submission } from './read-submission.ts';
import { zipOf, type ZipEntry } from './testing/zip.ts';

const ONE = 'tasks/task-01-one/part.ts';
const tasks = [fakeTask('task-01-one'), fakeTask('task-02-two')];
const known = { top: ['README.md', 'package.json', 'tasks'], tasks: ['task-01-one', 'task-02-two', 'glossary.md'] };
const classFolder = scratchFolder();
let number = 0;

const entrant = (location: string, kind: Attempt['kind']): Entrant => ({
  id: 'ada',
  senders: [],
  attempts: [{ name: 'ada', path: location, kind, time: null, isLate: false }],
});

function readFolder(fill: (path: (name: string) => string) => void, workbookTasks = tasks): Promise<Submission> {
  const location = join(classFolder, String(++number));
  fill((name) => {
    const path = join(location, name);
    mkdirSync(dirname(path), { recursive: true });
    return path;
  });
  return readSubmission(entrant(location, 'folder'), workbookTasks, known);
}

/** Like `readFolder`, but for tasks with distinct file names. */
function readNamedFiles(fill: (path: (name: string) => string) => void): Promise<Submission> {
  return readFolder(fill, namedTasks);
}

function readZip(entries: readonly ZipEntry[] | Buffer): Promise<Submission> {
  const location = join(classFolder, `${++number}.zip`);
  writeFileSync(location, Buffer.isBuffer(entries) ? entries : zipOf(entries));
  return readSubmission(entrant(location, 'zip'), tasks, known);
}

const sourceOf = ({ tasks: found }: Submission): unknown => found.get('task-01-one')?.source;
const refusalOf = (submission: Submission): string => (sourceOf(submission) as { message: string }).message;

test('reads only the graded files of a folder and lists the others', async () => {
  const found = await readFolder((path) => {
    writeFileSync(path(ONE), 'one');
    writeFileSync(path('tasks/task-01-one/helper.ts'), '');
    writeFileSync(path('tasks/task-01-one/README.md'), '');
    writeFileSync(path('tasks/task-3/part.ts'), '');
    for (const name of ['README.md', '.DS_Store', 'notes.txt']) writeFileSync(path(name), '');
  });
  expect(found).toEqual({
    uploads: [expect.objectContaining({ name: 'ada' })],
    holds: [
      expect.objectContaining({ why: expect.stringMatching(/^helper\.ts, tasks\/task-3 may be the work/) as string }),
    ],
    tasks: new Map([['task-01-one', { source: 'one', ignored: ['helper.ts'] }]]),
    ignored: ['notes.txt', 'tasks/task-3'],
    notes: [],
    problem: null,
  });
});

test('accepts a wrapper folder, and reports several workbooks or none', async () => {
  expect(sourceOf(await readFolder((path) => writeFileSync(path(`my work/${ONE}`), 'one')))).toBe('one');
  const twice = await readFolder((path) =>
    ['old', 'new'].forEach((name) => writeFileSync(path(`${name}/${ONE}`), 'one')),
  );
  expect(twice.problem).toContain('several folders that contain `tasks`: new, old');
  expect((await readFolder((path) => writeFileSync(path('part.ts'), 'one'))).problem).toBe(
    'It has no folder `tasks` and no task file. Found: part.ts.',
  );
  expect((await readFolder((path) => writeFileSync(path('tasks/task-1/part.ts'), 'one'))).problem).toContain(
    'no folder for an assigned task, such as tasks/task-01-one',
  );
});

const namedTasks = [fakeTask('task-01-one', { file: 'one.ts' }), fakeTask('task-02-two', { file: 'two.ts' })];

test('without a workbook, recognizes a file by its name or its task’s folder', async () => {
  const rows: readonly [string, readonly string[]][] = [
    ['one.ts', ['answers.pdf']],
    ['task-01-one/one.ts', []],
    ['homework/homework/tasks/task-01-one/one.ts', []],
    ['homework/one-2.ts', []],
    ['one.ts.txt', []],
  ];
  for (const [name, siblings] of rows) {
    const found = await readNamedFiles((path) => [name, ...siblings].forEach((one) => writeFileSync(path(one), 'one')));
    expect([name, found.tasks.get('task-01-one')?.source, found.ignored]).toEqual([name, 'one', siblings]);
  }
  const zipped = await readNamedFiles((path) => {
    writeFileSync(path('answers.pdf'), '');
    writeFileSync(path('homework.zip'), zipOf([{ name: 'one.ts', text: 'older' }]));
    writeFileSync(path('homework (1).zip'), zipOf([{ name: 'one.ts', text: 'one' }]));
  });
  expect([zipped.tasks.get('task-01-one')?.source, zipped.notes]).toEqual([
    'one',
    ['task-01: of 2 versions, ada/homework (1).zip counts.'],
  ]);
});

test('grades the latest copy with a note, and none if the order is unclear', async () => {
  const copies = await readNamedFiles((path) => {
    writeFileSync(path('tasks/task-01-one/one.ts'), 'older');
    writeFileSync(path('tasks/task-01-one/one (1).ts'), 'one');
    // A starter is skipped even if it is the latest copy.
    writeFileSync(path('tasks/task-01-one/one (2).ts'), 'notWritten(1)');
  });
  expect([copies.tasks.get('task-01-one')?.source, copies.notes]).toEqual([
    'one',
    [expect.stringMatching(/^task-01: one \(1\)\.ts counts.*also one\.ts/)],
  ]);
  const saved = await readNamedFiles((path) =>
    ['one.ts.txt', 'one.ts'].forEach((name) => writeFileSync(path(name), name)),
  );
  expect(saved.tasks.get('task-01-one')?.source).toBe('one.ts');
  const folders = await readNamedFiles((path) => {
    writeFileSync(path('tasks/task-01-one/one.ts'), 'one');
    writeFileSync(path('tasks/task-01-one 2/one.ts'), 'a try');
  });
  expect(folders.tasks.get('task-01-one')).toEqual({ source: 'one', ignored: ['tasks/task-01-one 2/one.ts'] });
  expect(folders.notes).toEqual([
    'task-01: tasks/task-01-one/one.ts counts; there is also tasks/task-01-one 2/one.ts.',
  ]);
  const ambiguous = await readNamedFiles((path) =>
    ['new/one.ts', 'old/one.ts'].forEach((name) => writeFileSync(path(name), name)),
  );
  expect(ambiguous).toMatchObject({
    tasks: new Map(),
    holds: [{ why: 'task-01 has different versions in new/one.ts, old/one.ts.' }],
  });
});

test('grades the last attempt that contains the task', async () => {
  const files = ['one.ts', 'one-1.ts', 'two.ts'].map((name, i) => {
    const location = join(classFolder, `attempt-${i}`);
    writeFileSync(location, name);
    return { name: `ada_1_${i}_${name}`, path: location, kind: 'file', file: name, time: null, isLate: false } as const;
  });
  const found = await readSubmission({ attempts: files }, namedTasks, known);
  expect([...found.tasks].map(([, { source }]) => source)).toEqual(['one-1.ts', 'two.ts']);
  expect(found.notes).toEqual([
    'task-01: one-1.ts was read as one.ts.',
    'task-01: of 2 attempts, ada_1_1_one-1.ts counts.',
  ]);
});

test.skipIf(process.platform === 'win32')('refuses links, special files and documents', async () => {
  const elsewhere = join(classFolder, 'elsewhere');
  mkdirSync(join(elsewhere, 'task-01-one'), { recursive: true });
  const secret = join(elsewhere, 'task-01-one/part.ts');
  writeFileSync(secret, 'of somebody else');
  const rows: readonly [string, (path: (name: string) => string) => void, RegExp][] = [
    ['a link', (path) => symlinkSync(secret, path(ONE)), /is a symbolic link, and was not read/],
    ['a hard link', (path) => linkSync(secret, path(ONE)), /more than one hard link/],
    // Opening a pipe would block forever.
    ['a pipe', (path) => void execFileSync('mkfifo', [path(ONE)]), /is not a regular file/],
    ['a folder', (path) => mkdirSync(path(ONE)), /is a folder/],
    [
      'a document',
      (path) => writeFileSync(path(ONE), zipOf([{ name: 'word/document.xml' }])),
      /is a document or an archive/,
    ],
    [
      'rich text',
      (path) => writeFileSync(path(ONE), '{\\rtf1\\ansi export const one = 1;}'),
      /Save your code as plain text/,
    ],
    [
      'a link in the place of the task’s folder',
      (path) => symlinkSync(dirname(secret), path('tasks/task-01-one')),
      /is empty or not a folder/,
    ],
  ];
  for (const [label, fill, message] of rows) expect(refusalOf(await readFolder(fill)), label).toMatch(message);
  const linked = await readFolder((path) => symlinkSync(elsewhere, path('tasks')));
  expect(linked.problem).not.toBeNull();
  const withSetuid = await readFolder((path) => {
    writeFileSync(path(ONE), 'one');
    chmodSync(path(ONE), 0o4755);
  });
  expect(sourceOf(withSetuid)).toBe('one');
});

test.skipIf(process.platform === 'win32')('reads a zip like a folder and ignores operating system files', async () => {
  const entries = [
    { name: 'my work/', mode: 0o40755 },
    { name: 'my work/tasks/task-01-one/part.ts', text: 'ä' },
    { name: 'my work/tasks/task-01-one/.DS_Store' },
    { name: 'my work/notes.txt' },
    { name: '__MACOSX/my work/tasks/task-01-one/._part.ts', text: 'x' },
  ];
  expect(await readZip(entries)).toEqual({
    uploads: [expect.objectContaining({ name: 'ada' })],
    holds: [],
    tasks: new Map([['task-01-one', { source: 'ä', ignored: [] }]]),
    ignored: ['notes.txt'],
    notes: [],
    problem: null,
  });
  const inFolder = await readFolder((path) => writeFileSync(path('solution.zip'), zipOf([{ name: ONE, text: 'one' }])));
  expect(sourceOf(inFolder)).toBe('one');
  const linked = await readFolder((path) => symlinkSync(join(classFolder, 'elsewhere.zip'), path('solution.zip')));
  expect(linked.problem).toMatch(/^The zip can’t be read/);
  // Some Windows tools write backslashes.
  expect(sourceOf(await readZip([{ name: ONE.replaceAll('/', '\\'), text: 'one' }]))).toBe('one');
});

test('refuses the whole zip if a path escapes it', async () => {
  for (const name of ['../../x', '/etc/x', 'C:\\x', 'tasks\\..\\..\\x', `tasks/task-01-one/../../../out-evil/x`]) {
    const { problem, tasks: found } = await readZip([
      { name: ONE, text: 'one' },
      { name, text: 'x' },
    ]);
    expect([name, problem, found.size]).toEqual([
      name,
      expect.stringMatching(/^The zip can’t be read: (?:invalid relative|absolute) path/),
      0,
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
        { name: ONE.replace('part', 'Part'), text: 'two' },
      ],
      /more than once/,
    ],
    ['encrypted', [{ name: ONE, text: 'one', flags: 0x801 }], /is encrypted/],
    ['a bomb', [{ name: ONE, text: 'x'.repeat(2 ** 21) }], /larger than 1 MiB/],
    ['a bomb that says it is none', [{ name: ONE, text: 'x'.repeat(2 ** 21), declaredSize: 10 }], /is damaged/],
  ];
  for (const [label, entries, message] of rows) expect(refusalOf(await readZip(entries)), label).toMatch(message);
  // A linked folder is not followed: the file comes from the zip itself.
  expect(
    sourceOf(
      await readZip([
        { name: 'tasks/task-01-one', text: '/etc', mode: 0o120777 },
        { name: ONE, text: 'one' },
      ]),
    ),
  ).toBe('one');
});

test('reports an unsupported compression method instead of grading the zip', async () => {
  const zip = zipOf([{ name: ONE, text: 'one' }]);
  const LZMA = 14;
  zip.writeUInt16LE(LZMA, zip.indexOf('PK\x01\x02') + 10);
  expect(await readZip(zip)).toMatchObject({
    tasks: new Map(),
    problem: expect.stringContaining('Repack it as a standard zip') as string,
  });
});

test('reports an invalid, empty or truncated zip', async () => {
  expect((await readZip(Buffer.from('hello'))).problem).toMatch(/^The zip can’t be read: /);
  expect((await readZip([])).problem).toBe('It is empty.');
  expect((await readZip(zipOf([{ name: ONE, text: 'one' }]).subarray(0, 60))).problem).toBe(
    'The zip can’t be read: it is truncated or not a zip. Ask the student to resubmit it.',
  );
});

test.each([
  'One.ts',
  'ONE.TS',
  'one.ts.ts',
  'one (1)-2.ts',
  'one - Copy.ts',
  'one-0a1b2c3d-0000-4000-8000-0123456789ab.ts',
])('%s is graded, with a remark', async (name) => {
  for (const folder of ['', 'tasks/task-01-one/']) {
    const found = await readNamedFiles((path) => writeFileSync(path(folder + name), 'one'));
    expect([sourceOf(found), found.notes]).toEqual(['one', [`task-01: ${name} was read as one.ts.`]]);
  }
  expect(
    sourceOf(await readNamedFiles((path) => writeFileSync(path('work.zip'), zipOf([{ name, text: 'one' }])))),
  ).toBe('one');
});

test('similar names are other files, and copies without an order are reported', async () => {
  const read = (...names: string[]) =>
    readNamedFiles((path) => names.forEach((name) => writeFileSync(path(name), name)));
  expect((await read('one.test.ts', 'one.d.ts', 'one.ts.bak', 'ones.ts', 'one.js')).tasks.size).toBe(0);
  expect((await read('one-1.ts', 'one (1).ts')).holds[0]?.why).toContain('has different versions');
});

test('the depth limit is the same for folders and zips, and is reported', async () => {
  for (const read of [
    (name: string) => readZip([{ name, text: 'one' }]),
    (name: string) => readFolder((path) => writeFileSync(path(name), 'one')),
  ]) {
    expect(sourceOf(await read(`1/2/3/4/5/${ONE}`))).toBe('one');
    expect((await read(`1/2/3/4/5/6/${ONE}`)).problem).toMatch(/^1\/2\/3\/4\/5\/6 is nested too deeply/);
  }
});

test.each(['tasks/', 'a/b/c/d/e/tasks/', ''])(
  'reads an elective in “%s”, and is silent if it is unassigned',
  async (top) => {
    const location = join(classFolder, `${++number}.zip`);
    const files = ['task-01-one', 'electives/leases'].map((folder) => ({
      name: `${top}${folder}/part.ts`,
      text: folder,
    }));
    writeFileSync(location, zipOf(files));
    const read = (assigned: typeof tasks) => readSubmission(entrant(location, 'zip'), assigned, known);
    expect((await read([...tasks, fakeTask('leases')])).tasks.get('leases')?.source).toBe('electives/leases');
    expect(await read(tasks)).toMatchObject({ ignored: [], notes: [], problem: null });
  },
);
