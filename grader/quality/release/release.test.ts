import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { addNames } from './add-names.ts';
import { commandFlags } from './current-names.ts';
import { requireLaterVersion, setVersion } from './set-version.ts';

const repository = join(import.meta.dirname, '../../..');

function workbookAt(version: string) {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader'));
  for (const path of ['package.json', 'grader/package.json', 'package-lock.json'])
    cpSync(join(repository, path), join(root, path));
  setVersion(root, version);
  return root;
}

test('sets the version in both manifests and the lock file, and changes no other line', () => {
  const root = workbookAt('77.9.0');
  const changedLines = (path: string) => {
    const [before, after] = [repository, root].map((folder) => readFileSync(join(folder, path), 'utf8').split('\n'));
    return after?.filter((line, i) => line !== before?.[i]).map((line) => line.trim());
  };
  const line = '"version": "77.9.0",';
  expect(['package.json', 'grader/package.json', 'package-lock.json'].map(changedLines)).toEqual([
    [line],
    [line],
    [line, line, line],
  ]);
});

test('accepts only a later version', () => {
  const root = workbookAt('1.9.0');
  for (const version of ['1.9.1', '1.10.0', '2.0.0']) expect(() => requireLaterVersion(root, version)).not.toThrow();
  for (const version of ['', '1.9.0', '1.8.11', '2.0', 'v2.0.0', '2.00.0', '2.0.0 3.0.0'])
    expect(() => requireLaterVersion(root, version)).toThrow('later than 1.9.0');
});

test('adds new names, and keeps the comments and the names that the code has lost', () => {
  const before = '# Why.\ncommands: [gone, kept]\ntasks:\n  one:\n    file: old.ts\n';
  const current = {
    commands: ['kept', 'new', 'new'],
    tasks: { one: { file: 'renamed.ts' }, two: { file: 'two.ts', tests: ['a, b'] } },
  };
  const after = addNames(before, current);
  expect(after).toBe(`${before.replace('kept', 'kept, new')}  two:\n    file: two.ts\n    tests: ["a, b"]\n`);
  expect(addNames(after, current)).toBe(after);
});

test('finds the options of commands and subcommands, but not those that a description or an example mentions', () => {
  const help: Record<string, string> = {
    '': 'Options:\n  -h, --help  Show help\n',
    'dev':
      'Commands:\n  npx grade dev check [tasks..]  Check\n\nOptions:\n  -h, --help\n\nExamples:\n  npx grade dev example\n  --wrapped\n',
    'dev check': 'Options:\n      --host, --holder  Like\n                --other\n',
  };
  expect(commandFlags(['dev'], (args) => help[args.join(' ')] ?? '  --wrong')).toEqual({
    'grade': ['help'],
    'grade dev check': ['host', 'holder'],
  });
});
