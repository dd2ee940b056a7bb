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
const class_ = scratchFolder();
let number = 0;

const entrant = (place: string, kind: Attempt['kind']): Entrant => ({
  id: 'ada',
  senders: [],
  attempts: [{ name: 'ada', place, kind, at: null, isLate: false }],
});

function ofFolder(fill: (path: (name: string) => string) => void, of = tasks): Promise<Submission> {
  const place = join(class_, String(++number));
  fill((name) => {
    const path = join(place, name);
    mkdirSync(dirname(path), { recursive: true });
    return path;
  });
  return readSubmission(entrant(place, 'folder'), of, known);
}

/** The same where tasks' files have names of their own. */
function readIn(fill: (path: (name: string) => string) => void): Promise<Submission> {
  return ofFolder(fill, called);
}

function ofZip(entries: readonly ZipEntry[] | Buffer): Promise<Submission> {
  const place = join(class_, `${++number}.zip`);
  writeFileSync(place, Buffer.isBuffer(entries) ? entries : zipOf(entries));
  return readSubmission(entrant(place, 'zip'), tasks, known);
}

const sourceOf = ({ tasks: found }: Submission): unknown => found.get('task-01-one')?.source;
const refusalOf = (submission: Submission): string => (sourceOf(submission) as { message: string }).message;

test('of a folder the graded files alone are read, and what else lies there is named', async () => {
  const found = await ofFolder((path) => {
    writeFileSync(path(ONE), 'one');
    writeFileSync(path('tasks/task-01-one/helper.ts'), '');
    writeFileSync(path('tasks/task-01-one/README.md'), '');
    writeFileSync(path('tasks/task-3/part.ts'), '');
    for (const name of ['README.md', '.DS_Store', 'notes.txt']) writeFileSync(path(name), '');
  });
  expect(found).toEqual({
    tasks: new Map([['task-01-one', { source: 'one', ignored: ['helper.ts'] }]]),
    ignored: ['notes.txt', 'tasks/task-3'],
    notes: [],
    problem: null,
  });
});

test('a folder more around it is as good; several are not, and none is said with what there is', async () => {
  expect(sourceOf(await ofFolder((path) => writeFileSync(path(`my work/${ONE}`), 'one')))).toBe('one');
  const twice = await ofFolder((path) =>
    ['old', 'new'].forEach((name) => writeFileSync(path(`${name}/${ONE}`), 'one')),
  );
  expect(twice.problem).toContain('several folders that contain `tasks`: new, old');
  expect((await ofFolder((path) => writeFileSync(path('part.ts'), 'one'))).problem).toBe(
    'It has no folder `tasks` and no task file. Found: part.ts.',
  );
  expect((await ofFolder((path) => writeFileSync(path('tasks/task-1/part.ts'), 'one'))).problem).toContain(
    'no folder for an assigned task, such as tasks/task-01-one',
  );
});

const called = [fakeTask('task-01-one', { file: 'one.ts' }), fakeTask('task-02-two', { file: 'two.ts' })];

test('where no workbook is handed in, a task’s folder or the name of its file tells what it is', async () => {
  const rows: readonly [string, readonly string[]][] = [
    ['one.ts', ['answers.pdf']],
    ['task-01-one/one.ts', []],
    ['homework/homework/tasks/task-01-one/one.ts', []],
    ['homework/one-2.ts', []],
    ['one.ts.txt', []],
  ];
  for (const [name, beside] of rows) {
    const found = await readIn((path) => [name, ...beside].forEach((one) => writeFileSync(path(one), 'one')));
    expect([name, found.tasks.get('task-01-one')?.source, found.ignored]).toEqual([name, 'one', beside]);
  }
  const zipped = await readIn((path) => {
    writeFileSync(path('answers.pdf'), '');
    writeFileSync(path('homework.zip'), zipOf([{ name: 'one.ts', text: 'older' }]));
    writeFileSync(path('homework (1).zip'), zipOf([{ name: 'one.ts', text: 'one' }]));
  });
  expect([zipped.tasks.get('task-01-one')?.source, zipped.notes]).toEqual([
    'one',
    ['Of 2 zips, homework (1).zip counts.'],
  ]);
});

