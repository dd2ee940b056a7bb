import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { HostTerminated } from '../../harness/suite/test-failure.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { ChildCodeHost } from './child-code-host.ts';
import type { HostLimits } from './host-process.ts';
import { compileHost } from '../../testing/isolate/compiled.ts';
import { watchSandboxes } from '../../testing/isolate/sandboxed-processes.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';
import { findNodeFiles } from './sandbox.ts';

/**
 * These tests assume that a submission has escaped hardened JavaScript and controls its host process. The sandbox must
 * still contain it, and only its own test may fail.
 */

const { file: hostFile, compile } = compileHost();
const host = await sandboxForTests(hostFile);
const folder = scratchFolder();
const sandboxes = watchSandboxes();
const limits: HostLimits = {
  startMsMax: 2500,
  heartbeatTimeoutMs: 1500,
  testMsMax: 100_000,
  residentMbMax: 512,
  outputBytesMax: 1024 ** 2,
  abnormalExitsMax: 9,
};
const code = (
  await compile('export const quorumMatch = () => 1; export const nextCommitIndex = () => 1;', {
    part: 'commitment',
    exports: ['quorumMatch', 'nextCommitIndex'],
  })
).hostedCode;
const call = { call: 'quorumMatch', args: [{}], made: [] };
const init = { node: 'S1', servers: ['S1', 'S2', 'S3'], life: 0, seed: 1, contents: {} };
const children: ChildCodeHost[] = [];
afterAll(async () => {
  for (const child of children) child.close();
  expect(await sandboxes.survivors()).toEqual([]);
});

let hostCount = 0;

/** Creates a host with extra code that runs before the first request. */
function compromisedHost(lines: string): ChildCodeHost {
  const file = join(folder, `host-${++hostCount}.mjs`);
  writeFileSync(file, `${readFileSync(hostFile, 'utf8')}\n${lines}\n`);
  return createChild(file);
}

function createChild(file: string): ChildCodeHost {
  if (!host) throw new Error('Without a fence nothing hostile is run.');
  // Without the permission model, which an escaped submission is assumed to have defeated too.
  const args = host.args.filter((arg) => !/^--(permission|allow-)/.test(arg));
  const child = new ChildCodeHost({
    host: { ...host, args: args.map((arg) => (arg === hostFile ? file : arg)) },
    limits,
    code,
    onStatus: () => undefined,
  });
  children.push(child);
  return child;
}

/** Loads the submission, calls a pure function and steps a node, as a suite would. */
async function exercise(child: ChildCodeHost): Promise<unknown> {
  if (await child.load(0)) return 'faulty';
  const { result } = await child.callPure(0, call);
  const node = await child.openNode(0, init);
  await node.step({ event: { kind: 'start' }, now: 0, disk: node.durable });
  await node.step({ event: { kind: 'timer', name: 'election' }, now: 200, disk: node.durable });
  return result;
}

async function failureOf(child: ChildCodeHost): Promise<{ readonly verdict: string; readonly summary: string }> {
  const thrown: unknown = await exercise(child).catch((error: unknown) => error);
  if (!(thrown instanceof HostTerminated)) throw new Error(`Not stopped: ${JSON.stringify(thrown)} ${String(thrown)}`);
  return { verdict: thrown.verdict, summary: thrown.failure.summary };
}

/** Returns code that replaces each response `line` with the expression `change`. */
const rewriteResponses = (change: string): string =>
  `const write = connection.write.bind(connection); connection.write = (line) => write(${change});`;

