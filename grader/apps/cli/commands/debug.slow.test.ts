import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterEach, expect, test } from 'vitest';
import { discover } from '../../../grading/workbook/discover.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { saveWithDiagrams } from '../actions/save-result.ts';
import { run } from '../../../grading/runner/node-runner.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { createCommandContext } from '../command-context.ts';
import { debugTest } from './debug.ts';
import { createFakeTerminal } from '../../../testing/cli/fake-terminal.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { connectInspector, type InspectorClient, type PauseLocation } from '../../../testing/cli/inspector-client.ts';

const task = 'task-03-commitment';
const file = `tasks/${task}/commitment.ts`;
const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
copyTask(book, task, /an older entry|by counting its copies|exactly when a majority/);
const starter = readFileSync(join(book.root, file), 'utf8');
const reference = readFileSync(join(book.root, 'solutions', task, 'commitment.ts'), 'utf8');
/** A faulty solution that commits entries of earlier terms by counting replicas. */
const wrong = reference.replace('termAt(quorumIndex) !== currentTerm', 'false');
const lineOf = (text: string, part: string): number => text.slice(0, text.indexOf(part)).split('\n').length;

const running: ChildProcess[] = [];
afterEach(() => {
  for (const child of running.splice(0)) child.kill('SIGKILL');
});

interface DebugSession {
  readonly child: ChildProcess;
  readonly client: InspectorClient;
  /** The output up to the point where the command waits for a debugger. */
  readonly out: string;
  readonly ended: ReturnType<typeof finish>;
}

/** Starts `grade debug` and attaches an inspector client. */
async function debug(...args: string[]): Promise<DebugSession> {
  const child = start(['debug', '3', '--port', '0', ...args]);
  running.push(child);
  let out = '';
  const url = new Promise<string>((resolve, reject) => {
    child.stdout?.on('data', (chunk: Buffer) => {
      out += chunk.toString();
      const found = /ws:\/\/\S+/.exec(out)?.[0];
      if (found !== undefined && out.includes('Ctrl-C')) resolve(found);
    });
    child.once('close', () => reject(new Error(`It never waited: ${out}`)));
  });
  const ended = finish(child);
  return { child, client: await connectInspector(await url), out, ended };
}

/** Steps from the `debugger` statement into the learner's function. */
async function stepIntoLearnerCode(client: InspectorClient): Promise<PauseLocation> {
  expect(await client.waitForPause()).toMatchObject({
    functionName: 'callYours',
    source: expect.stringContaining('step-into-your-code.mjs') as unknown,
  });
  await client.send('Debugger.stepInto');
  await client.waitForPause();
  await client.send('Debugger.stepInto');
  return client.waitForPause();
}

async function evaluate(client: InspectorClient, { callFrameId }: PauseLocation, expression: string): Promise<unknown> {
  const { result } = await client.send('Debugger.evaluateOnCallFrame', {
    callFrameId,
    expression,
    returnByValue: true,
  });
  return (result as { value: unknown }).value;
}

test('pauses the first simulated run that fails with --seed, just before the call that violates the rule', async () => {
  book.write(file, wrong);
  const { client, out, ended } = await debug('--seed', '2');
  expect(out).toContain('seed 2');
  expect(out).toContain('Broken at event');
  const stop = await stepIntoLearnerCode(client);
  expect(stop).toMatchObject({
    functionName: 'nextCommitIndex',
    source: pathToFileURL(join(book.root, file)).href,
    line: lineOf(wrong, 'const { commitIndex, currentTerm'),
  });
  // Fig. 8(c): in term 4, entry 2 of term 2 is on a majority.
  expect(
    await evaluate(
      client,
      stop,
      '[view.currentTerm, view.commitIndex, quorumMatch(view), view.termAt(quorumMatch(view))]',
    ),
  ).toEqual([4, 0, 2, 2]);
  await client.send('Debugger.resume');
  const { code, out: all, err } = await ended;
  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(all).toContain('The run has finished.');
});

test("defaults to the last failure, here a unit test's call with its arguments", async () => {
  book.write(file, wrong);
  expect((await grade('debug', '3')).out).toContain('task-03 has not been graded yet');
  const { root, toolkit } = book;
  const { tasks } = await discover(root);
  await saveWithDiagrams(
    root,
    await run({
      root,
      tasks,
      toolkit,
      options: { seeds: 1, firstSeed: 1 },
      wanted: (name) => name.includes('by counting its copies'),
    }),
  );
  const { client, out } = await debug();
  expect(out).toContain('✗ does not commit an entry from an earlier term by counting its copies');
  expect(out.replaceAll('\n', ' ')).toContain('before the call to your code that gives the wrong result');
  const stop = await stepIntoLearnerCode(client);
  expect(stop).toMatchObject({ functionName: 'nextCommitIndex', source: pathToFileURL(join(book.root, file)).href });
  expect(await evaluate(client, stop, '[view.currentTerm, view.commitIndex, view.termAt(2)]')).toEqual([4, 1, 2]);
  client.close();
});

test('pauses an exploration at the last step of its counterexample', async () => {
  book.write(
    file,
    reference.replace('const quorumIndex =', 'return Math.max(commitIndex, view.lastDurableSelf);\n  $&'),
  );
  const { client, out } = await debug('--test', 'exactly when a majority');
  expect(out).toContain('found after');
  expect(out).toContain('in which the failure occurs');
  const stop = await stepIntoLearnerCode(client);
  expect(stop.functionName).toBe('nextCommitIndex');
  // The entry about to be committed is stored on only one server.
  expect(
    await evaluate(client, stop, 'view.lastDurableSelf > view.commitIndex && quorumMatch(view) === view.commitIndex'),
  ).toBe(true);
});