test('of several copies the last counts, and it is said; where nobody can tell, none does', async () => {
  const copies = await readIn((path) => {
    writeFileSync(path('tasks/task-01-one/one.ts'), 'older');
    writeFileSync(path('tasks/task-01-one/one (1).ts'), 'one');
    // A starter was not handed in.
    writeFileSync(path('tasks/task-01-one/one (2).ts'), 'notWritten(1)');
  });
  expect([copies.tasks.get('task-01-one')?.source, copies.notes]).toEqual([
    'one',
    [expect.stringMatching(/^task-01: one \(1\)\.ts counts.*also one\.ts/)],
  ]);
  const saved = await readIn((path) => ['one.ts.txt', 'one.ts'].forEach((name) => writeFileSync(path(name), name)));
  expect(saved.tasks.get('task-01-one')?.source).toBe('one.ts');
  const folders = await readIn((path) => {
    writeFileSync(path('tasks/task-01-one/one.ts'), 'one');
    writeFileSync(path('tasks/task-01-one 2/one.ts'), 'a try');
  });
  expect(folders.tasks.get('task-01-one')).toEqual({ source: 'one', ignored: ['tasks/task-01-one 2/one.ts'] });
  expect(folders.notes).toEqual([
    'task-01: tasks/task-01-one/one.ts counts; there is also tasks/task-01-one 2/one.ts.',
  ]);
  const apart = await readIn((path) => ['new/one.ts', 'old/one.ts'].forEach((name) => writeFileSync(path(name), name)));
  expect(apart).toMatchObject({
    tasks: new Map(),
    problem: 'task-01: it was found more than once, as new/one.ts, old/one.ts. Keep only the one to grade.',
  });
});

test('of several attempts the last one counts that has the task', async () => {
  const files = ['one.ts', 'one-1.ts', 'two.ts'].map((name, i) => {
    const place = join(class_, `attempt-${i}`);
    writeFileSync(place, name);
    return { name: `ada_1_${i}_${name}`, place, kind: 'file', file: name, at: null, isLate: false } as const;
  });
  const found = await readSubmission({ attempts: files }, called, known);
  expect([...found.tasks].map(([, { source }]) => source)).toEqual(['one-1.ts', 'two.ts']);
  expect(found.notes).toEqual([
    'task-01: one-1.ts was read as one.ts.',
    'task-01: of 2 attempts, ada_1_1_one-1.ts counts.',
  ]);
});

