import { describe, expect, test } from 'vitest';
import {
  checkLinearizable,
  explainHistory,
  registerSpecification,
  type TimedOperation,
} from '../../../harness/checkers/linearizability/index.ts';
import { clusterLines, exitCodeOfCluster, statusLine } from './cluster-lines.ts';
import type { ClusterResult } from './run-cluster.ts';

const identity = (text: string): string => text;
const options = {
  width: 100,
  paint: { good: identity, bad: identity, warn: identity, dim: identity, strong: identity },
};

const passed: ClusterResult = {
  counts: { ok: 812, fail: 97, info: 1 },
  commonReason: { why: 'error 11: another server leads', count: 90 },
  lastedMs: 20_412,
  faults: 1,
  messages: { delivered: 4158, lost: 95 },
  history: { verdict: 'linearizable' },
  isInterrupted: false,
};

/** A completed write, followed by a read that misses it. */
const operations: readonly TimedOperation[] = [
  {
    id: 1,
    client: 'c1 at n1',
    call: { type: 'write', key: '3', value: 4 },
    invokedAt: 0,
    invokedMs: 1200,
    returnedAt: 1,
    returnedMs: 1210,
    result: { type: 'write_ok' },
  },
  {
    id: 2,
    client: 'c7 at n2',
    call: { type: 'read', key: '3' },
    invokedAt: 2,
    invokedMs: 3500,
    returnedAt: 3,
    returnedMs: 3507,
    result: { type: 'error', code: 20 },
  },
];

async function violated(): Promise<ClusterResult> {
  const explanation = await explainHistory(operations);
  return {
    ...passed,
    history: checkLinearizable(operations, registerSpecification),
    ...(explanation && { explanation }),
  };
}

describe('cluster report', () => {
  test('summarizes a passing run', () => {
    expect(clusterLines(passed, '.grade/cluster/4', options)).toEqual([
      '✓ Linearizable: one order explains 812 results, and every node answers in the end.',
      '',
      '  910 operations: 812 ok, 97 failed, 1 unknown in 20.41 s, 45 a second',
      '  most common failure (90): “error 11: another server leads”',
      '  1 fault; between nodes 4158 messages delivered, 95 lost',
      '  history: .grade/cluster/4/history.jsonl',
      '  logs:    .grade/cluster/4/n*.log',
    ]);
  });

  test('shows the conflicting operations of a violation', async () => {
    const lines = clusterLines(await violated(), 'here', options);
    expect(lines.slice(0, 2)).toEqual([
      '✗ Not linearizable: no order of the operations on key 3 explains them all.',
      '',
    ]);
    expect(lines.join('\n')).toMatch(/c1 at n1 .*write 3 4.*\n.*c7 at n2 .*read 3 → error 20 \(no value\)/);
    expect(lines.join('\n')).toContain("c7 at n2's read of 3 is not linearizable");
  });

  test.each([true, false])('mentions load after a stall only if the machine was busy: %s', (wasMachineBusy) => {
    const lines = clusterLines({ ...passed, noProgressReason: 'n1 did not respond.', wasMachineBusy }, '', options);
    expect(lines.join().includes('busy')).toBe(wasMachineBusy);
  });

  test('shows a node failure first, escapes control characters and points to its log', () => {
    const lines = clusterLines({ ...passed, failure: { node: 'n2', message: 'n2 died: \u001b[31m' } }, 'here', options);
    expect(lines[0]).toBe('✗ n2 died: \\u{1b}[31m');
    expect(lines.at(-1)).toBe('  logs:    here/n2.log');
  });
});

test.each([
  [passed, 0],
  [{ ...passed, history: { verdict: 'violated' } as ClusterResult['history'] }, 1],
  [{ ...passed, failure: { node: 'n1', message: 'n1 died.' } }, 1],
  [{ ...passed, failure: { node: 'n1', message: 'n1 could not be started.', failedToStart: true } }, 2],
  [{ ...passed, noProgressReason: 'n1 answered nothing.' }, 1],
  [{ ...passed, history: { verdict: 'undecided', key: '3' } }, 3],
  [{ ...passed, isInterrupted: true }, 130],
] as const)('exit codes: %#', (result, code) => {
  expect(exitCodeOfCluster(result)).toBe(code);
});

test('the status line shows counts, active faults and the phase', () => {
  const status = {
    atMs: 12_345,
    counts: passed.counts,
    activeFaults: ['n2 cut off', 'n4 down'],
    phase: 'running',
  } as const;
  expect(statusLine(status)).toBe('12.35 s  910 operations: 812 ok, 97 failed, 1 unknown  n2 cut off, n4 down');
  expect(statusLine({ ...status, activeFaults: [] })).toMatch(/no active faults$/);
  expect(statusLine({ ...status, phase: 'healing' })).toMatch(/waiting for every node to answer$/);
});
