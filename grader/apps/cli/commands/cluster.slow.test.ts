import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { beforeRequest, storeWorkbook } from '../../../testing/cli/store-workbook.ts';

const book = storeWorkbook(beforeRequest(`if (request.key === '"bug"') throw new Error('no such branch');`));
const { grade, start, finish } = gradeIn(book);

test("runs a cluster of the task's node for a given number of operations", async () => {
  const { code, out, err } = await grade(
    'cluster',
    '10',
    '--nodes',
    '3',
    '--operations',
    '60',
    '--time',
    '300',
    '--no-faults',
    '--seed',
    '4',
  );
  expect(out).toContain('✓ Linearizable');
  expect(err).toContain('3 nodes, 6 clients, 300 seconds, seed 4 (repeat these faults with --seed 4)');
  expect(code).toBe(0);
  const folder = join(book.root, '.grade/cluster/1');
  expect(readdirSync(folder).sort()).toEqual(['history.jsonl', 'n1', 'n1.log', 'n2', 'n2.log', 'n3', 'n3.log']);
  expect(JSON.parse(readFileSync(join(folder, 'n2/n2.json'), 'utf8'))).toMatchObject({ node: 'n2', lives: 1 });
});

/** Pipes commands to the prompt. Each reply is what one command printed. */
async function useStore(commands: readonly string[], ...args: string[]) {
  const outcome = await finish(start(['cluster', '10', '--interactive', ...args], book.root, commands.join('\n')));
  return { ...outcome, replies: outcome.out.split(/^> .*\n/m).slice(1) };
}

test('--interactive keeps values through faults, and until the next session', async () => {
  const dialogue = [
    ['put x 1', /^Stored x = 1 \(.*n\d answered\)/],
    ['status', /^n1: process \d+, term \d+, lastApplied \d/],
    ['kill leader', /^Killed n\d/],
    ['cas x 1 2', /^Stored x = 2/],
    ['isolate leader', /^Isolated n\d.\nNo majority: 1 of 3/],
    ['get x', /^No result/],
    ['heal', /^Reconnected/],
    ['kill all', /No majority: 0 of 3/],
    ['restart', /^Restarted n1, n2 and n3/],
    ['get x', /^x = 2 [^]*✓ Linearizable.* 3 results/],
  ] as const;
  const first = await useStore(
    dialogue.map(([command]) => command),
    '--data',
    'my store',
  );
  expect(first).toMatchObject({ code: 0, replies: dialogue.map(([, reply]): unknown => expect.stringMatching(reply)) });
  expect(first.out).toContain('Your code: linearizable-kv.ts');

  const second = await useStore(['ptu x 9', 'cas x 2 3', 'status', 'quit', 'put x 4'], '--data', 'my store');
  expect(second.out).toMatch(/Nothing was changed[^]*Stored x = 3[^]*> quit\n\n✓ Linearizable/);
  expect(second.code).toBe(2);
  expect([...second.out.matchAll(/process (\d+)/g)].map(([, pid]) => isAlive(Number(pid)))).toEqual([
    false,
    false,
    false,
  ]);
});

test('--interactive shows where a server threw, and goes on without it', async () => {
  const { code, replies } = await useStore(['put bug 1', 'put x 1']);
  expect(replies[0]).toMatch(/^✗ n1 .*no such branch.* linearizable-kv\.ts:\d+.*\nOutcome unknown/);
  expect(replies[1]).toMatch(/^Stored x = 1[^]*To look for the cause: npx grade task-10/);
  expect(code).toBe(1);
});

test('reports a --bin program that exits unexpectedly', async () => {
  book.write('kv.mjs', `console.error('no store here'); process.exit(5);`);
  const { code, out } = await grade('cluster', '--bin', `${process.execPath} kv.mjs`, '--nodes', '1');
  expect(out).toMatch(/✗ n1 exited with code 5\. Last output: no store here\n/);
  expect(out).toMatch(/logs: +\.grade\/cluster\/\d+\/n1\.log/);
  expect(code).toBe(1);
});

test.each([
  [['cluster'], /No task has been graded yet. Name one task, such as `npx grade cluster task-10`/],
  [['cluster', '10', '--bin', 'x'], /Name a task.*or a program/],
  [['cluster', '10', '--data', 'x'], /--data needs --interactive/],
  [['cluster', '10', '--interactive', '--time', '20'], /--time is for the automatic test/],
  [['cluster', '--bin', 'x', '--reference'], /Use only one of them/],
  [['cluster', '3'], /task-03 has no node/],
  [['cluster', '10', '--nodes', '0'], /--nodes needs a whole number from 1/],
  [['cluster', '10', '--clients', '4'], /--clients needs a whole number from 5/],
  [['cluster', '10', '--rate', '0.5'], /--rate needs a whole number/],
  [['cluster', '--bin', "x 'y"], /quotation mark that isn't closed/],
  [['cluster', '10', '--node', '3'], /Did you mean `--nodes`\?/],
] as const)('%j is a usage error', async (args, message) => {
  const { code, err } = await grade(...args);
  expect(err).toMatch(message);
  expect(code).toBe(2);
});

/** A node that replies only to `init`, writes its PID to a file and keeps running after stdin closes. */
const LINGERING_NODE = `
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
setInterval(() => 0, 1000);
createInterface({ input: process.stdin }).once('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  process.stdout.write(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } }) + '\\n');
  writeFileSync('pid', String(process.pid));
});
`;

test.each(['SIGINT', 'SIGKILL'] as const)(
  '%s ends every node, even one that ignores the end of its input',
  async (signal) => {
    book.write('noting.mjs', LINGERING_NODE);
    const folders = (): readonly string[] =>
      readdirSync(join(book.root, '.grade/cluster')).map((run) => join(book.root, '.grade/cluster', run));
    const before = new Set(existsSync(join(book.root, '.grade/cluster')) ? folders() : []);
    const child = start([
      'cluster',
      '--bin',
      `${process.execPath} noting.mjs`,
      '--nodes',
      '2',
      '--rate',
      '1',
      '--no-faults',
    ]);
    const outcome = finish(child);
    const pids = (): readonly number[] =>
      folders()
        .filter((folder) => !before.has(folder))
        .flatMap((folder) => ['n1', 'n2'].map((id) => join(folder, id, 'pid')))
        .filter((file) => existsSync(file))
        .map((file) => Number(readFileSync(file, 'utf8')));
    await expect.poll(() => pids().filter(isAlive).length, { timeout: 30_000 }).toBe(2);
    child.kill(signal);
    const { code } = await outcome;
    expect(code).toBe(signal === 'SIGINT' ? 130 : null);
    await expect.poll(() => pids().filter(isAlive), { timeout: 30_000 }).toEqual([]);
  },
);

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
