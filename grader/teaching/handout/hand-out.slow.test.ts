import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  mkdirSync,
  appendFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { isBuiltin } from 'node:module';
import type { AddressInfo } from 'node:net';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { inflateRawSync } from 'node:zlib';
import glob from 'fast-glob';
import { ts } from 'ts-morph';
import { expect, onTestFinished, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { findFileLinks } from '../authoring/content-problems.ts';
import { ARCHIVE_PATH } from '../../grading/workbook/archive.ts';
import { availableCommands } from '../../apps/cli/command-context.ts';
import { commands } from '../../apps/cli/command-table.ts';
import type { Task } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { TASK_FOLDERS } from '../../grading/workbook/task-folders.ts';

/** The fixture is an instructor's full workbook, with private notes, a stored result and one solved task. */
const repository = fileURLToPath(new URL('../../..', import.meta.url));
const book = emptyWorkbook();
for (const path of ['tasks', 'README.md', 'package-lock.json', 'LICENSE', '.gitignore', '.gitattributes', '.vscode'])
  cpSync(join(repository, path), join(book.root, path), { recursive: true });
copyTask(book, 'task-03-commitment', /by counting its copies|a later leader replaces/);
const NOTE = 'Nobody else is to read this.';
for (const path of [
  'notes.md',
  'tasks/task-03-commitment/marks.md',
  'tasks/marks.ts',
  'solutions/task-03-commitment/notes.md',
  '.grade/last/a.json',
  '.env',
  '.dockerignore',
  '.github/workflows/ci.yml',
])
  book.write(path, NOTE);
const file = 'tasks/task-03-commitment/commitment.ts';
const reference = readFileSync(join(repository, 'solutions/task-03-commitment/commitment.ts'), 'utf8');
const starter = readFileSync(join(book.root, file), 'utf8');
book.write(file, reference);

const out = join(scratchFolder('for students '), 'edition');
const instructor = gradeIn(book);
expect(await instructor.grade('handout', out, '--solutions')).toMatchObject({ code: 0, err: '' });
const handoutFiles = await glob('**', { cwd: out, dot: true });
const read = (path: string): string => readFileSync(join(out, path), 'utf8');

/** Returns the command line of a learner who has unpacked the handout and installed its packages. */
function learner(root = out): ReturnType<typeof gradeIn> {
  if (!existsSync(join(root, 'node_modules')))
    symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'), 'junction');
  return gradeIn({ ...book, root, write: (path, text) => writeFileSync(join(root, path), text) });
}

/** Runs one command in a hand-out, and removes the launcher that `gradeIn` puts there. Returns the exit code. */
async function tryOut(root: string, ...args: string[]): Promise<number | null> {
  const { code } = await learner(root).grade(...args);
  rmSync(join(root, 'grade.mjs'));
  return code;
}

async function deadLinksIn(root: string): Promise<readonly string[]> {
  const pages = await glob('**/*.md', { cwd: root, absolute: true, ignore: ['node_modules/**'] });
  return pages.flatMap((page) =>
    findFileLinks(readFileSync(page, 'utf8'))
      .filter((link) => !existsSync(resolve(dirname(page), link)))
      .map((link) => `${page}: ${link}`),
  );
}

/** Returns the lines long enough that finding them in another file suggests a leak. */
function distinctiveLines(text: string): ReadonlySet<string> {
  const lines = text.split('\n').map((line) => line.trim().replace(/^(\/?\*+|\/\/) */, ''));
  return new Set(lines.filter((line) => line.length >= 40 && !line.startsWith('import ')));
}

test('leaves out the Dockerfile', () => {
  expect(existsSync(join(book.root, 'templates/Dockerfile'))).toBe(true);
  expect(handoutFiles).not.toContain('templates/Dockerfile');
});

test('`npx grade` says to install the packages, and asks no registry for a package of that name', async () => {
  const requests: string[] = [];
  const registry = createServer(({ url = '' }, response) => {
    requests.push(url);
    response.writeHead(404).end();
  });
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void registry.close());
  const root = scratchFolder();
  cpSync(out, root, { recursive: true, filter: (path) => basename(path) !== 'node_modules' });
  const env = {
    // npm adds the repository's own `grade` to the path of its scripts.
    PATH: process.env['PATH']?.replaceAll(/[^:]*node_modules[^:]*:/g, ''),
    HOME: scratchFolder(),
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`,
    npm_config_update_notifier: 'false',
  };
  for (const folder of ['.', dirname(file)])
    await expect(promisify(execFile)('npx', ['grade', '3'], { cwd: join(root, folder), env })).rejects.toMatchObject({
      code: 3,
      stderr: expect.stringContaining('run `npm ci`') as string,
    });
  expect(requests).toEqual([]);
});

test('leaks no solution, hidden test, mistake or private note', async () => {
  expect(handoutFiles.filter((path) => read(path).includes(NOTE))).toEqual([]);
  const filesByLine = new Map<string, string[]>();
  for (const path of handoutFiles)
    for (const line of distinctiveLines(read(path))) filesByLine.set(line, [...(filesByLine.get(line) ?? []), path]);
  const secret = await glob(
    ['solutions/**/*.ts', `${TASK_FOLDERS}/{hidden,mistakes}/*.ts`, 'tasks/shared-mistakes/*.ts'],
    {
      cwd: repository,
    },
  );
  expect(secret.length).toBeGreaterThan(300);
  for (const path of secret) {
    const lines = distinctiveLines(readFileSync(join(repository, path), 'utf8'));
    const found = [...lines].flatMap((line) => filesByLine.get(line) ?? []);
    // Allow a few matches: the harness sources are public and share some lines with the secret files.
    const leaks = new Set(
      found.filter((publicFile) => found.filter((other) => other === publicFile).length > Math.min(4, lines.size / 4)),
    );
    expect([...leaks].map((publicFile) => `${publicFile} has lines of ${path}`)).toEqual([]);
  }
});

test("runs the grader's own Byzantine wrapper, but has it in no readable source", () => {
  const sources = handoutFiles.filter((path) => path.startsWith('grader/'));
  expect(sources.filter((path) => /case 'equivocate':[^]*lies\.contradict/.test(read(path)))).toEqual([]);
  const root = scratchFolder();
  cpSync(out, root, { recursive: true });
  learner(root);
  writeFileSync(join(root, file), reference);
  const grade = (...args: string[]) =>
    spawnSync(process.execPath, ['grader/bin/grade.js', ...args], { cwd: root, encoding: 'utf8' });
  expect(grade('task-16', '--reference', '--seeds', '1')).toMatchObject({ status: 0 });
  expect(grade('play', 'task-03')).toMatchObject({ status: 0 });
  // An earlier edition, over which this one was unpacked, may have left a source whose package is gone.
  mkdirSync(join(root, 'grader/cli'));
  writeFileSync(join(root, 'grader/cli/leftover.ts'), "export * from 'not-installed';\n");
  // The packed files' declarations are generated without a type check.
  expect(spawnSync('npm', ['run', '-s', 'types'], { cwd: root, encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
}, 300_000);

test('has no dead links and mentions no command that the edition lacks', async () => {
  expect(await deadLinksIn(out)).toEqual([]);
  expect(read('README.md')).toContain('](tasks/task-20-tendermint/README.md)');
  expect(read('README.md')).toContain('## This edition');
  expect(read('tasks/ctx.md')).toContain('`ctx.id`');
  expect(read('tasks/interview-route.md')).toContain('](production/README.md)');
  expect(read('tasks/production/interview.md')).toContain('what-is-a-witness');
  for (const page of ['README.md', 'grader/docs/GUIDE.md', 'grader/docs/COMMANDS.md', 'grader/docs/UPDATING.md'])
    expect(read(page)).not.toMatch(/<!--|grade (dev|handout|class|site)|--reveal|npm cit/);
});

test('gives a learner starters, grading, hints and replays', async () => {
  const { grade } = learner();
  const map = await grade();
  expect(map).toMatchObject({ code: 0, err: '' });
  expect(map.out).toContain('ten-day route: tasks/interview-route.md');
  expect(read(file)).toBe(starter);
  writeFileSync(join(out, file), reference.replace('termAt(quorumIndex) !== currentTerm', 'false'));
  const graded = await grade('task-03', '--seeds', '1');
  expect(graded.code).toBe(1);
  expect((await readLastRun(out, 'task-03-commitment')).result?.isPlannedFailure).toBe(true);
  expect((await grade('hint', 'task-03')).out).toMatch(/hint 1 of 2, the rule[^]*Raft/);
  const replayed = await grade(
    'replay',
    'task-03',
    '--reference',
    '--whole',
    '--seed',
    '1',
    '--test',
    'a later leader replaces',
  );
  expect(replayed.code).toBe(0);
  expect(replayed.out).toContain('AppendEntries');
  writeFileSync(join(out, file), reference);
  expect((await grade('fuzz', 'task-03', '--seed', '1', '--seeds', '5', '--jobs', '1')).out).toContain(
    '5 generated cases passed',
  );
  for (const command of ['class', 'dev', 'handout', 'site']) {
    const { code, err } = await grade(command, 'task-03');
    expect(code).toBe(2);
    expect(err).toContain('edition for learners');
  }
  expect((await grade('--help')).out).not.toMatch(/grade (dev|handout|class|site)/);
  expect((await grade('reset', 'task-03', '--yes')).code).toBe(0);
  expect(read(file)).toBe(starter);
});

test('shows the solutions of a task only after it is solved', async () => {
  const { grade } = learner();
  for (const flags of [[], ['--reveal']]) {
    const refused = await grade('solution', 'task-03', ...flags);
    expect(refused).toMatchObject({ code: 1, err: '' });
    expect(refused.out).not.toMatch(/export function|--reveal/);
  }
  writeFileSync(join(out, file), reference);
  const solved = await grade('task-03', '--seeds', '1');
  expect(solved.out).toMatch(/Compare with 5 correct solutions +npx grade solution task-03\n/);
  const shown = await grade('solution', 'task-03', '--design', 'ascending-scan');
  expect(shown.out).toContain('// Another correct design: ');
  expect(shown.out).not.toContain('solutions/');
  expect((await grade('solution', 'task-03', '--diff')).out).toContain('is identical.');
});

test("hands out chosen tasks, and withdraws the others without touching the learner's work", async () => {
  const chosen = join(scratchFolder(), 'chosen');
  for (const list of [['3,,4'], ['3', '--tasks', '4'], ['77']])
    expect(await instructor.grade('handout', chosen, '--tasks', ...list)).toMatchObject({ code: 2, out: '' });
  expect(await instructor.grade('handout', chosen, '--tasks', '10,whole-raft', '--public-only')).toMatchObject({
    code: 0,
    out: expect.stringContaining(
      'prerequisites:\n  task-10 builds on task-06, task-07 and task-08\nLearners',
    ) as string,
  });
  expect((await glob('**/contract.ts', { cwd: join(chosen, 'tasks') })).sort()).toEqual([
    'electives/whole-raft/contract.ts',
    'task-10-linearizable-kv/contract.ts',
  ]);
  expect(await deadLinksIn(chosen)).toEqual([]);
  expect(readFileSync(join(chosen, 'README.md'), 'utf8')).toMatch(/npx grade task-10\n[^]*task-10 and whole-raft\./);

  const updated = join(scratchFolder(), 'updated');
  const work = `${reference}// Mine\n`;
  for (const folder of [out, chosen]) cpSync(folder, updated, { recursive: true });
  writeFileSync(join(updated, file), work);
  const { grade } = learner(updated);
  expect((await grade()).out.match(/task-\d+(?= )/g)).toEqual(['task-10', 'task-10']);
  expect(await grade('3')).toMatchObject({ code: 2, err: expect.stringContaining('task-03 was withdrawn') as string });
  expect((await grade('node', '--help')).out).toContain('partition -- node task-10\n');
  expect((await learner(chosen).grade('3')).err).toContain('task-03 is not in this edition');
  const graded = await grade('10', '--reference', '--seeds', '1');
  expect(graded).toMatchObject({ code: 0, out: expect.stringContaining('All public tests pass.') as string });
  expect(readFileSync(join(updated, file), 'utf8')).toBe(work);
  expect((await learner().grade('import', updated, '--yes')).out).toContain(`${file} was imported.`);
});

