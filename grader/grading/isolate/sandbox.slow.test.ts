import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { stubPlatform } from '../../testing/stub-platform.ts';
import { unsandboxedHost, type HostCommand } from './sandbox.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';

const folder = scratchFolder('host, ä ');

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function outputOf({ command, args, env }: HostCommand): string {
  return spawnSync(command, args, {
    cwd: folder,
    env: { ...env, HOME: folder },
    stdio: ['pipe', 'pipe', 'pipe', 'pipe', 'pipe'],
    encoding: 'utf8',
  }).stdout;
}

const sandbox = await sandboxForTests(write('hello.mjs', "console.log('hello');"));

test.runIf(sandbox)('the sandbox does not run .bashrc', () => {
  write('.bashrc', 'echo Welcome');
  expect(sandbox && outputOf(sandbox)).toBe('hello\n');
});

const waitingSandbox = await sandboxForTests(write('wait.mjs', "console.log('ready'); process.stdin.resume();"));

test.runIf(waitingSandbox)('the sandboxed process has no capabilities, even under root', async () => {
  const { command = '', args = [], env } = waitingSandbox ?? {};
  const child = spawn(command, args, { env, stdio: ['pipe', 'pipe', 'pipe', 'pipe', 'pipe'] });
  try {
    const [info] = await Promise.all([json(child.stdio[4] as Readable), once(child.stdout, 'data')]);
    const status = readFileSync(`/proc/${(info as { 'child-pid': number })['child-pid']}/status`, 'utf8');
    expect(status.match(/^Cap(?:Inh|Prm|Eff):\s+0+$/gm), status).toHaveLength(3);
  } finally {
    child.stdin.end();
    await once(child, 'exit');
  }
});

test('the unsandboxed host starts from a linked folder', () => {
  const link = join(scratchFolder(), 'link');
  symlinkSync(folder, link, 'junction');
  expect(outputOf(unsandboxedHost(join(link, 'hello.mjs')))).toBe('hello\n');
});

test.each([true, false])('with /proc: %s, the unsandboxed host has no files, programs or threads', (hasProcFs) => {
  stubPlatform({ hasProcFs });
  const host = write(
    'host.mjs',
    `import { spawnSync } from 'node:child_process';
    import { readFileSync, writeFileSync } from 'node:fs';
    import { Worker } from 'node:worker_threads';
    for (const action of [
      () => readFileSync('hello.mjs'),
      () => writeFileSync('new', ''),
      () => spawnSync(process.execPath, ['--version']),
      () => new Worker('', { eval: true }),
    ]) try { action(); } catch (error) { console.log(error.permission ?? error.message); }`,
  );
  expect(outputOf(unsandboxedHost(host)).trim().split('\n')).toEqual([
    'FileSystemRead',
    'FileSystemWrite',
    'ChildProcess',
    hasProcFs ? 'WorkerThreads' : 'Worker is not a constructor',
  ]);
});

const CONNECT = `import { connect } from 'node:net';
  connect(PORT, '127.0.0.1').on('error', ({ code }) => console.log(code)).on('connect', () => process.exit());`;
const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
afterAll(() => void server.close());
const connectingHost = write('connect.mjs', CONNECT.replace('PORT', String((server.address() as AddressInfo).port)));
const connectingSandbox = await sandboxForTests(connectingHost);

test('the permission model denies the network to the unsandboxed host', () => {
  expect(outputOf(unsandboxedHost(connectingHost))).toBe('ERR_ACCESS_DENIED\n');
});

test.runIf(connectingSandbox)('the permission model denies the network in the sandbox too', () => {
  expect(connectingSandbox && outputOf(connectingSandbox)).toBe('ERR_ACCESS_DENIED\n');
});