test.skipIf(process.platform === 'win32')(
  'what is no regular file of the sender’s own is not opened, on no part of the way',
  async () => {
    const elsewhere = join(class_, 'elsewhere');
    mkdirSync(join(elsewhere, 'task-01-one'), { recursive: true });
    const secret = join(elsewhere, 'task-01-one/part.ts');
    writeFileSync(secret, 'of somebody else');
    const rows: readonly [string, (path: (name: string) => string) => void, RegExp][] = [
      ['a link', (path) => symlinkSync(secret, path(ONE)), /is a symbolic link, and was not read/],
      ['a hard link', (path) => linkSync(secret, path(ONE)), /more than one hard link/],
      // Opening it would wait for ever.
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
    for (const [what, fill, says] of rows) expect(refusalOf(await ofFolder(fill)), what).toMatch(says);
    const linked = await ofFolder((path) => symlinkSync(elsewhere, path('tasks')));
    expect(linked.problem).not.toBeNull();
    const withRights = await ofFolder((path) => {
      writeFileSync(path(ONE), 'one');
      chmodSync(path(ONE), 0o4755);
    });
    expect(sourceOf(withRights)).toBe('one');
  },
);

test.skipIf(process.platform === 'win32')(
  'a zip is read as the folder that it was, with what other programs put beside it',
  async () => {
    const entries = [
      { name: 'my work/', mode: 0o40755 },
      { name: 'my work/tasks/task-01-one/part.ts', text: 'ä' },
      { name: 'my work/tasks/task-01-one/.DS_Store' },
      { name: 'my work/notes.txt' },
      { name: '__MACOSX/my work/tasks/task-01-one/._part.ts', text: 'x' },
    ];
    expect(await ofZip(entries)).toEqual({
      tasks: new Map([['task-01-one', { source: 'ä', ignored: [] }]]),
      ignored: ['notes.txt'],
      notes: [],
      problem: null,
    });
    const inFolder = await ofFolder((path) => writeFileSync(path('solution.zip'), zipOf([{ name: ONE, text: 'one' }])));
    expect(sourceOf(inFolder)).toBe('one');
    const linked = await ofFolder((path) => symlinkSync(join(class_, 'elsewhere.zip'), path('solution.zip')));
    expect(linked.problem).toMatch(/^The zip can’t be read/);
    // As some programs of Windows pack it.
    expect(sourceOf(await ofZip([{ name: ONE.replaceAll('/', '\\'), text: 'one' }]))).toBe('one');
  },
);

test('a zip with a path that leads out of it is refused as a whole', async () => {
  for (const name of ['../../x', '/etc/x', 'C:\\x', 'tasks\\..\\..\\x', `tasks/task-01-one/../../../out-evil/x`]) {
    const { problem, tasks: found } = await ofZip([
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

test('a file in a zip is refused where nobody can tell what was meant, or where it is a trap', async () => {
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
    ['a bomb that says it is none', [{ name: ONE, text: 'x'.repeat(2 ** 21), says: 10 }], /is damaged/],
  ];
  for (const [what, entries, says] of rows) expect(refusalOf(await ofZip(entries)), what).toMatch(says);
  // A folder that is a link in the zip leads nowhere: the file is the zip's own.
  expect(
    sourceOf(
      await ofZip([
        { name: 'tasks/task-01-one', text: '/etc', mode: 0o120777 },
        { name: ONE, text: 'one' },
      ]),
    ),
  ).toBe('one');
});

test('a zip that few programs read is said to be one, and costs no points', async () => {
  const zip = zipOf([{ name: ONE, text: 'one' }]);
  const LZMA = 14;
  zip.writeUInt16LE(LZMA, zip.indexOf('PK\x01\x02') + 10);
  expect(await ofZip(zip)).toMatchObject({
    tasks: new Map(),
    problem: expect.stringContaining('Repack it as a standard zip') as string,
  });
});

test('what is no zip is said', async () => {
  expect((await ofZip(Buffer.from('hello'))).problem).toMatch(/^The zip can’t be read: /);
  expect((await ofZip([])).problem).toBe('It is empty.');
  expect((await ofZip(zipOf([{ name: ONE, text: 'one' }]).subarray(0, 60))).problem).toBe(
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
    const found = await readIn((path) => writeFileSync(path(folder + name), 'one'));
    expect([sourceOf(found), found.notes]).toEqual(['one', [`task-01: ${name} was read as one.ts.`]]);
  }
  expect(sourceOf(await readIn((path) => writeFileSync(path('work.zip'), zipOf([{ name, text: 'one' }]))))).toBe('one');
});

test('similar names are other files, and copies without an order are reported', async () => {
  const read = (...names: string[]) => readIn((path) => names.forEach((name) => writeFileSync(path(name), name)));
  expect((await read('one.test.ts', 'one.d.ts', 'one.ts.bak', 'ones.ts', 'one.js')).tasks.size).toBe(0);
  expect((await read('one-1.ts', 'one (1).ts')).problem).toContain('it was found more than once');
});

test('the depth limit is the same for folders and zips, and is reported', async () => {
  for (const read of [
    (name: string) => ofZip([{ name, text: 'one' }]),
    (name: string) => ofFolder((path) => writeFileSync(path(name), 'one')),
  ]) {
    expect(sourceOf(await read(`1/2/3/4/5/${ONE}`))).toBe('one');
    expect((await read(`1/2/3/4/5/6/${ONE}`)).problem).toMatch(/^1\/2\/3\/4\/5\/6 is nested too deeply/);
  }
});
