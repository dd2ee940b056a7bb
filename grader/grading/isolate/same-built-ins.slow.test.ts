import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../runner/node-runner.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../workbook/discover.ts';
import { runInCompartments } from '../../testing/isolate/run-in-compartments.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';

const root = join(import.meta.dirname, '../../..');
const workbook = emptyWorkbook();
const host = await sandboxForTests(workbook.toolkit.host);

const SOLUTION = `
import type { CommitView, Index, QuorumView } from '#harness';

export function quorumMatch({ self, voters, matchIndex, lastDurableSelf }: QuorumView): Index {
  const byIndex = Map.groupBy(voters, (id) => (id === self ? lastDurableSelf : (matchIndex[id] ?? 0)));
  let reached = new Set<string>();
  for (const index of byIndex.keys().toArray().toSorted((a, b) => b - a)) {
    reached = reached.union(new Set(byIndex.getOrInsert(index, [])));
    if (reached.size > voters.length / 2) return index;
  }
  return 0;
}

export function nextCommitIndex(view: CommitView): Index {
  const index = quorumMatch(view);
  return index > view.commitIndex && view.termAt(index) === view.currentTerm ? index : view.commitIndex;
}

function disposalOrder(): string {
  const order: string[] = [];
  {
    using stack = new DisposableStack();
    stack.defer(() => order.push('stack'));
    using items = order.values();
    using last = { [Symbol.dispose]: () => order.push('last') };
  }
  return order.join();
}

function countCaughtErrors(): number {
  let count = 0;
  for (const fails of [true, false]) {
    try {
      using nothing = null;
      if (fails) throw new Error();
    } catch {
      count++;
    }
  }
  return count;
}

const checks = [
  disposalOrder() === 'last,stack',
  countCaughtErrors() === 1,
  Symbol.asyncDispose in (async function* () {})(),
  Object.groupBy([1, 2, 3], (n) => (n % 2 ? 'odd' : 'even')).odd?.length === 2,
  new RegExp(RegExp.escape('a.b')).test('a.b') && /(?i:a)b/.test('Ab'),
  Error.isError(new SuppressedError(1, 2)) && new SuppressedError(1, 2) instanceof Error,
  Iterator.concat([1], [2]).drop(1).toArray()[0] === 2,
  Promise.try(() => 1) instanceof Promise && 'resolve' in Promise.withResolvers(),
  new Float16Array([1.5])[0] === Math.f16round(1.5) && Uint8Array.fromHex('ff').toBase64() === '/w==',
  Temporal.Duration.from({ seconds: 2 }).total('milliseconds') === 2000,
];
if (checks.includes(false)) throw new Error(\`Check \${checks.indexOf(false)} failed.\`);
`;

test.runIf(host)("today's JavaScript earns the same points at home and in isolation, without a warning", async () => {
  const submission = join(workbook.root, 'commitment.ts');
  writeFileSync(submission, SOLUTION);
  const tasks = (await discover(root)).tasks.flatMap((task) =>
    task.id === 'task-03-commitment' ? { ...task, submission } : [],
  );
  const request = { root, toolkit: workbook.toolkit, tasks, options: { seeds: 1, firstSeed: 1 } };
  const [atHome] = (await run(request)).tasks;
  const [isolated] = (await run({ ...request, ...(host && { host }) })).tasks;
  expect(atHome).toMatchObject({ points: 20 });
  expect(atHome).not.toHaveProperty('remark');
  expect(isolated).toEqual(atHome);
});

test('the built-ins that SES does not know are frozen, and lead to no original constructor', () => {
  const checks = [
    '[RegExp.escape, Error.isError, Iterator.prototype[Symbol.dispose]].every(Object.isFrozen)',
    'Object.isFrozen((async function* () {})()[Symbol.asyncDispose].valueOf())',
    '[DisposableStack, AsyncDisposableStack, SuppressedError, Float16Array].every((c) => Object.isFrozen(c.prototype))',
    'Object.getPrototypeOf(SuppressedError) === Error',
  ];
  const scripts = checks.map((check) => `var $exports = { run: () => ${check} };`);
  expect(runInCompartments(scripts)).toEqual([true, true, true, true]);
});