test('pauses before a call that never returns', async () => {
  book.write(file, reference.replace('const quorumIndex =', 'while (currentTerm > 3);\n  $&'));
  const [found] = (await discover(book.root)).tasks;
  const hanging = found?.manifest.tests.find(({ name }) => name.includes('once a current-term entry'));
  if (!found || !hanging) throw new Error('There is no such test.');
  const { terminal, screen, waitForText } = createFakeTerminal();
  const heartbeatTimeoutMs = 1500;
  const ended = debugTest(
    createCommandContext({ root: book.root, cwd: book.root, toolkit: book.toolkit, terminal }, {}),
    found,
    { test: hanging, seed: 1 },
    0,
    { heartbeatTimeoutMs, hangReportMsMax: 0 },
  );
  await waitForText(/ws:[^]*Ctrl-C/);
  expect(screen()).toContain('that did not return');
  const client = await connectInspector(/ws:\/\/\S+/.exec(screen())?.[0] ?? '');
  // Wait past the wall-clock timeout (three times the CPU limit) to show that it is disabled while debugging.
  await setTimeout(3 * heartbeatTimeoutMs + 500);
  const stop = await stepIntoLearnerCode(client);
  expect(await evaluate(client, stop, 'view.currentTerm')).toBe(4);
  process.kill((await evaluate(client, stop, 'process.pid')) as number, 'SIGKILL');
  expect(await ended).toBe(exitCodes.failed);
});

test('pauses a hand-played run at its last step if no rule is violated', async () => {
  book.write(file, reference);
  const choices = [
    ...['S1', 'S2', 'S3'].map((node) => ({ do: 'start', node })),
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'written', node: 'S1' },
    { do: 'deliver', cause: 5, to: 'S2', nth: 0 },
    { do: 'written', node: 'S2' },
    { do: 'deliver', cause: 7, to: 'S1', nth: 0 },
    { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
    { do: 'written', node: 'S1' },
    { do: 'deliver', cause: 9, to: 'S2', nth: 0 },
    { do: 'written', node: 'S2' },
    // S1 learns that a majority has its entry.
    { do: 'deliver', cause: 12, to: 'S1', nth: 0 },
  ];
  book.write(
    'run.json',
    JSON.stringify({ task, schedule: choices.map((choice, i) => ({ id: i + 1, at: 300 * i, choice })) }),
  );
  const { client, out } = await debug('--schedule', 'run.json');
  expect(out).toContain('This run violates no rule');
  const stop = await stepIntoLearnerCode(client);
  expect(stop.source).toBe(pathToFileURL(join(book.root, file)).href);
  expect(await evaluate(client, stop, 'arguments[0].commitIndex')).toBe(0);
  client.close();
});

test('leaves no process behind after SIGINT or SIGKILL', async () => {
  book.write(file, wrong);
  for (const [signal, code] of [
    ['SIGINT', 130],
    ['SIGKILL', null],
  ] as const) {
    const { child, client, ended } = await debug('--test', 'by counting its copies');
    await client.waitForPause();
    const { result } = await client.send('Runtime.evaluate', { expression: 'process.pid', returnByValue: true });
    const pid = (result as { value: number }).value;
    expect(isAlive(pid)).toBe(true);
    child.kill(signal);
    expect((await ended).code).toBe(code);
    await expect.poll(() => isAlive(pid), { timeout: 20_000 }).toBe(false);
  }
});

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

test('explains why there is nothing to debug', async () => {
  book.write(file, reference);
  expect(await grade('debug', '3', '--test', 'a later leader replaces', '--seed', '2')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/passes with seed\s2\b/) as unknown,
  });
  expect((await grade('debug', '3', '--seed', '4')).out.replaceAll('\n', ' ')).toContain(
    'With seed 4, all simulated tests of task-03 pass',
  );
  book.write(file, starter);
  expect(await grade('debug', '3', '--test', 'a later leader replaces')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/not\s+written\s+yet/) as unknown,
  });
  book.write(file, 'export const = 1;');
  expect(await grade('debug', '3', '--test', 'a later leader replaces')).toMatchObject({
    code: 4,
    out: expect.stringContaining('does not compile') as unknown,
  });
});

test('reports a port that is in use', async () => {
  book.write(file, wrong);
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const { code, out } = await grade('debug', '3', '--test', 'by counting its copies', '--port', String(port));
  server.close();
  expect(code).toBe(1);
  expect(out).toContain(`port ${port} is in use`);
});

test.each([
  [['debug', '3', '--port', '99999'], '--port needs a whole number'],
  [['debug', '3', '--test', 'nothing of the kind'], 'No test of this task is named'],
] as const)('%j is a usage error', async (args, message) => {
  const { code, err } = await grade(...args);
  expect(code).toBe(2);
  expect(err).toContain(message);
});

test("the VS Code launch configuration debugs the open file's task and attaches to the same port", () => {
  const root = fileURLToPath(new URL('../../../..', import.meta.url));
  const { configurations } = JSON.parse(readFileSync(join(root, '.vscode/launch.json'), 'utf8')) as {
    configurations: { program: string; args: string[]; attachSimplePort: number }[];
  };
  const [launch] = configurations;
  expect(existsSync(launch?.program.replace('${workspaceFolder}', root) ?? '')).toBe(true);
  expect(launch?.args).toEqual(['debug', '${fileDirname}', '--port', String(launch?.attachSimplePort)]);
});
