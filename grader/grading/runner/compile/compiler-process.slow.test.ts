import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { Task } from '../../results/model.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { openCompiler, type Compiler } from './compiler-process.ts';
import type { CompileResult } from './compile-source.ts';

/** A fake compiler process. The submitted source selects its behaviour. */
const file = join(scratchFolder(), 'compiler.mjs');
writeFileSync(
  file,
  `process.on('disconnect', () => process.exit());
   process.on('message', ({ task }) => {
     const does = {
       deep: () => { console.error('runtime: goroutine stack exceeds 1000000000-byte limit'); process.exitCode = 2; process.disconnect(); },
       die: () => process.exit(1),
       killed: () => process.kill(process.pid, 'SIGKILL'),
       hang: () => { for (;;); },
       full: () => process.send({ error: 'ENOSPC' }),
     }[process.env.ALWAYS ?? task.handedIn.source] ?? (() => process.send({ problem: null }));
     does();
   });
   setTimeout(() => process.send('ready'), Number(process.env.START_MS ?? 0));`,
);

const compile = (source: string, compiler: Compiler): Promise<CompileResult> => {
  const task: Task = { ...fakeTask('task-01-one'), handedIn: { source, ignored: [] } };
  return compiler.compile({ root: '/book', task, outfile: '', form: 'script', harness: { file: '', names: [] } });
};

test('reports a file that crashes the compiler and still compiles the others', async () => {
  const compiler = openCompiler(file);
  const texts = ['good', 'deep', 'also good', 'die', 'full', 'good as well'];
  const [good, deep, alsoGood, die, full, last] = await Promise.allSettled(
    texts.map((text) => compile(text, compiler)),
  );
  for (const one of [good, alsoGood, last]) expect(one).toEqual({ status: 'fulfilled', value: { problem: null } });
  const syntaxProblem = (message: string): unknown =>
    expect.objectContaining({
      value: { problem: { kind: 'syntax', message: expect.stringContaining(message) as string } },
    });
  expect(deep).toEqual(syntaxProblem("part.ts can't be compiled: it nests too deeply"));
  expect(die).toEqual(syntaxProblem('it crashes the compiler every time'));
  // A full disk is not the submission's fault.
  expect(full).toMatchObject({ status: 'rejected', reason: new Error('ENOSPC') });
  compiler.close();
});

test('blames no file if the compiler is killed, or crashes on every file', async () => {
  const compiler = openCompiler(file);
  await expect(compile('killed', compiler)).rejects.toThrow('The compiler was killed');
  vi.stubEnv('ALWAYS', 'die');
  await expect(compile('good', compiler)).rejects.toThrow('The compiler crashed');
  compiler.close();
});

test('a compiler that hangs is a grader error, and is replaced', async () => {
  const compiler = openCompiler(file, { startMsMax: 60_000, compileMsMax: 1500 });
  await expect(compile('hang', compiler)).rejects.toThrow(/did not finish .*part\.ts in 1\.5 seconds.*grade again/);
  expect(await compile('good', compiler)).toEqual({ problem: null });
  compiler.close();
});

test('a slow start has its own limit', async () => {
  vi.stubEnv('START_MS', '1500');
  const patient = openCompiler(file, { startMsMax: 60_000, compileMsMax: 1000 });
  const impatient = openCompiler(file, { startMsMax: 100, compileMsMax: 60_000 });
  await expect(compile('good', impatient)).rejects.toThrow('The compiler did not start');
  expect(await compile('good', patient)).toEqual({ problem: null });
  for (const compiler of [patient, impatient]) compiler.close();
});
