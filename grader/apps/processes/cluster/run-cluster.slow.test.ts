import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { TimedFault } from '../../../harness/fault-injection/fault-schedule.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { compileTestNodes } from '../../../testing/processes/compiled-node.ts';
import { shortRun } from '../../../testing/processes/short-run.ts';
import type { NodeCommand } from './node-process.ts';

const node = compileTestNodes();

/**
 * Builds a minimal node that runs the code `onLine` for each message except init. That code can call `say` to reply.
 */
function script(onLine: string, before = ''): NodeCommand {
  const text = `
    const rl = (await import('node:readline')).createInterface({ input: process.stdin });
    ${before}
    rl.on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const say = (reply) => process.stdout.write(JSON.stringify({ src: dest, dest: src, body: { in_reply_to: body.msg_id, ...reply } }) + '\\n');
      if (body.type === 'init') say({ type: 'init_ok' });
      else { ${onLine} }
    });`;
  return { program: process.execPath, args: ['--input-type=module', '--eval', text] };
}

/** Kills n1 early and restarts it. */
const killTheFirst: readonly TimedFault[] = [
  { atMs: 300, action: { do: 'crash', node: 'n1' } },
  { atMs: 400, action: { do: 'restart', node: 'crashed' } },
];

describe('verdicts', () => {
  test('passes a store that persists before replying, across a restart', async () => {
    const folder = scratchFolder('cluster ');
    const result = await shortRun(node('forwarding'), { folder, plan: killTheFirst, rate: 200, testsDurability: true });
    expect(result).toMatchObject({ history: { verdict: 'linearizable' }, faults: 2, isInterrupted: false });
    expect(result).not.toHaveProperty('failure');
    expect(result).not.toHaveProperty('noProgressReason');
    expect(result.counts.ok).toBeGreaterThan(20);
    expect(result.recoveredKeys).toBeGreaterThan(0);
    expect(JSON.parse(readFileSync(join(folder, 'n1', 'n1.json'), 'utf8'))).toMatchObject({ lives: 3 });
    expect(readFileSync(join(folder, 'history.jsonl'), 'utf8')).toContain('"note":"n1 is killed"');
  });

  test('fails a store that loses acknowledged writes when killed', async () => {
    const { history, explanation } = await shortRun(node('forgetful'), { plan: killTheFirst, rate: 200, keys: 8 });
    expect(history.verdict).toBe('violated');
    expect(explanation?.shown.length).toBeGreaterThan(1);
  });

  test('fails a store without a disk, although no planned fault exposes it', async () => {
    const result = await shortRun(node('forgetful'), { testsDurability: true, operationsMax: 60 });
    expect(result).toMatchObject({ history: { verdict: 'violated' }, isBrokenByRestart: true });
  });

  test('fails replicas that do not order their writes', async () => {
    expect((await shortRun(node('gossiping'), { operationsMax: 600 })).history.verdict).toBe('violated');
  });

  test('allows a server to forward a client request unchanged', async () => {
    const store = `
      const store = new Map();
      const perform = ({ type, key, value, from, to }) => {
        const held = store.get(key);
        if (type === 'write') store.set(key, value);
        else if (held === undefined) return { type: 'error', code: 20 };
        else if (type === 'read') return { type: 'read_ok', value: held };
        else if (held !== from) return { type: 'error', code: 22 };
        else store.set(key, to);
        return { type: type + '_ok' };
      };`;
    const forwarder = script(
      `if (dest === 'n1') say(perform(body)); else process.stdout.write(JSON.stringify({ src, dest: 'n1', body }) + '\\n');`,
      store,
    );
    const result = await shortRun(forwarder, { operationsMax: 200 });
    expect(result).toMatchObject({ history: { verdict: 'linearizable' } });
    expect(result).not.toHaveProperty('failure');
    expect(result.messages.delivered).toBeGreaterThan(0);
  });

  test.each(['{ ask: 1 }', '{ type: 7, msg_id: "a" }', '[1, 2]'])(
    'delivers the body %s between servers',
    async (body) => {
      const sender = script(`if (src.startsWith('n')) return;
      console.log(JSON.stringify({ src: dest, dest: 'n1', body: ${body} }));
      say({ type: 'error', code: 20 });`);
      const result = await shortRun(sender, { operationsMax: 50 });
      expect(result).not.toHaveProperty('failure');
      expect(result.messages.delivered).toBeGreaterThan(0);
    },
  );

  test('passes a correct store across a partition', async () => {
    const plan: readonly TimedFault[] = [{ atMs: 0, action: { do: 'isolate', node: 'leader', way: 'both' } }];
    const result = await shortRun(node('forwarding'), { plan, operationsMax: 100, timeoutMs: 300 });
    expect(result).toMatchObject({ history: { verdict: 'linearizable' }, faults: 1 });
    expect(result).not.toHaveProperty('noProgressReason');
    expect(result.messages.lost).toBeGreaterThan(0);
  });
});

