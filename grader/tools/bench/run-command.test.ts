import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { runCommand, type Command, type Cost } from './run-command.ts';

function run(code: string, command: Omit<Command, 'args'>): Promise<Cost> {
  const folder = scratchFolder();
  writeFileSync(join(folder, 'script.js'), code);
  return runCommand(folder, 'script.js', { args: [], ...command });
}

test('an unexpected exit code is an error that quotes the output', async () => {
  await expect(run("console.error('Unknown option'); process.exitCode = 2;", { exitCode: 0 })).rejects.toThrow(
    /ended with 2 instead of 0[^]*Unknown option/,
  );
});

test('a command that keeps running is stopped after its first useful output, which it must print', async () => {
  const echo = { exitCode: 0, input: 'ready\n', until: /ready/ };
  await expect(run('process.stdin.pipe(process.stdout);', echo)).resolves.toHaveProperty('ms');
  await expect(run('', echo)).rejects.toThrow('never printed /ready/');
});
