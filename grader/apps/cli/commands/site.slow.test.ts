import { execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { buildHandout } from '../../../teaching/handout/hand-out.ts';
import { writeEdition } from '../../../teaching/handout/write-edition.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { discover } from '../../../grading/workbook/discover.ts';

const repository = join(import.meta.dirname, '../../../..');
const TASK = 'task-01-log-replication';
const LEARNER_FILE = `tasks/${TASK}/log-replication.ts`;
const OWN_EDIT = 'My own edit, which nobody else may read';

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');

/** Links the packages that a lock file names, without the development tools unless `withTools`. */
function linkPackages(lockFolder: string, target: string, withTools: boolean) {
  const { packages } = JSON.parse(read(lockFolder, 'package-lock.json')) as {
    packages: Record<string, { dev?: boolean; link?: boolean }>;
  };
  for (const [path, { dev, link }] of Object.entries(packages)) {
    const isTopLevel = path.lastIndexOf('node_modules/') === 0;
    if (!isTopLevel || link || (dev && !withTools) || !existsSync(join(repository, path))) continue;
    mkdirSync(dirname(join(target, path)), { recursive: true });
    symlinkSync(join(repository, path), join(target, path), 'junction');
  }
}

// The installed package, with only its first task.
const project = scratchFolder('my project ');
const installed = join(project, 'node_modules/the-consensus');
const [{ files: packed }] = JSON.parse(
  execSync('npm pack --dry-run --json --offline', { cwd: repository, encoding: 'utf8' }),
) as [{ files: { path: string }[] }];
for (const { path } of packed)
  if (!/^tasks\/(task-(?!01)|electives)/.test(path)) cpSync(join(repository, path), join(installed, path));
linkPackages(repository, project, false);
writeFileSync(join(installed, LEARNER_FILE), `export const note = '${OWN_EDIT}';`);

const handout = join(scratchFolder(), 'for students');
const tasks = (await discover(repository)).tasks.filter(({ id }) => id === TASK);
await writeEdition(repository, await buildHandout(repository, tasks, { publicOnly: true, solutions: false }), handout);
linkPackages(handout, handout, true);

function node(cwd: string, ...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  return { code: status, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}
const launcher = (root: string) => join(root, 'grader/bin/grade.js');
const site = (...args: string[]) => node(project, launcher(installed), 'site', ...args);

/** Runs the build step of the workflow for GitHub Pages, with `args` in place of its folder. */
function runWorkflow(isPublic: boolean, args: string) {
  const { jobs } = parse(read(repository, 'templates/site-on-github.yml')) as {
    jobs: { build: { steps: { run?: string; env?: object }[] } };
  };
  const { run = '', env } = jobs.build.steps.find((step) => step.run?.includes(' site ')) ?? {};
  expect(env).toEqual({ IS_PUBLIC: '${{ !github.event.repository.private }}' });
  const script = run.replace('grader/bin/grade.js', '"$LAUNCHER"').replace('_site', args);
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    cwd: project,
    encoding: 'utf8',
    env: { ...process.env, LAUNCHER: launcher(installed), IS_PUBLIC: String(isPublic) },
  });
  return { code: status, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}

const outcome = (code: number, text: string) => ({ code, text: expect.stringContaining(text) as string });

const filesOf = (folder: string) => glob.sync('**', { cwd: join(project, folder), dot: true }).sort();

/** Returns whether a site has each kind of content that can be withheld. */
function contentsOf(folder: string) {
  const texts = filesOf(folder).flatMap((file) => (file.endsWith('.wasm') ? [] : [read(project, folder, file)]));
  const has = (text: string) => texts.some((one) => one.includes(text));
  const titlesIn = (isPublic: boolean) =>
    tasks.flatMap(({ manifest }) => manifest.tests.filter(({ suite }) => (suite === 'unit') === isPublic));
  // The longest run of plain words survives any escaping.
  const wordsOf = (text: string) => (text.match(/[a-z ]+/g) ?? []).reduce((a, b) => (b.length > a.length ? b : a));
  const design = read(repository, glob.sync(`solutions/${TASK}/accepted/*.ts`, { cwd: repository }).sort()[0] ?? '');
  return {
    publicTests: titlesIn(true).every(({ name }) => has(wordsOf(name))),
    otherTests: titlesIn(false).some(({ name }) => has(name.replace(/^\w+: /, ''))),
    solutions: has(wordsOf(/Another correct design.*/.exec(design)?.[0] ?? '')),
    // A minified module exports the function like this, and a bundle defines a getter.
    references: texts.some((text) => / as onAppendEntriesReply\b|\bonAppendEntriesReply:\(\)=>/.test(text)),
    ownEdits: has(OWN_EDIT),
    points: /gives \d+ of [^.]+/.exec(read(project, folder, `tasks/${TASK}/index.html`))?.[0],
  };
}

const WITHHELD = {
  publicTests: true,
  otherTests: false,
  solutions: false,
  references: false,
  ownEdits: false,
  points: /gives \d+ of [^.]+/.exec(read(handout, `tasks/${TASK}/README.md`))?.[0],
};

test('the package builds a site, and updates it without touching other files', () => {
  expect(runWorkflow(true, 'site')).toEqual(outcome(0, 'and the solutions'));
  expect(contentsOf('site')).toEqual({ ...WITHHELD, otherTests: true, solutions: true, points: 'gives 20 of 20' });
  const others = ['.git/HEAD', 'CNAME', 'assets/logo.svg'];
  mkdirSync(join(project, 'site/.git'));
  for (const file of others) writeFileSync(join(project, 'site', file), 'mine');

  for (const folder of ['site', 'fresh'])
    expect(runWorkflow(false, folder)).toEqual(
      outcome(0, 'and no readable solutions. The grader needs the minified reference'),
    );
  expect(contentsOf('site')).toEqual(WITHHELD);
  expect(filesOf('site')).toEqual([...filesOf('fresh'), ...others].sort());
  expect(filesOf('fresh')).toContain('.nojekyll');
  // It has a hash of every other file.
  expect(read(project, 'site/service-worker.js')).toBe(read(project, 'fresh/service-worker.js'));
});

test("updates an earlier release's site, keeps a replaced 404.html, and refuses to lose an edit", () => {
  const put = (file: string, text: string): void => writeFileSync(join(project, 'edited', file), text);
  mkdirSync(join(project, 'edited'));
  put('.site-files', 'index.html\nsolutions.json\n');
  for (const file of ['index.html', 'solutions.json']) put(file, 'of an earlier release');
  expect(site('edited', '--public-only')).toMatchObject({ code: 0 });
  expect(filesOf('edited')).toEqual(filesOf('fresh'));
  expect(read(project, 'edited/.site-files')).toBe(read(project, 'fresh/.site-files'));

  for (const file of ['index.html', '404.html']) put(file, 'mine');
  expect(site('edited')).toEqual(outcome(2, 'lose work: index.html was edited Move'));
  expect(filesOf('edited')).toEqual(filesOf('fresh'));
  rmSync(join(project, 'edited/index.html'));
  expect(site('edited')).toMatchObject({ code: 0 });
  expect(read(project, 'edited/404.html')).toBe('mine');
});

test("a hand-out compiles and plays without the site's sources and packages", () => {
  expect(glob.sync(['{grader/apps/web/build,grader/apps/web,templates}/site/**'], { cwd: handout })).toEqual([]);
  const manifests = read(handout, 'package.json') + read(handout, 'package-lock.json');
  expect(manifests.match(/codemirror|esbuild-wasm|"(comlink|idb|pathe|sirv)"/g)).toBeNull();

  expect(node(handout, launcher(handout), 'site', 'out')).toEqual(outcome(2, `--from "${handout}"`));
  expect(node(handout, 'node_modules/typescript/bin/tsc')).toEqual({ code: 0, text: '' });
  cpSync(join(repository, `solutions/${TASK}/log-replication.ts`), join(handout, LEARNER_FILE));
  expect(node(handout, launcher(handout), 'play', TASK)).toEqual(outcome(0, '-cluster.html'));
});

test('builds and previews the site of a hand-out, from inside it, until Ctrl-C', async () => {
  writeFileSync(join(handout, LEARNER_FILE), `export const note = '${OWN_EDIT}';`);
  const args = [launcher(installed), 'site', join(project, 'course'), '--from', '.', '--serve', '--port', '0'];
  const child = spawn(process.execPath, args, { cwd: handout, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill());
  let out = '';
  child.stdout.on('data', (chunk) => (out += String(chunk)));
  await expect.poll(() => out).toContain('Ctrl-C');
  const [url = '', port = ''] = /http:\/\/127\.0\.0\.1:(\d+)\//.exec(out) ?? [];
  expect(await (await fetch(url)).text()).toContain('Start task 1');
  expect(contentsOf('course')).toEqual(WITHHELD);
  expect(site('unwritten', '--serve', '--port', port)).toEqual(outcome(2, `Port ${port} is in use`));
  child.kill('SIGINT');
  expect(await once(child, 'exit')).toEqual([0, null]);
});

test('a site has solutions only on request, even if its hand-out has them', async () => {
  const full = join(scratchFolder(), 'full');
  await writeEdition(repository, await buildHandout(repository, tasks, { publicOnly: false, solutions: true }), full);
  for (const [args, solutions] of [
    [[], false],
    [['--from', full, '--solutions'], true],
    [['--from', full], false],
  ] as const) {
    expect(site('chosen', ...args)).toMatchObject({ code: 0 });
    expect(contentsOf('chosen'), args.join(' ')).toMatchObject({ otherTests: true, solutions });
  }
});

test('the workflow refuses to withhold what a public repository shows', () => {
  const refused = runWorkflow(true, 'unwritten --public-only --no-solutions');
  expect(refused).toEqual(outcome(2, 'tests and the solutions, but anyone can read them'));
  expect(filesOf('unwritten')).toEqual([]);
});

test('refuses bad input and writes nothing', () => {
  mkdirSync(join(project, 'thesis'));
  writeFileSync(join(project, 'thesis/index.html'), 'mine');
  for (const [args, message] of [
    [['thesis'], 'Nothing was written'],
    [['thesis/index.html'], 'Nothing was written'],
    [['unwritten', '--from', 'thesis'], 'is not a hand-out'],
    [['unwritten', '--from', handout, '--public-only'], 'the hand-out decides'],
    [['unwritten', '--from', handout, '--solutions'], 'has no solutions'],
    [['unwritten', '--from', handout, '--tasks', '2'], 'task-02 is not in this edition'],
    [['unwritten', '--port', '8000'], 'Add --serve'],
    [['unwritten', '--serve', '--port', 'http'], 'whole number'],
  ] as const)
    expect(site(...args)).toEqual(outcome(2, message));
  expect([...filesOf('thesis'), ...filesOf('unwritten')]).toEqual(['index.html']);
});