describe('reports a misbehaving node', () => {
  test.each([
    [
      'it never answers init',
      { program: process.execPath, args: ['--eval', 'setInterval(() => 0, 1000)'] },
      /^n\d did not answer init within 0\.5 seconds/,
    ],
    [
      'it answers init with something else',
      script(
        '',
        `rl.on('line', () => process.stdout.write('{"src":"n1","dest":"c0","body":{"type":"ok","in_reply_to":1}}\\n'));`,
      ),
      /answered init with|with the wrong `src`, n1/,
    ],
    ['it can not be started', { program: '/there/is/no/such/program', args: [] }, /could not be started: .*ENOENT/],
    [
      'it dies at once',
      { program: process.execPath, args: ['--eval', 'console.error("oh no"); process.exit(7)'] },
      /^n\d exited with code 7\. Last output: oh no$/,
    ],
    ['its name is empty', { program: '', args: [] }, /could not be started/],
    ['it answers a client without a type', script('say({})'), /`type` is not a string/],
    ['it dies at the first request', script('body.log.at(0)'), /exited with code 1\. Its error: TypeError: /],
    ['it is ended by a signal', script(`process.kill(process.pid, 'SIGTERM')`), /was terminated by SIGTERM/],
    [
      'it prints',
      script(`console.log('got', body.type)`),
      /^n\d wrote a line that isn't a message, because it is not JSON: got /,
    ],
    [
      'it writes to nobody',
      script(`process.stdout.write(JSON.stringify({ src: dest, dest: 'lin-kv', body }) + '\\n')`),
      /^n\d sent a message to lin-kv, but the only valid recipients are n1, n2, n3 and the clients/,
    ],
    [
      'it speaks for others',
      script(`process.stdout.write(JSON.stringify({ src: 'n9', dest: src, body }) + '\\n')`),
      /with the wrong `src`, n9/,
    ],
    [
      'it answers what no schema allows',
      script(`say({ type: body.type + '_ok', value: 1, leader: 'n1' })`),
      /^n\d answered .*, which Maelstrom does not allow: a `\w+_ok` has no field/,
    ],
    [
      'it floods its output with lines',
      script(`const one = JSON.stringify({ src: dest, dest, body }) + '\\n'; process.stdout.write(one.repeat(60000))`),
      /more than 1000 lines in a second/,
    ],
    [
      'it writes a line without an end',
      script(`process.stdout.write('x'.repeat(40_000_000))`),
      /a line of more than 33554432 characters, and was terminated/,
    ],
  ] as const)('%s', async (name, command, message) => {
    // Lower the line limit, because a busy machine can't read fast enough to reach the default.
    const { failure, counts } = await shortRun(command, {
      initMsMax: name === 'it never answers init' ? 500 : 20_000,
      linesPerSecondMax: 1000,
    });
    expect(failure?.message).toMatch(message);
    // None of these nodes gives a valid answer, so no operation may count as a success.
    expect(counts.ok).toBe(0);
  });

  test('it never replies', async () => {
    const { noProgressReason } = await shortRun(script(''), { timeoutMs: 50, progressMsMax: 500, operationsMax: 10 });
    expect(noProgressReason).toBe('n1, n2, n3 did not respond within 0.5 seconds.');
  });

  test('it replies only with errors', async () => {
    const { noProgressReason } = await shortRun(script(`say({ type: 'error', code: 11 })`), {
      plan: [{ atMs: 0, action: { do: 'isolate', node: 'n1', way: 'both' } }],
      progressMsMax: 500,
      operationsMax: 10,
    });
    expect(noProgressReason).toContain(
      'No operation succeeded within 0.5 seconds after all faults had ended; every node answered with errors.',
    );
  });
});

describe('process cleanup', () => {
  /** A node that spawns a child and writes both pids to a file. */
  const parent = script(
    `say({ type: 'error', code: 11 })`,
    `const { spawn } = await import('node:child_process');
     const { writeFileSync } = await import('node:fs');
     const child = spawn(process.execPath, ['--eval', 'setInterval(() => 0, 1000)'], { stdio: 'inherit' });
     writeFileSync('pids', process.pid + ' ' + child.pid);`,
  );

  function pidsIn(folder: string): readonly number[] {
    return readdirSync(folder)
      .map((name) => join(folder, name, 'pids'))
      .filter((file) => existsSync(file))
      .flatMap((file) => readFileSync(file, 'utf8').split(' ').map(Number));
  }

  function isAlive(pid: number): boolean {
    try {
      process.kill(pid, 0);
    } catch {
      return false;
    }
    // A zombie has been killed and is only waiting to be reaped.
    return !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  }

  test.skipIf(!existsSync('/proc/self/status'))(
    'leaves no process running after a normal or interrupted run',
    async () => {
      for (const interrupt of [false, true]) {
        const folder = scratchFolder('cluster ');
        const signal = interrupt ? AbortSignal.timeout(1000) : new AbortController().signal;
        const result = await shortRun(
          parent,
          { folder, operationsMax: interrupt ? 100_000 : 20, progressMsMax: 300, initMsMax: 20_000 },
          signal,
        );
        expect(result.isInterrupted).toBe(interrupt);
        await expect.poll(() => pidsIn(folder).filter(isAlive), { timeout: 20_000 }).toEqual([]);
        if (!interrupt) expect(pidsIn(folder)).toHaveLength(6);
      }
    },
  );
});
