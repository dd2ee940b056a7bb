import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { logOf } from '../script.ts';
import { commitMajority } from './majority.ts';

const log = logOf(1, 2);

/** S1 leads term 2 with two entries on disk; the other servers have only the first. */
function leading(servers: readonly string[]): TraceBuilder {
  const others = servers.slice(1).map((id) => [id, { log: logOf(1), currentTerm: 2 }]);
  return new TraceBuilder({
    S1: { log, currentTerm: 2, role: 'leader', commitIndex: 1 },
    ...(Object.fromEntries(others) as object),
  });
}

const threeServers = ['S1', 'S2', 'S3'];
const fourServers = [...threeServers, 'S4'];

describe('a committed entry is on the disks of a majority (Raft §5.3)', () => {
  test('requires two of three disks', () => {
    expect(leading(threeServers).step('S1', { commitIndex: 2 }).violation(commitMajority)).toMatchObject({
      summary: 'S1 committed entry 2, which is only on the disk of S1',
      got: '1 of 3 disks have the entry',
      expected: '2 or more',
    });
    expect(
      leading(threeServers).stepAndPersist('S2', { log }).step('S1', { commitIndex: 2 }).violation(commitMajority),
    ).toBeUndefined();
  });

  test('requires three of four disks', () => {
    const half = leading(fourServers).stepAndPersist('S2', { log });
    expect(half.step('S1', { commitIndex: 2 }).violation(commitMajority)).toMatchObject({
      got: '2 of 4 disks have the entry',
      expected: '3 or more',
    });
    expect(
      leading(fourServers)
        .stepAndPersist('S2', { log })
        .stepAndPersist('S4', { log })
        .step('S1', { commitIndex: 2 })
        .violation(commitMajority),
    ).toBeUndefined();
  });

  test('does not count entries in memory or of another term', () => {
    expect(
      leading(threeServers).step('S2', { log }).step('S1', { commitIndex: 2 }).violation(commitMajority),
    ).toBeDefined();
    expect(
      leading(threeServers)
        .stepAndPersist('S2', { log: logOf(1, 1) })
        .step('S1', { commitIndex: 2 })
        .violation(commitMajority),
    ).toBeDefined();
  });

  test("counts the leader's copy only on disk, and does not require it", () => {
    const unsynced = new TraceBuilder({
      S1: { log: logOf(1), currentTerm: 2, role: 'leader' },
      S2: { log: logOf(1) },
      S3: { log: logOf(1) },
    }).step('S1', { log });
    expect(unsynced.stepAndPersist('S2', { log }).step('S1', { commitIndex: 2 }).violation(commitMajority)?.got).toBe(
      '1 of 3 disks have the entry',
    );
    const byOthers = new TraceBuilder({
      S1: { log: logOf(1), currentTerm: 2, role: 'leader' },
      S2: { log },
      S3: { log },
    }).step('S1', { log });
    expect(byOthers.step('S1', { commitIndex: 2 }).violation(commitMajority)).toBeUndefined();
  });

  test("ignores a follower's commitIndex", () => {
    expect(leading(threeServers).step('S2', { log, commitIndex: 2 }).violation(commitMajority)).toBeUndefined();
  });
});