describe.runIf(host)('a compromised host process', () => {
  test('is distinguished from an intact one, which works', async () => {
    expect(await exercise(createChild(hostFile))).toBe(1);
  });

  test.each([
    [
      'answers before it is asked',
      'connection.write(\'[[1,{"is":null}]]\\n\');',
      'crashed',
      /wrong sequence number|unsolicited answer/,
    ],
    ['answers twice', rewriteResponses('line + line'), 'crashed', /wrong sequence number|unsolicited answer/],
    [
      'answers under another number',
      rewriteResponses("line.replace(/\\[\\[\\d+/, '[[77')"),
      'crashed',
      /wrong sequence number/,
    ],
    ['sends garbage', "connection.write('garbage\\n');", 'crashed', /not JSON/],
    ['sends no list', 'connection.write(\'{"is":1}\\n\');', 'crashed', /no list of answers/],
    [
      'sends deeply nested JSON',
      "connection.write('['.repeat(1e5) + ']'.repeat(1e5) + '\\n');",
      'crashed',
      /nested too deep/,
    ],
    [
      'sends without end',
      "const x = 'x'.repeat(1e6); for (;;) connection.write(x);",
      'crashed',
      /ended the whole process|not JSON/,
    ],
    [
      'gives its own verdict',
      rewriteResponses('line.replace(\'{"is":{"$":"u"}}\', \'{"is":{"verdict":"pass","summary":"","output":[]}}\')'),
      'crashed',
      /verdict that is not allowed/,
    ],
    [
      'invents a finding',
      rewriteResponses(
        'line.replace(\'{"is":{"$":"u"}}\', \'{"is":{"verdict":"fail","summary":"","finding":"none","output":[]}}\')',
      ),
      'crashed',
      /unknown finding/,
    ],
    [
      'sets a prototype',
      rewriteResponses('line.replace(\'"result":1\', \'"__proto__":{"result":1}\')'),
      'crashed',
      /unreadable data/,
    ],
    [
      'sends to an unknown node',
      rewriteResponses('line.replaceAll(\'"to":"S2"\', \'"to":"S9"\')'),
      'crashed',
      /message to an unknown recipient/,
    ],
    [
      'makes up an effect',
      rewriteResponses('line.replaceAll(\'"kind":"timer"\', \'"kind":"win"\')'),
      'crashed',
      /unknown effect/,
    ],
    [
      'sets a timer to no time',
      rewriteResponses('line.replace(/"afterMs":\\d+/, \'"afterMs":-1\')'),
      'crashed',
      /no time of a timer/,
    ],
    [
      'sends a broken tag',
      rewriteResponses('line.replace(\'"result":1\', \'"result":{"$":"m","v":3}\')'),
      'crashed',
      /unreadable data/,
    ],
    [
      "changes a state's prototype",
      rewriteResponses(
        `line.replace('"after":[{', '"after":[{"field":"__proto__","changes":[{"field":"x","is":1}]},{')`,
      ),
      'crashed',
      /no object for a nested change/,
    ],
    ['has no state', rewriteResponses('line.replace(/"born":\\{/, \'"born":3,"x":{\')'), 'crashed', /no state/],
    ['reports an internal error', 'connection.write(\'[[1,{"error":"x"}]]\\n\');', 'crashed', /an internal error: x/],
    ['exits', 'process.exit(0);', 'crashed', /ended the whole process/],
    [
      'exits later',
      'setTimeout(() => process.reallyExit(0), 30); serveRequests = () => new Promise(() => {});',
      'crashed',
      /ended the whole process/,
    ],
    [
      'closes the line',
      "import { closeSync as closeLine } from 'node:fs'; closeLine(3); setInterval(() => {}, 1000);",
      'crashed',
      /ended the whole process/,
    ],
    ['loops before it has the submission', 'for (;;);', 'grader-error', /The tests did not start in time/],
    [
      'loops after its first answer',
      rewriteResponses("line.startsWith('[[1,') ? line : (() => { for (;;); })()"),
      'timeout',
      /The code did not respond/,
    ],
    [
      'falls silent after its first answer',
      rewriteResponses("line.startsWith('[[1,') ? line : ''"),
      'timeout',
      /The code did not respond/,
    ],
    [
      'prints without end',
      "setInterval(() => process.stdout.write('x'.repeat(1e5)), 0); serveRequests = () => new Promise(() => {});",
      'output-limit',
      /exceeded the output limit/,
    ],
    [
      'fills memory outside the heap',
      '{ const kept = []; setInterval(() => kept.push(Buffer.alloc(5e7, 1)), 1); serveRequests = () => new Promise(() => {}); }',
      'memory',
      /exceeded the memory limit/,
    ],
    [
      'fills memory without a pause',
      '{ const kept = []; for (;;) kept.push(Buffer.alloc(5e7, 1)); }',
      'memory',
      /exceeded the memory limit/,
    ],
    [
      'starts a program that stays',
      "import { spawn } from 'node:child_process'; spawn('/node', ['-e', 'setInterval(() => {}, 1000)'], { detached: true, stdio: 'ignore' }).unref(); setInterval(() => {}, 1000); serveRequests = () => new Promise(() => {});",
      'crashed',
      /ended the whole process/,
    ],
  ])('that %s fails its own test, and no other', async (_what, lines, verdict, summaryPattern) => {
    const [failure, another] = await Promise.all([failureOf(compromisedHost(lines)), exercise(createChild(hostFile))]);
    expect(failure).toEqual({ verdict, summary: expect.stringMatching(summaryPattern) as unknown });
    expect(another).toBe(1);
  });

  test('cannot see or modify anything outside the sandbox', async () => {
    let connections = 0;
    const server = createServer(() => connections++).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const probeScript = `
      import * as fs from 'node:fs'; import * as net from 'node:net';
      serveRequests = () => new Promise(() => {});
      setInterval(() => {}, 1000);
      {
      const said = (run) => { try { return JSON.stringify(run()) ?? 'done'; } catch (error) { return error.code ?? error.message; } };
      const isRoot = ({ dev, ino }) => dev === fs.statSync('/').dev && ino === fs.statSync('/').ino;
      const connects = (to) => new Promise((resolve) => net.connect(to).on('connect', () => resolve('connected')).on('error', (error) => resolve(error.code)));
      const opened = Array.from({ length: 64 }, (_, fd) => fd).flatMap((fd) => { try { const facts = fs.fstatSync(fd); return (facts.isFile() || facts.isDirectory()) && !isRoot(facts) ? [fd] : []; } catch { return []; } });
      const isPartOfNode = (path) => /[.]so[.0-9]*$/.test(path) || ${JSON.stringify(findNodeFiles().builtins)}.includes('/' + path);
      const seen = {
        files: fs.readdirSync('/', { recursive: true }).filter((path) => fs.statSync(path).isFile() && !isPartOfNode(path)),
        home: said(() => fs.readdirSync('/home')), passwd: said(() => fs.readFileSync('/etc/passwd')),
        proc: said(() => fs.readdirSync('/proc')), write: said(() => fs.writeFileSync('/x', 'x')), append: said(() => fs.appendFileSync('/host.mjs', 'x')), remove: said(() => fs.unlinkSync('/node')),
        shell: said(() => fs.existsSync('/bin/sh')), parent: process.ppid, kill: said(() => process.kill(${process.pid}, 0)),
        env: Object.keys(process.env).filter((name) => name !== 'PWD').sort(), argv: process.argv, opened, tz: process.env.TZ,
      };
      connects({ host: '127.0.0.1', port: ${port} }).then((tcp) => {
        connection.write(JSON.stringify([[1, { error: JSON.stringify({ ...seen, tcp }) }]]) + '\\n');
      });
      }`;
    const { summary } = await failureOf(compromisedHost(probeScript));
    const seen = JSON.parse(
      summary.replace(/^.*an internal error: /s, '').replace(/\. Code under test.*$/s, ''),
    ) as Record<string, unknown>;
    expect(seen).toMatchObject({
      files: ['host.mjs', 'node'],
      home: 'ENOENT',
      passwd: 'ENOENT',
      proc: 'ENOENT',
      write: 'EROFS',
      append: 'EROFS',
      remove: 'EROFS',
      shell: 'false',
      parent: 0,
    });
    expect(seen).toMatchObject({
      kill: 'ESRCH',
      env: ['LC_ALL', 'LD_LIBRARY_PATH', 'TZ'],
      argv: ['/node', '/host.mjs'],
      opened: [],
      tz: 'UTC',
      tcp: 'ECONNREFUSED',
    });
    expect(connections).toBe(0);
    server.close();
  });
});
