import type { NodeId } from '../../../harness/node/node.ts';
import type { InstallSnapshot } from '../messages.ts';
import type { Index } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import type { StepEvent, ApplyEffect } from '../../../harness/trace/typed-events.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { lastSnapshotIndex, type ApplyState, type ApplyTypes } from './committed-history.ts';

/** A server's progress in applying entries since its last restart. */
interface ApplyProgress {
  /** The index of the last apply effect. */
  readonly applied: Index;
  /**
   * Last indices of snapshots above `applied` that lastApplied has reached. The entries they cover count as applied.
   */
  readonly restored: readonly Index[];
  /** commitIndex after the last step; Infinity if the protocol has none. */
  readonly commitIndex: Index;
  /** Whether a write is pending. Effects queued behind it are not in the trace yet. */
  readonly isWriting: boolean;
}

type ProgressByNode = Readonly<Record<NodeId, ApplyProgress>>;

/**
 * Checks that between restarts, a server applies entries in order, once, without gaps and never beyond commitIndex, and
 * that lastApplied neither decreases nor runs ahead. State Machine Safety checks the entries' contents.
 */
export const applyOrder = defineChecker<ApplyTypes, ProgressByNode>({
  id: 'APPLY-ORDER',
  name: 'Committed entries are applied in order, each once',
  source: 'Raft §5.3, Fig. 2 (all servers)',
  initial: {},
  onBegin: (_byNode, { states }) =>
    Object.fromEntries(Object.entries(states).map(([node, state]) => [node, initialProgress(state)])),
  onRestart: (byNode, { node, state }) => ({ ...byNode, [node]: initialProgress(state) }),
  onCrash(byNode, { node }) {
    const { [node]: _crashed, ...others } = byNode;
    return others;
  },
  onPersist: (byNode, _effect, node) => updateProgress(byNode, node, { isWriting: true }),
  onWritten: (byNode, { node }) => updateProgress(byNode, node, { isWriting: false }),
  onStep,
  onApply,
});

function initialProgress({ lastApplied, commitIndex = Infinity }: ApplyState): ApplyProgress {
  return { applied: lastApplied, restored: [], commitIndex, isWriting: false };
}

function updateProgress(byNode: ProgressByNode, node: NodeId, change: Partial<ApplyProgress>): ProgressByNode {
  const progress = byNode[node];
  return progress ? { ...byNode, [node]: { ...progress, ...change } } : byNode;
}

function onStep(byNode: ProgressByNode, step: StepEvent<ApplyTypes>): ProgressByNode | Broken {
  const { node, before, after } = step;
  const progress = byNode[node];
  if (!progress) return byNode;
  if (after.lastApplied < before.lastApplied) {
    return new Broken({
      summary: `${node} lowered its lastApplied`,
      got: `lastApplied ${before.lastApplied} → ${after.lastApplied}`,
      expected: `${before.lastApplied} or more`,
      nodes: [node],
      wrong: wrong.state('lastApplied'),
    });
  }
  // With no write pending, all effects of earlier steps have been emitted.
  const appliedThrough = Math.max(progress.applied, ...progress.restored);
  if (!progress.isWriting && before.lastApplied > appliedThrough) {
    return new Broken({
      summary: `${node} has lastApplied ${before.lastApplied}, but has applied ${appliedThrough === 0 ? 'nothing' : `only the entries up to ${appliedThrough}`}`,
      got: `lastApplied ${before.lastApplied}`,
      expected: `lastApplied ${appliedThrough}, until the next entry has been applied`,
      nodes: [node],
      wrong: wrong.state('lastApplied'),
    });
  }
  const commitIndex = after.commitIndex ?? Infinity;
  if (after.lastApplied === before.lastApplied && commitIndex === progress.commitIndex) return byNode;
  const restored = snapshotsReached(step).filter(
    (index) => index > progress.applied && !progress.restored.includes(index),
  );
  return updateProgress(byNode, node, {
    commitIndex,
    restored: restored.length === 0 ? progress.restored : [...progress.restored, ...restored],
  });
}

/**
 * Returns the last indices of the snapshots that lastApplied reached or passed in this step. The trace does not
 * distinguish restoring a snapshot from taking one.
 */
function snapshotsReached({ event, before, after }: StepEvent<ApplyTypes>): readonly Index[] {
  const received =
    event.kind === 'message' && event.message.type === 'InstallSnapshot'
      ? (event.message as InstallSnapshot).lastIncludedIndex
      : 0;
  const passed = [lastSnapshotIndex(before), lastSnapshotIndex(after), received].filter(
    (index) => before.lastApplied < index && index <= after.lastApplied,
  );
  return [...new Set(passed)].sort((a, b) => a - b);
}

function onApply(byNode: ProgressByNode, { index }: ApplyEffect<ApplyTypes>, node: NodeId): ProgressByNode | Broken {
  const progress = byNode[node];
  if (!progress) return byNode;
  if (index > progress.commitIndex) {
    return new Broken({
      summary: `${node} applied entry ${index}, which is above its commitIndex`,
      offendingEntry: { node, index },
      got: `entry ${index} applied with commitIndex ${progress.commitIndex}`,
      expected: `nothing beyond entry ${progress.commitIndex}`,
      nodes: [node],
    });
  }
  if (index !== progress.applied + 1 && !progress.restored.includes(index - 1))
    return outOfOrder(node, index, progress);
  return updateProgress(byNode, node, {
    applied: index,
    restored: progress.restored.filter((covered) => covered > index),
  });
}

function outOfOrder(node: NodeId, index: Index, { applied, restored }: ApplyProgress): Broken {
  const last = Math.max(applied, ...restored);
  const problem =
    index <= applied
      ? 'twice or out of order'
      : `but skipped ${applied + 1 === index - 1 ? `entry ${index - 1}` : `entries ${applied + 1} to ${index - 1}`}`;
  return new Broken({
    summary: `${node} applied entry ${index} ${problem}: ${last === 0 ? 'it had applied nothing before' : `its last applied entry was ${last}`}`,
    offendingEntry: { node, index },
    got: `entry ${index}`,
    expected: `entry ${last + 1}`,
    nodes: [node],
    wrong: wrong.action('apply', { index }, index <= applied ? undefined : 'index'),
  });
}