test('recommends only commands that the edition can run, and says which tests it withholds', async () => {
  const folder = join(scratchFolder(), 'small');
  expect((await instructor.grade('handout', folder, '--tasks', '1,2', '--public-only')).code).toBe(0);
  const { grade } = learner(folder);
  const unavailable =
    /grade (?:fuzz|solution|replay task|interview 5|(?:\w+ )?(?:task-(?!0[12])|membership))|--puzzle figure-8/;
  for (const page of await glob('**/*.md', { cwd: folder, ignore: ['node_modules/**'] }))
    expect(readFileSync(join(folder, page), 'utf8'), page).not.toMatch(unavailable);
  expect(readFileSync(join(folder, 'README.md'), 'utf8')).toContain('README.md): `npx grade task-02`');
  expect(readFileSync(join(folder, 'tasks/interview-route.md'), 'utf8')).toContain('npx grade interview core 1-2');
  // Its task.json and its table of reworded tests name only the public tests.
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  const [{ id, manifest }] = (await discover(repository)).tasks as [Task];
  for (const path of [`tasks/${id}/task.json`, 'grader/grading/workbook/reworded-tests.json'])
    for (const { name, suite } of manifest.tests) expect(read(path).includes(name), name).toBe(suite === 'unit');
  const help = await grade('play', '--help');
  expect(help.out).toContain('grade play task-01');
  expect(help.out).not.toMatch(/task-(?:05|20)/);
  for (const command of availableCommands(commands, true))
    expect((await grade(command, '--help')).out, command).not.toMatch(/task-(?!0[12])\d/);
  expect((await grade('play', '1', '--byzantine', 'S1')).err).toMatch(/--byzantine:\snone\sin\sthis\sworkbook/);
  expect((await grade('reset')).err).toContain('grade reset task-01');
  for (const command of ['replay 1 --seed 5', 'replay 1 --test withheld', 'debug 1 --seed 5'])
    expect(await grade(...command.split(' '))).toMatchObject({
      code: 2,
      err: expect.stringContaining('withholds') as string,
    });
});

