import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { beforeEach, describe, expect, test } from 'vitest';
import { zipOf } from '../../../testing/class/zip.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const [slug, number] of [
  ['one', '41'],
  ['two', '42'],
] as const)
  expect((await grade('dev', 'new', slug, '--number', number)).code).toBe(0);
const [one, two] = ['tasks/task-41-one/one.ts', 'tasks/task-42-two/two.ts'] as const;
const pristine = scratchFolder();
for (const folder of ['tasks', 'solutions'])
  cpSync(join(book.root, folder), join(pristine, folder), { recursive: true });
const starter = readFileSync(join(book.root, one), 'utf8');

/** The older copy of the workbook to import from. */
let old: { readonly root: string; readonly write: (path: string, text: string) => void };
const read = (path: string, root = book.root): string => readFileSync(join(root, path), 'utf8');
const progressJson = (best: number, last = best): string =>
  JSON.stringify({ version: 1, tasks: { 'task-41-one': { best, last } } });

beforeEach(() => {
  for (const folder of ['tasks', 'solutions', '.grade'])
    rmSync(join(book.root, folder), { recursive: true, force: true });
  cpSync(pristine, book.root, { recursive: true });
  const before = emptyWorkbook();
  rmSync(join(before.root, 'solutions'), { recursive: true });
  cpSync(pristine, before.root, { recursive: true });
  old = before;
});

test('imports files, points and backups without changing the old copy', async () => {
  old.write(one, 'mine\n');
  old.write('.grade/progress.json', progressJson(7, 5));
  old.write('.grade/backup/task-41-one/1-one.ts', 'earlier\n');
  old.write('.grade/interview.json', '{"kept":1}\n');
  const { code, out, err } = await grade('import', old.root);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('tasks/task-41-one/one.ts was imported.');
  expect(out).toContain('Imported 1 file, 1 backup and points.');
  expect(out).not.toContain('task-42-two');
  expect(read(one)).toBe('mine\n');
  expect(read(two)).toBe(read(two, pristine));
  expect(JSON.parse(read('.grade/progress.json'))).toMatchObject({ tasks: { 'task-41-one': { best: 7, last: 5 } } });
  expect(
    readdirSync(join(book.root, '.grade/backup/task-41-one')).map((name) => read(`.grade/backup/task-41-one/${name}`)),
  ).toContain('earlier\n');
  expect(read('.grade/interview.json')).toBe('{"kept":1}\n');
  expect(read(one, old.root)).toBe('mine\n');
  // A second import does nothing.
  const again = await grade('import', old.root);
  expect(again.out).toContain('Nothing new was imported.');
  expect(readdirSync(join(book.root, '.grade/backup/task-41-one'))).toHaveLength(2);
});

test('does not replace a new starter with an untouched old one', async () => {
  const contract = 'tasks/task-41-one/contract.ts';
  for (const path of [contract, one]) old.write(path, read(path).replace('The grader calls', 'The tester calls'));
  expect(read(one, old.root)).not.toBe(starter);
  await grade('import', old.root);
  expect(read(one)).toBe(starter);
});

test('imports work from a workbook whose contract gives no starter', async () => {
  const contract = 'tasks/task-41-one/contract.ts';
  old.write(contract, 'export type Exports = object;\n');
  old.write(one, `${starter}// My notes.\n`);
  const { code } = await grade('import', old.root);
  old.write(contract, read(contract));
  expect([code, read(one)]).toEqual([0, `${starter}// My notes.\n`]);
});

test('overwrites local edits only with --yes, after backing them up', async () => {
  old.write(one, 'old\n');
  book.write(one, 'new\n');
  book.write('.grade/progress.json', progressJson(3));
  old.write('.grade/progress.json', progressJson(2));
  const lastRun = '.grade/last/task-41-one.json';
  book.write(lastRun, '{}');
  const withoutYes = await grade('import', old.root);
  expect(withoutYes.code).toBe(1);
  expect(withoutYes.out).toContain('was skipped, because you have edited it here');
  expect(read(one)).toBe('new\n');
  expect(JSON.parse(read('.grade/progress.json'))).toMatchObject({ tasks: { 'task-41-one': { best: 3, last: 3 } } });
  expect(read(lastRun)).toBe('{}');
  const { code, out } = await grade('import', old.root, '--yes');
  expect(code).toBe(0);
  expect(out.replaceAll('\n', ' ')).toContain('The previous file is saved as .grade/backup/task-41-one/2-one.ts');
  expect([read(one), read('.grade/backup/task-41-one/2-one.ts')]).toEqual(['old\n', 'new\n']);
  expect(JSON.parse(read('.grade/progress.json'))).toEqual(JSON.parse(progressJson(3, 2)));
  expect(existsSync(join(book.root, lastRun))).toBe(false);
});

test('an ungraded import keeps only the best points of the file that it replaces', async () => {
  old.write(one, 'old\n');
  book.write(one, 'new\n');
  book.write('.grade/progress.json', progressJson(3));
  await grade('import', old.root, '--yes');
  expect(JSON.parse(read('.grade/progress.json'))).toEqual(JSON.parse(progressJson(3, 0)));
});

