import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { sandboxForTests } from '../../../testing/isolate/sandbox-for-tests.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
expect((await grade('dev', 'new', 'one')).code).toBe(0);
const [id = ''] = readdirSync(join(book.root, 'tasks'));
const task = `tasks/${id}`;
const solution = readFileSync(join(book.root, 'solutions', id, 'one.ts'), 'utf8');
book.write(`${task}/one.ts`, solution);

/** Runs the grader with only the given scripts on PATH. */
async function gradeWithPrograms(programs: Readonly<Record<string, string>>, ...args: string[]) {
  for (const [name, script] of Object.entries(programs)) {
    book.write(`programs/${name}`, script);
    chmodSync(join(book.root, 'programs', name), 0o755);
  }
  vi.stubEnv('PATH', join(book.root, 'programs'));
  const { code, out, err } = await grade(...args);
  return { code, out: out.replaceAll(/\s+/g, ' '), err: err.replaceAll(/\s+/g, ' ') };
}

test.runIf(process.platform === 'linux')(
  'refuses --isolated without a working sandbox and explains how to get one',
  async () => {
    const missing = await gradeWithPrograms({}, 'one', '--isolated');
    expect(missing).toMatchObject({ code: 2, out: '' });
    for (const words of [
      '`bwrap` is not installed',
      'apt-get install bubblewrap',
      'add --unsafe to run without the sandbox',
    ])
      expect(missing.err).toContain(words);
    const failing = await gradeWithPrograms(
      { bwrap: '#!/bin/sh\necho "bwrap: No permissions to create new namespace" >&2\nexit 1\n' },
      'one',
      '--isolated',
    );
    expect(failing.code).toBe(2);
    expect(failing.err).toContain('a test run failed (bwrap: No permissions to create new namespace)');
    // This fake bwrap succeeds but isolates nothing.
    const leaky = await gradeWithPrograms(
      {
        bwrap: `#!/bin/sh\nexec ${process.execPath} -e "console.log(JSON.stringify([['/node', '/secrets'], {}, 1, {}]))"\n`,
      },
      'one',
      '--isolated',
    );
    expect(leaky.code).toBe(2);
    expect(leaky.err).toContain('host files are visible in the sandbox: /secrets');
  },
);

test.runIf(process.platform === 'linux').each([
  ['bwrap: Failed to make / slave: Permission denied', 'apparmor=unconfined', true],
  ['bwrap: setting up uid map: Permission denied', '`sudo sysctl ', true],
  ['bwrap: loopback: Failed RTM_NEWADDR', 'for the whole machine until it restarts', true],
  ['bwrap: Unknown option --as-pid-1', 'a current bubblewrap', false],
  ['/node: libnode.so: cannot open shared object file', 'This build of Node.js', false],
])('the refusal gives the cause and matching advice: %s', async (cause, advice, blamesNamespaces) => {
  const bwrap = `#!/bin/sh\necho "a warning" >&2\necho "${cause}" >&2\nexit 1\n`;
  const { err } = await gradeWithPrograms({ bwrap }, 'one', '--isolated');
  expect(err).toContain(cause);
  expect(err).toContain(advice);
  expect(err.includes('namespaces')).toBe(blamesNamespaces);
});

test('--unsafe warns that the sandbox is off and still isolates the code', async () => {
  expect(await grade('one', '--unsafe')).toMatchObject({ code: 2, out: '' });
  const { code, out, err } = await grade('one', '--isolated', '--unsafe');
  expect({ code, out: out.includes('20 of 20 points') }).toEqual({ code: 0, out: true });
  expect(err).toContain('No sandbox (--unsafe)');
  book.write(`${task}/one.ts`, `import { readFileSync } from 'node:fs';\n${solution}\nreadFileSync('/etc/passwd');\n`);
  book.write(`${task}/unit.test.ts`, '');
  const refused = await grade('one', '--isolated', '--unsafe');
  expect(refused.code).toBe(4);
  expect(refused.out.replaceAll(/\s+/g, ' ')).toContain(
    'one.ts:1:30: node:fs is not available when a part is graded in isolation',
  );
  expect(refused.out).toContain('Ignored: unit.test.ts');
  book.write(`${task}/one.ts`, solution);
});

test('watch mode supports --isolated', async () => {
  const child = start(['watch', 'one', '--isolated', '--unsafe']);
  let out = '';
  child.stdout?.on('data', (chunk: Buffer) => (out += String(chunk)));
  const ended = finish(child);
  await expect.poll(() => out).toContain('20 of 20 points');
  book.write(`${task}/one.ts`, `import 'node:fs';\n${solution}`);
  await expect.poll(() => out).toContain('saved, 1 line changed');
  await expect
    .poll(() => out.replaceAll(/\s+/g, ' '))
    .toContain('node:fs is not available when a part is graded in isolation');
  child.kill('SIGTERM');
  expect((await ended).code).toBe(130);
  book.write(`${task}/one.ts`, solution);
});

const sandbox = await sandboxForTests(book.toolkit.host);
test.runIf(sandbox)('a task gets the same result in the sandbox', async () => {
  const { code, out, err } = await grade('one', '--isolated');
  expect({ code, err, out: out.includes('20 of 20 points') }).toEqual({ code: 0, err: '', out: true });
});