test("keeps the learner's code and refreshes untouched starters on update", async () => {
  const untouched = 'tasks/task-04-state-machine/state-machine.ts';
  writeFileSync(join(out, file), 'mine\n');
  copyTask(book, 'task-03-commitment');
  const changed = 'tasks/task-04-state-machine/contract.ts';
  book.write(
    changed,
    readFileSync(join(book.root, changed), 'utf8').replaceAll('/**', '/**\n * As it is in the new version.'),
  );
  for (const task of readdirSync(join(book.root, 'tasks')))
    if (/^task-(?!03|04)/.test(task)) rmSync(join(book.root, 'tasks', task), { recursive: true });
  const update = scratchFolder();
  expect((await instructor.grade('handout', update, '--public-only')).out).toMatch(/worth\s\d\d\sof\s40\spoints/);
  cpSync(update, out, { recursive: true });
  // A process reads the archive only once, and this one has read the older version.
  const { spawnGrade: grade } = learner();
  const points = /gives (\d+) of \1 here/.exec(read('tasks/task-03-commitment/README.md'))?.[1];
  expect((await grade()).out).toMatch(new RegExp(`task-03 .*of ${points}\\b`));
  expect(read(file)).toBe('mine\n');
  expect(read(untouched)).toContain('As it is in the new version.');
  expect((await grade('fuzz', 'task-03')).err).toContain('no fuzz targets');
  // Solutions are included only with --solutions.
  expect(await grade('solution', 'task-03')).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('your course did not include the solutions') as string,
  });
  expect(read('grader/docs/COMMANDS.md')).not.toContain('grade solution');
});