test('reports and skips a removed task, a duplicated folder and a symlink', async () => {
  cpSync(join(old.root, 'tasks/task-42-two'), join(old.root, 'tasks/task-42-two copy'), { recursive: true });
  cpSync(join(old.root, 'tasks/task-41-one'), join(old.root, 'tasks/task-99-gone'), { recursive: true });
  rmSync(join(old.root, one));
  symlinkSync('/etc/hostname', join(old.root, one));
  const { code, out } = await grade('import', old.root);
  expect(code).toBe(1);
  expect(out.replaceAll('\n', ' ')).toContain('this workbook has no task-99-gone');
  expect(out.replaceAll('\n', ' ')).toContain('tasks/task-42-two copy/two.ts was skipped: only the file in the folder');
  expect(out).toContain('could not be imported: it is not a regular file');
  expect(read(one)).toBe(starter);
});

const download = {
  [one]: 'from the site\n',
  'tasks/task-99-gone/gone.ts': 'gone\n',
  '.grade/site.json': '{"version":1}',
  '.grade/progress.json': progressJson(7, 5),
  '.grade/backup/task-41-one/1-one.ts': 'earlier\n',
};

function writeZip(files: Record<string, string>, top = '', bytes = Infinity): string {
  const path = join(scratchFolder(), 'work.zip');
  writeFileSync(
    path,
    zipOf(Object.entries(files).map(([name, text]) => ({ name: top + name, text }))).subarray(0, bytes),
  );
  return path;
}

function writeFolder(files: Record<string, string>): string {
  const folder = scratchFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

test.each([
  ['zipped', () => writeZip(download)],
  ['repacked in a folder', () => writeZip(download, 'my work/')],
  ['unpacked', () => writeFolder(download)],
])('imports a download of the site: %s', async (_, write) => {
  const { code, out, err } = await grade('import', write());
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('tasks/task-99-gone was skipped');
  expect([read(one), read(two)]).toEqual(['from the site\n', read(two, pristine)]);
  expect(JSON.parse(read('.grade/progress.json'))).toMatchObject({ tasks: { 'task-41-one': { best: 7, last: 5 } } });
  expect(read('.grade/backup/task-41-one/1-one.ts')).toBe('earlier\n');
});

const GRADED = '.grade/backup/task-41-one/1.graded-7-one.ts';
const encoded = {
  [one]: Buffer.from('\uFEFF// Größe\r\n', 'utf16le'),
  [two]: Buffer.from('// Größe\r\n', 'latin1'),
  [GRADED]: Buffer.from('// Früher\n', 'latin1'),
};

function writeOldCopy(files: Record<string, Buffer>): string {
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(old.root, path)), { recursive: true });
    writeFileSync(join(old.root, path), bytes);
  }
  return old.root;
}

function writeDownload(files: Record<string, Buffer>): string {
  const path = join(scratchFolder(), 'work.zip');
  writeFileSync(path, zipSync({ ...files, '.grade/site.json': Buffer.from('{"version":1}') }));
  return path;
}

describe.each([
  ['a workbook', writeOldCopy],
  ['a zip', writeDownload],
])('from %s', (_, write) => {
  test('copies the bytes of files and of graded versions', async () => {
    expect((await grade('import', write(encoded))).code).toBe(0);
    for (const [path, bytes] of Object.entries(encoded)) expect(readFileSync(join(book.root, path))).toEqual(bytes);
    book.write(one, starter);
    await grade('restore');
    expect(readFileSync(join(book.root, one))).toEqual(encoded[one]);
  });

  test('tells apart files that differ only in bytes that are not UTF-8', async () => {
    writeFileSync(join(book.root, two), Buffer.from('// Grüße\r\n', 'latin1'));
    await grade('import', write(encoded), '--yes');
    expect(readFileSync(join(book.root, two))).toEqual(encoded[two]);
  });

  test.each([two, GRADED, '.grade/progress.json'])('imports nothing if %s is too large', async (path) => {
    const { code, err } = await grade('import', write({ ...encoded, [path]: Buffer.alloc(1024 ** 2 + 1, 'x') }));
    expect(code).toBe(2);
    expect(err).toContain(`was not imported. ${path} is larger than 1 MiB`);
    expect([read(one), existsSync(join(book.root, '.grade'))]).toEqual([starter, false]);
  });
});

test.each([
  ['truncated or not a zip. Download it again.', () => writeZip(download, '', 200)],
  ['larger than 1 MiB', () => writeZip({ ...download, [two]: 'x'.repeat(2_000_000) })],
  ['newer version of the site', () => writeZip({ ...download, '.grade/site.json': '{"version":2}' })],
  ['is a file. Unpack it first', () => writeZip({ [one]: 'not from the site' })],
])('refuses a bad download and changes nothing: %s', async (message, write) => {
  const { code, err } = await grade('import', write());
  expect(code).toBe(2);
  expect(err.replaceAll('\n', ' ')).toContain(message);
  expect(read(one)).toBe(starter);
  expect(existsSync(join(book.root, '.grade/progress.json'))).toBe(false);
});

test.each([
  [[], 'Not enough non-option arguments'],
  [['nowhere'], "isn't a copy of the workbook"],
  [['package.json'], 'is a file. Unpack it first'],
  [['.'], 'is this workbook itself'],
] as const)('import %j is a usage error', async (args, message) => {
  mkdirSync(join(book.root, 'tasks'), { recursive: true });
  const { code, err } = await grade('import', ...args);
  expect(code).toBe(2);
  expect(err).toContain(message);
});
