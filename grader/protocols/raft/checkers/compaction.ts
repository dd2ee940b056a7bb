import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { snapshotIndexOf, type RaftDisk, type RaftTypes } from '../trace-types.ts';

/** Checks after every write that a snapshot on the same disk covers all entries discarded from the log. */
export const snapshotCoverage = defineChecker<RaftTypes, null>({
  id: 'SNAPSHOT',
  name: 'Discarded log entries are covered by a snapshot on disk',
  source: 'Raft §7, Fig. 12',
  allowsStateMerging: false,
  initial: null,
  onBegin(noState, { disks }) {
    for (const [node, disk] of Object.entries(disks)) {
      const violation = checkCoverage(node, disk);
      if (violation) return violation;
    }
    return noState;
  },
  onWritten: (noState, { node, disk }) => checkCoverage(node, disk) ?? noState,
});

function checkCoverage(node: NodeId, disk: RaftDisk): Broken | undefined {
  const firstUncovered = snapshotIndexOf(disk) + 1;
  if (firstUncovered > disk.lastDiscardedIndex) return undefined;
  return new Broken({
    summary: `${node} persisted a log that starts after entry ${disk.lastDiscardedIndex}, but no snapshot on its disk covers ${firstUncovered === disk.lastDiscardedIndex ? `entry ${firstUncovered}` : `entries ${firstUncovered} to ${disk.lastDiscardedIndex}`}; a crash now would lose that state`,
    got:
      snapshotIndexOf(disk) === 0
        ? `no snapshot on ${node}'s disk`
        : `a snapshot up to entry ${snapshotIndexOf(disk)} on ${node}'s disk`,
    expected: `a snapshot up to entry ${disk.lastDiscardedIndex} or more, written before the shorter log or together with it`,
    nodes: [node],
    wrong: wrong.disk('snapshot'),
  });
}

/** Checks that no step decreases lastDiscardedIndex. */
export const compactionMonotonic = defineChecker<RaftTypes, null>({
  id: 'CUT-MONO',
  name: "A server's lastDiscardedIndex never decreases",
  source: 'Raft §7, Fig. 12',
  initial: null,
  onStep(noState, step) {
    const [before, after] = [step.before.lastDiscardedIndex, step.after.lastDiscardedIndex];
    if (after >= before) return noState;
    return new Broken({
      summary: `${step.node} lowered lastDiscardedIndex from ${before} to ${after}; the discarded entries are gone, so the remaining entries now have the wrong indices`,
      got: `lastDiscardedIndex ${before} → ${after}`,
      expected: `${before} or more`,
      nodes: [step.node],
      wrong: wrong.state('lastDiscardedIndex'),
    });
  },
});
