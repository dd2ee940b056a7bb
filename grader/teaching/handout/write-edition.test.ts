import { existsSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import { unzipSync, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { ARCHIVE_PATH, packArchive } from '../../grading/workbook/archive.ts';
import type { Edition } from './edition.ts';
import { writeEdition } from './write-edition.ts';

const LEARNER_FILE = 'tasks/one/one.ts';

function put(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), contents);
  }
}

/** Includes folders, so that an empty one counts as a difference. */
function contentsOf(cwd: string): Readonly<Record<string, string>> {
  const paths = glob.sync('**', { cwd, dot: true, onlyFiles: false, markDirectories: true });
  return Object.fromEntries(
    paths.map((path) => [path, path.endsWith('/') ? '' : readFileSync(join(cwd, path), 'latin1')]),
  );
}

function editionOf(workbook: string, task: string): Edition {
  return {
    workbook,
    archive: { code: {}, starters: { [`tasks/${task}/${task}.ts`]: 'starter\n' } },
    files: new Map([
      ['README.md', `About ${task}\n`],
      [join(workbook, `tasks/${task}/README.md`), 'lesson\n'],
      [join(workbook, 'grade.js'), '#!/usr/bin/env node\n'],
    ]),
  };
}

describe.each(['.', 'template'])('an edition with its workbook in %s', (workbook) => {
  const [first, second] = [editionOf(workbook, 'one'), editionOf(workbook, 'two')];
  const setUp = async (): Promise<{ root: string; folder: string; inner: string; fresh: object }> => {
    const [root, folder, fresh] = [scratchFolder(), scratchFolder(), scratchFolder()];
    await writeEdition(root, first, folder);
    await writeEdition(root, second, fresh);
    return { root, folder, inner: join(folder, workbook), fresh: contentsOf(fresh) };
  };

  test('equals a fresh one after a trial, and keeps .git, .github and what the packages link to', async () => {
    const { root, folder, inner, fresh } = await setUp();
    put(folder, { '.git/HEAD': 'main', '.github/ci.yml': 'ours', 'README.md': 'About one\r\n', '.DS_Store': '' });
    put(inner, {
      [LEARNER_FILE]: 'starter\n',
      '.grade/laid-out': readFileSync(join(inner, ARCHIVE_PATH)),
      '.grade/cache/one.json': '{}',
      'package-lock.json': '{}',
    });
    put(root, { 'packages/index.js': '' });
    symlinkSync(join(root, 'packages'), join(inner, 'node_modules'), 'junction');
    expect(await writeEdition(root, second, folder)).toEqual({ kind: 'written', files: 4, copies: null });
    expect(contentsOf(folder)).toEqual({
      ...fresh,
      '.git/': '',
      '.git/HEAD': 'main',
      '.github/': '',
      '.github/ci.yml': 'ours',
    });
    expect(existsSync(join(root, 'packages/index.js'))).toBe(true);
    expect(statSync(join(inner, 'grade.js')).mode & 0o111).not.toBe(0);
  });

  test('stays as it is if it has edited or added files', async () => {
    const { root, folder, inner } = await setUp();
    put(folder, { 'README.md': 'Our course', 'notes/week-1.md': 'ours' });
    put(inner, { [LEARNER_FILE]: 'my work', 'tasks/two/README.md': 'my notes' });
    const before = contentsOf(folder);
    const outcome = await writeEdition(root, second, folder);
    expect(outcome).toMatchObject({ kind: 'has-work' });
    const { edited, added } = outcome as Extract<typeof outcome, { kind: 'has-work' }>;
    expect(edited).toEqual(['README.md', join(workbook, LEARNER_FILE), join(workbook, 'tasks/two/README.md')]);
    expect(added).toEqual(['notes/week-1.md']);
    expect(contentsOf(folder)).toEqual(before);
  });

  test("replaces an earlier release's, and keeps copies of what may be work", async () => {
    const { root, folder, inner, fresh } = await setUp();
    const released = packArchive({ ...first.archive, open: ['tasks/one/README.md', 'grade.js'] });
    put(inner, { [ARCHIVE_PATH]: released, 'tasks/one/README.md': 'our lesson', [LEARNER_FILE]: 'my work' });
    expect(await writeEdition(root, second, folder)).toMatchObject({ edited: [join(workbook, LEARNER_FILE)] });

    put(inner, { [LEARNER_FILE]: 'starter\n', '.grade/backup/one/1-one.ts': 'my work' });
    const { copies } = (await writeEdition(root, second, folder)) as { copies: string };
    expect(contentsOf(folder)).toEqual(fresh);
    expect(contentsOf(join(copies, workbook))).toMatchObject({
      'tasks/one/README.md': 'our lesson',
      '.grade/backup/one/1-one.ts': 'my work',
    });
  });

  test('repairs a damaged archive', async () => {
    const { root, folder, inner } = await setUp();
    const intact = contentsOf(folder);
    put(inner, { [ARCHIVE_PATH]: 'damaged' });
    await writeEdition(root, first, folder);
    expect(contentsOf(folder)).toEqual(intact);
  });
});

test('a zip is replaced by a fresh one, unless it has other files', async () => {
  const root = scratchFolder();
  const [rebuilt, fresh] = [join(root, 'rebuilt.zip'), join(root, 'new/fresh.zip')];
  const second = editionOf('.', 'two');
  await writeEdition(root, editionOf('.', 'one'), rebuilt);
  for (const zip of [rebuilt, fresh]) await writeEdition(root, second, zip);
  expect(readFileSync(rebuilt)).toEqual(readFileSync(fresh));
  const files = unzipSync(readFileSync(fresh));
  expect(Object.keys(files)).toEqual([ARCHIVE_PATH, ...second.files.keys()]);

  const notes = { 'notes.md': Buffer.from('mine') };
  for (const [contents, outcome] of [
    [zipSync({ ...files, ...notes }), { kind: 'has-work', added: ['notes.md'] }],
    [zipSync(notes), { kind: 'occupied' }],
    [Buffer.from('no zip'), { kind: 'occupied' }],
  ] as const) {
    writeFileSync(rebuilt, contents);
    expect(await writeEdition(root, second, rebuilt)).toMatchObject(outcome);
    expect(readFileSync(rebuilt).equals(contents)).toBe(true);
  }
});