test('builds a package that creates the workbook in a new folder and refuses an occupied one', async () => {
  const folder = join(scratchFolder(), 'package');
  expect(await instructor.grade('handout', folder, '--package', '--public-only')).toMatchObject({ code: 0, err: '' });
  // The instructor tries the template before packing it.
  expect(await tryOut(join(folder, 'template'), 'next')).toBe(0);
  expect(existsSync(join(folder, 'template', file))).toBe(true);
  const packed = JSON.parse(
    execFileSync('npm', ['pack', '--dry-run', '--json', '--offline'], {
      cwd: folder,
      encoding: 'utf8',
      shell: process.platform === 'win32',
    }),
  ) as [{ files: { path: string; mode: number }[] }];
  const inPackage = packed[0].files.flatMap(({ path }) =>
    path.startsWith('template/') ? [path.slice('template/'.length)] : [],
  );
  // A second run updates the package in place.
  expect(await instructor.grade('handout', folder, '--package', '--public-only')).toMatchObject({ code: 0, err: '' });
  const cwd = scratchFolder('learner ');
  const create = (...args: string[]) =>
    spawnSync(process.execPath, [join(folder, 'index.js'), ...args], {
      cwd,
      encoding: 'utf8',
      env: { ...process.env, npm_config_user_agent: '' },
    });
  const created = create('my book', '--no-install');
  expect(created).toMatchObject({ status: 0, stderr: '' });
  // The previous test has removed the tasks before task 3.
  expect(created.stdout).toContain('  cd "my book"\n  npm ci\n  npx grade task-03\n');
  const written = await glob('**', { cwd: join(cwd, 'my book'), dot: true });
  expect(written.sort()).toEqual(inPackage.map((path) => path.replace('_gitignore', '.gitignore')).sort());
  expect(statSync(join(cwd, 'my book/grader/bin/grade.js')).mode & 0o111).not.toBe(0);
  expect(create('my book')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('Nothing was written') as string,
  });
  expect(await instructor.grade('handout', cwd, '--package')).toMatchObject({
    code: 2,
    err: expect.stringContaining('has something else in it') as string,
  });
});

