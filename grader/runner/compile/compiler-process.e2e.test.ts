import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Task } from '../../results/model.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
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
       hang: () => { for (;;); },
       full: () => process.send({ error: 'ENOSPC' }),
     }[task.handedIn.source] ?? (() => process.send({ problem: null }));
     does();
   });`,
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
  expect(die).toEqual(syntaxProblem('the compiler crashed twice'));
  // A full disk is not the submission's fault.
  expect(full).toMatchObject({ status: 'rejected', reason: new Error('ENOSPC') });
  compiler.close();
});

test('kills a compiler that hangs', async () => {
  const compiler = openCompiler(file, 300);
  expect((await compile('hang', compiler)).problem?.message).toContain('had not finished after');
  compiler.close();
});
