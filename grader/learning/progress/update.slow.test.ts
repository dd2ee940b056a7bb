import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';

/** These tests check the instructions in docs/UPDATING.md against real git repositories. */
const file = 'tasks/task-03-commitment/commitment.ts';
const other = 'tasks/electives/membership/membership.ts';
const untouched = 'tasks/task-04-state-machine/state-machine.ts';
const hasGit = spawnSync('git', ['--version']).status === 0;

interface Checkout {
  readonly root: string;
  readonly git: (...args: string[]) => string;
  readonly read: (path: string) => string;
  readonly write: (path: string, text: string) => void;
}

function checkout(root: string): Checkout {
  const env = {
    ...process.env,
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_AUTHOR_NAME: 'A',
    GIT_AUTHOR_EMAIL: 'a@b',
    GIT_COMMITTER_NAME: 'A',
    GIT_COMMITTER_EMAIL: 'a@b',
    GIT_EDITOR: 'true',
  };
  return {
    root,
    git: (...args) =>
      execFileSync('git', args, { cwd: root, env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] }),
    read: (path) => readFileSync(join(root, path), 'utf8'),
    write: (path, text) => {
      execFileSync('mkdir', ['-p', join(root, path, '..')]);
      writeFileSync(join(root, path), text);
    },
  };
}

/** The update renames a parameter. Git can merge that with an edit of the body, which then no longer compiles. */
const starterWith = (parameter: string): string =>
  `export function first(\n  ${parameter}: View,\n  ctx: Context,\n): void {\n  notWritten();\n}\n`;
const [oldStarter, newStarter] = [starterWith('{ index }'), starterWith('view')];
const mergeable = oldStarter.replace('notWritten()', 'use(index)');
const conflicting = mergeable.replace('{ index }', '{ index, term }');

const page = readFileSync(new URL('../../docs/UPDATING.md', import.meta.url), 'utf8');
const [update = '', finish = ''] = [...page.matchAll(/```\n(git [^`]+)```/g)].map(([, block = '']) => block);

function run({ git }: Checkout, block: string): void {
  for (const command of block.trim().split(/\n| && /)) {
    const [program, ...args] = [...command.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
    if (program === 'git') git(...args);
  }
}

/** Returns a learner's clone with uncommitted edits. Its upstream has since changed every starter. */
function cloneBeforeUpdate(edits: Readonly<Record<string, string>>): Checkout {
  const upstream = checkout(scratchFolder('upstream-'));
  const copy = (path: string): void =>
    upstream.write(path, readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8'));
  const release = (starter: string): void => {
    for (const path of [file, other, untouched]) upstream.write(path, starter);
    upstream.git('add', '.');
    upstream.git('commit', '-qm', 'Release');
  };
  upstream.git('init', '-q', '-b', 'main');
  copy('.gitignore');
  copy('tasks/.gitattributes');
  release(oldStarter);
  const mine = checkout(join(scratchFolder('mine-'), 'workbook'));
  execFileSync('git', ['clone', '-q', upstream.root, mine.root]);
  for (const [path, text] of Object.entries(edits)) mine.write(path, text);
  release(newStarter);
  return mine;
}

function expectUpdated(mine: Checkout, edits: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(edits)) expect(mine.read(path)).toBe(text);
  expect(mine.read(untouched)).toBe(newStarter);
  expect(mine.git('status', '--porcelain')).toBe('');
}

describe.runIf(hasGit)('an update with git', () => {
  test('needs one step if it changes no starter of an edited file', () => {
    const edits = { 'tasks/task-05-election-restriction/restriction.ts': 'mine', '.grade/progress.json': '{}' };
    const mine = cloneBeforeUpdate(edits);
    run(mine, update);
    expectUpdated(mine, edits);
  });

  test('never mixes a new starter into an edited file, even where the lines would merge', () => {
    const edits = { [file]: mergeable, [other]: conflicting };
    const mine = cloneBeforeUpdate(edits);
    expect(() => run(mine, update)).toThrow('git pull');
    run(mine, finish);
    expectUpdated(mine, edits);
  });
});
