import { wait, wrong } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver-scenarios.ts';

/** Raft's invariants come first, because a violation of one of them is the root cause. */
export const checkers = [
  'REPORTED-TERM',
  'ELECTED',
  'REPORTED-VOTERS',
  'REPORTED-ES',
  'REPORTED-SMS',
  'REPORTED-ORDER',
  'REPORTED-COMMIT',
  'SAME-RESULT',
  'LIN',
] as const;

/**
 * Also requires a committed entry to be on a majority of the disks. The tests use these from step 3 on, which asks for
 * a durable log.
 */
export const checkersWithDisks = checkers.flatMap((name) =>
  name === 'REPORTED-COMMIT' ? (['REPORTED-DISKS', 'REPORTED-STORED'] as const) : name,
);

/** The lesson states this limit. It holds the state machine and about thirty entries. */
const DISK_SIZE_MAX = 40_000;

const compaction = { id: 'COMPACTION', name: 'A snapshot replaces applied entries', source: 'Raft §7; thesis §5.1' };

/** Requires that the members catch up, and that their disks are within the limit two seconds later at most. */
export function* requireSmallDisks(d: Driver, group: readonly NodeId[]): Steps {
  const findLarge = (): NodeId | undefined => group.find((server) => d.diskSize(server) > DISK_SIZE_MAX);
  yield* d.requireCaughtUp(group);
  // A design may compact in the background.
  for (let waitedMs = 0; waitedMs < 2000 && findLarge() !== undefined; waitedMs += 100) yield wait(100);
  const large = findLarge();
  if (large === undefined) return;
  yield {
    do: 'fail',
    rule: compaction,
    nodes: [large],
    summary: `${large}'s durable state is too large`,
    got: `${d.diskSize(large)} characters after ${d.status(large).lastApplied} applied entries`,
    expected: `at most ${DISK_SIZE_MAX} characters`,
    wrong: wrong.disk(),
  };
}
