import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { releasedDesignsPath } from '../../../workbook/released-designs.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../testing/grade-in.ts';
import { readReleasedTexts } from '../../../workbook/released-texts.ts';

const reference = 'solutions/task-41-one/one.ts';
const accepted = 'solutions/electives/two/accepted/other.ts';

function createClone() {
  const book = emptyWorkbook();
  rmSync(join(book.root, 'solutions'), { recursive: true });
  // The texts are stored below `grader`, which is a link into the repository.
  unlinkSync(join(book.root, 'grader'));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args], { cwd: book.root });
  git('init', '--quiet');
  const { grade } = gradeIn(book);
  const readBytes = () => readFileSync(join(book.root, releasedDesignsPath('task-41-one')));
  return {
    write: book.write,
    store: (commit: string) => grade('dev', 'store-solutions', commit),
    readBytes,
    readStored: (task: string) => readReleasedTexts(book.root, releasedDesignsPath(task)),
    commit: (files: Record<string, string>, tag?: string) => {
      for (const [path, text] of Object.entries(files)) book.write(path, text);
      git('add', ...Object.keys(files));
      git('commit', '--quiet', '--no-gpg-sign', '--message', 'Release');
      if (tag) git('tag', '--no-sign', tag);
    },
  };
}

test('stores each committed text of a solution once, newest first', async () => {
  const { write, commit, store, readStored, readBytes } = createClone();
  commit(
    {
      [reference]: 'first §\n',
      [accepted]: 'other',
      'solutions/task-41-one/mutants.ts': 'no solution',
      'solutions/task-41-one/ours.mutants.ts': 'no solution',
      'solutions/task-41-one/puzzles.json': '{}',
    },
    'v1',
  );
  expect((await store('HEAD')).out).toContain('HEAD has 2 solutions: 2 added, 0 already stored.');
  commit({ [reference]: 'second' }, 'v2');
  write(reference, 'not committed');
  expect((await store('HEAD')).out).toContain('1 added, 1 already stored.');
  expect(readStored('task-41-one')).toEqual({
    [reference]: [
      { release: 'v2', text: 'second' },
      { release: 'v1', text: 'first §\n' },
    ],
  });
  expect(readStored('two')).toEqual({ [accepted]: [{ release: 'v1', text: 'other' }] });

  const before = readBytes();
  expect(await store('HEAD~1')).toEqual({
    code: 0,
    out: 'HEAD~1 has 2 solutions: 0 added, 2 already stored.\n',
    err: '',
  });
  expect(readBytes()).toEqual(before);
});

test('writes nothing if the commit is unknown or has no solutions, or if the stored file is damaged', async () => {
  const { write, commit, store, readBytes } = createClone();
  commit({ 'notes.md': 'empty' });
  commit({ [reference]: 'first' });
  write(releasedDesignsPath('task-41-one'), 'damaged');
  for (const [name, message] of [
    ['v9', 'Git could not read `v9`'],
    ['HEAD~1', 'has no solutions'],
    ['HEAD', 'released/task-41-one.yaml is damaged'],
  ] as const) {
    const { code, err } = await store(name);
    expect(err).toContain(message);
    expect(code).not.toBe(0);
  }
  expect(readBytes().toString()).toBe('damaged');
});
