import { writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { parseNodeCommand } from './node-command.ts';

const cwd = scratchFolder();
for (const name of ['kv.py', 'a b.jar']) writeFileSync(join(cwd, name), '');

test.each([
  ['python3 kv.py other.py --dir .', 'python3', [join(cwd, 'kv.py'), 'other.py', '--dir', '.']],
  ['./kv  --port 1', join(cwd, 'kv'), ['--port', '1']],
  ['bin/kv', join(cwd, 'bin/kv'), []],
  ['/opt/kv', resolve(cwd, '/opt/kv'), []],
  [`.${sep}kv.exe`, join(cwd, 'kv.exe'), []],
  [`kv ${'x'.repeat(300)}`, 'kv', ['x'.repeat(300)]],
  [`java -cp './a b.jar' "x y"z`, 'java', ['-cp', join(cwd, 'a b.jar'), 'x yz']],
])('%s', (text, program, args) => {
  expect(parseNodeCommand(text, cwd)).toEqual({ program, args });
});

test('returns null for an unmatched quote', () => {
  expect(parseNodeCommand(`node 'kv`, cwd)).toBeNull();
});
