import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { parseNodeCommand, describeCrash } from './node-process.ts';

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

test.each([
  [`console.error(new Error('handled')); null.term`, /^Its error: TypeError: .*'term'.* at \[eval\]:1/],
  [`require('./absent.js')`, /^Its error: Error: Cannot find module '.\/absent.js'/],
  [`require('fs').readFileSync('absent')`, /^Its error: Error: ENOENT/],
  [`throw 'no quorum'`, /^Its error: no quorum$/],
])('finds the error of the Node.js program %s', (program, expected) => {
  expect(describeCrash(spawnSync(process.execPath, ['--eval', program], { encoding: 'utf8' }).stderr)).toMatch(
    expected,
  );
});

test.each([
  ['n1 stopped while handling write from c1: no log. At kv.ts:3:1.\n', 'Its error: no log. At kv.ts:3:1.'],
  ['panic: no log\n\ngoroutine 1 [running]:\nmain.main()\n\t/kv.go:5\nexit status 2\n', 'Its error: panic: no log'],
  [`thread 'main' panicked at kv.rs:2:5:\nno log\nnote: run with more\n`, 'Its error: panicked at kv.rs:2:5: no log'],
  ['Exception in thread "main" NoLog\r\n\tat Kv.a(Kv.java:3)\r\n\tat Kv.b\r\n', 'Its error: NoLog at Kv.a(Kv.java:3)'],
  [
    'Traceback:\n  File "kv.py", line 9, in main\n    a()\n  File "kv.py", line 2, in a\n    log[1]\nKeyError: 1\n',
    'Its error: File "kv.py", line 2, KeyError: 1',
  ],
  ['kv.rb:1: no log\n\tfrom kv.rb:7\n', 'Last output: kv.rb:1: no log'],
  ['Error: handled\n    at kv.js:1\nshutting down\n', 'Last output: shutting down'],
  ['', ''],
])('describes %j', (stderr, expected) => {
  expect(describeCrash(stderr)).toBe(expected);
});