test('has the compiler as its only development tool, with a matching lock file', () => {
  const { bin, devDependencies } = JSON.parse(read('package.json')) as Record<'bin' | 'devDependencies', object>;
  expect(Object.keys(devDependencies)).toContain('typescript');
  const { packages } = JSON.parse(read('package-lock.json')) as {
    packages: Record<string, { bin?: unknown; devDependencies?: unknown }>;
  };
  expect(packages['']?.devDependencies).toEqual(devDependencies);
  expect(packages['']?.bin).toEqual(bin);
  expect(packages).toHaveProperty(['node_modules/ts-morph']);
  expect(packages).not.toHaveProperty(['node_modules/vitest']);
});

test('lists exactly the packages that its sources import, and none that only grades a class', () => {
  const imported = handoutFiles
    .filter((path) => /^grader\/.*\.(?:js|tsx?)$/.test(path))
    .flatMap((path) => ts.preProcessFile(read(path), true, true).importedFiles)
    .filter(({ fileName }) => /^[@\w]/.test(fileName) && !isBuiltin(fileName))
    .map(({ fileName }) => fileName.split('/', fileName.startsWith('@') ? 2 : 1).join('/'));
  const manifest = JSON.parse(read('package.json')) as Record<'dependencies' | 'devDependencies', object>;
  expect(new Set(Object.keys(manifest.dependencies))).toEqual(new Set(imported));
  const typed = Object.keys(manifest.devDependencies).map((name) => name.replace('@types/', ''));
  expect(typed.filter((name) => !imported.includes(name))).toEqual(['node', 'grader', 'typescript']);
  expect(read('package-lock.json').match(/jschardet/g)).toBeNull();
});

test('replaces a hand-out that was tried by a fresh one, unless a file in it was edited', async () => {
  const [tried, fresh] = [scratchFolder(), scratchFolder()];
  const contentsOf = (cwd: string): object =>
    Object.fromEntries(
      glob.sync('**', { cwd, dot: true }).map((path) => [path, readFileSync(join(cwd, path), 'latin1')]),
    );
  expect((await instructor.grade('handout', tried)).code).toBe(0);
  expect(await tryOut(tried, '3', '--seeds', '1', '--html')).toBe(1);
  writeFileSync(join(tried, file), 'mine\n');
  const options = ['--tasks', '4', '--public-only'];
  const refused = await instructor.grade('handout', tried, ...options);
  expect(refused).toMatchObject({ code: 2, err: expect.stringContaining(`${file} was edited`) as string });
  rmSync(join(tried, file));
  for (const folder of [tried, fresh]) expect((await instructor.grade('handout', folder, ...options)).code).toBe(0);
  expect(contentsOf(tried)).toEqual(contentsOf(fresh));
});

test("names none of a course's withheld tests in a hand-out or a site", async () => {
  const name = "survives our course's secret partition";
  const task = dirname(file);
  const literal = `'survives our ' + "course's secret partition"`;
  book.write(`${task}/hidden/ours.test.ts`, `import { test } from '#harness/suite';\ntest(${literal}, () => {});`);
  book.write(`${task}/hidden/ours.json`, JSON.stringify([{ name, points: 2, source: 'Our course' }]));
  book.write(`${task}/mistakes/ours.ts`, `export const checklist = [{ title: 'ours', tests: [${literal}] }];`);
  for (const path of glob.sync(`${task}/{README,interview}.md`, { cwd: book.root }))
    appendFileSync(join(book.root, path), `\nSee “${name}”.\n`);
  const mistake = `${task}/mistakes/l3-old-term.ts`;
  const source = readFileSync(join(book.root, mistake), 'utf8');
  book.write(mistake, source.replace('seen: (evidence) =>', `$& evidence.failed(${literal}) ||`));
  const filesWithName = async (...args: string[]): Promise<readonly string[]> => {
    const cwd = scratchFolder();
    expect((await instructor.grade(...args, cwd, '--tasks', '3')).code).toBe(0);
    return glob.sync('**', { cwd, dot: true }).filter((path) => {
      const bytes = readFileSync(join(cwd, path));
      return (path === ARCHIVE_PATH ? inflateRawSync(bytes) : bytes).includes('secret partition');
    });
  };
  expect(await filesWithName('handout')).toContain(ARCHIVE_PATH);
  expect(await filesWithName('handout', '--public-only')).toEqual([]);
  expect(await filesWithName('site', '--public-only')).toEqual([]);
});

test('refuses to write into a folder with unrelated files', async () => {
  const other = scratchFolder();
  writeFileSync(join(other, 'thesis.md'), 'mine\n');
  const { code, err } = await instructor.grade('handout', other);
  expect(code).toBe(2);
  expect(err).toContain('nothing was written');
  expect(await glob('**', { cwd: other })).toEqual(['thesis.md']);
});
