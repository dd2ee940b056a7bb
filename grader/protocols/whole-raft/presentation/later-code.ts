/**
 * Finds failures in the code of a later lesson step. It is not enough that such code ran: about half of the replication
 * bugs first fail in a run that also has a snapshot.
 */
import { isEqual } from '../../../harness/kernel/plain.ts';
import { isClient, type NodeEvent, type NodeId } from '../../../harness/node/node.ts';
import type { LaterCode, RunFailure, Symptom } from '../../../harness/protocol/presentation.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import type { TypedEvent } from '../../../harness/trace/typed-events.ts';
import { isWrappedMessage, type WholeRaftTypes } from '../trace-types.ts';
import { appliesIn, requestIn, type Apply } from './applies.ts';
import { bringsSnapshot, findSnapshotFields, objectsIn } from './compaction.ts';
import type { Step } from './step-changes.ts';

const REPLICATION_STEP = 2;
const SNAPSHOT_STEP = 5;
/** A stall lasts at least ten seconds, so any transfer should have ended before its last second. */
const RECENT_MS = 1000;
const LAST_MESSAGES = 6;

interface CompactedRun {
  readonly steps: readonly Step[];
  readonly applies: readonly Apply[];
  readonly snapshotFields: readonly string[];
}

export function findLaterCode(trace: readonly TraceEvent[], failure: RunFailure): LaterCode | undefined {
  const events = trace as readonly TypedEvent<WholeRaftTypes>[];
  const steps = events.filter((event): event is Step => event.kind === 'step' && !isClient(event.node));
  const applies = appliesIn(events);
  const snapshotFields = findSnapshotFields(steps, applies);
  if (snapshotFields.length > 0) {
    const symptom = findSnapshotSymptom({ steps, applies, snapshotFields }, failure);
    return { step: SNAPSHOT_STEP, ...(symptom && { symptom }) };
  }
  return failure.kind === 'throw' && bringsEntriesToFollower(failure.event, failure.node, steps)
    ? { step: REPLICATION_STEP, symptom: { kind: 'throws-on-entries', node: failure.node } }
    : undefined;
}

/** The receiver must have adopted the leader's term already, or the message would also make it step down. */
function bringsEntriesToFollower(event: NodeEvent | undefined, receiver: NodeId, steps: readonly Step[]): boolean {
  if (event?.kind !== 'message' || !isWrappedMessage(event.message)) return false;
  const sender = lastStepOf(event.from, steps)?.after.$status;
  const adoption = steps.findLast(
    ({ node, before, after }) => node === receiver && before.$status?.term !== after.$status?.term,
  );
  if (!sender?.isLeader || adoption?.event.kind !== 'message' || adoption.after.$status?.term !== sender.term)
    return false;
  return objectsIn(event.message.$message).some((member) => Array.isArray(member) && objectsIn(member).length > 0);
}

function findSnapshotSymptom(run: CompactedRun, failure: RunFailure): Symptom | undefined {
  const { steps, snapshotFields } = run;
  const last = steps.at(-1) as Step;
  const isSnapshot = (event: NodeEvent | undefined): boolean => bringsSnapshot(event, steps, snapshotFields);
  const hasInstalled = (server: NodeId): boolean =>
    steps.some(
      ({ node, event, changed }) =>
        node === server && snapshotFields.some((field) => changed.includes(field)) && isSnapshot(event),
    );
  switch (failure.kind) {
    case 'throw':
      return symptomAt(isSnapshot(failure.event) && failure.node, 'fails-on-snapshot');
    case 'divergence':
      return symptomAt(differsOnlyIn(snapshotFields, last, failure.repeated) && last.node, 'snapshot-differs');
    case 'stall':
      return findStallSymptom(run, failure.nodes);
    case 'violation':
      return failure.rule === 'SAME-RESULT'
        ? symptomAt(failure.nodes.find(hasInstalled), 'result-after-snapshot')
        : symptomAt(lowersStatus(last) && isSnapshot(last.event) && last.node, 'fails-on-snapshot');
    case 'limit':
      return undefined;
  }
}

function symptomAt(node: NodeId | false | undefined, kind: Symptom['kind']): Symptom | undefined {
  return node ? { kind, node } : undefined;
}

function lowersStatus({ before: { $status: before }, after: { $status: after } }: Step): boolean {
  if (!before || !after) return false;
  return after.term < before.term || after.lastApplied < before.lastApplied;
}

function differsOnlyIn(fields: readonly string[], { node, after }: Step, repeated: TraceEvent | undefined): boolean {
  if (repeated?.kind !== 'step' || repeated.node !== node) return false;
  const differing = Object.keys(after).filter((field) => !isEqual(after[field], repeated.after[field]));
  return differing.length > 0 && differing.every((field) => fields.includes(field));
}

/** Looks at the followers of a stalled leader that are stalled too, or that it still hears from. */
function findStallSymptom(run: CompactedRun, stalled: readonly NodeId[]): Symptom | undefined {
  const { steps, snapshotFields } = run;
  const leader = stalled.map((node) => lastStepOf(node, steps)).find((step) => step?.after.$status?.isLeader);
  if (!leader) return undefined;
  const recent = steps.filter(({ at }) => at > leader.at - RECENT_MS);
  // Repeated elections also keep a follower behind, and any step's bug can cause them.
  if (recent.some(({ node, after }) => node === leader.node && !after.$status?.isLeader)) return undefined;
  const heard = recent.flatMap(({ node, event }) => (node === leader.node && 'from' in event ? event.from : []));
  const followers = [...new Set([...stalled, ...heard])]
    .flatMap((node) => lastStepOf(node, steps) ?? [])
    .filter(({ node, after }) => node !== leader.node && after.$status?.term === leader.after.$status?.term);
  const getsSnapshots = (follower: Step): boolean =>
    recent
      .filter(({ node, event }) => node === follower.node && event.kind === 'message')
      .slice(-LAST_MESSAGES)
      .filter(({ event }) => bringsSnapshot(event, steps, snapshotFields)).length >=
    LAST_MESSAGES / 2;
  return (
    symptomAt(followers.find((one) => needsDiscardedEntry(one, leader, run))?.node, 'needs-discarded-entry') ??
    symptomAt(followers.find(getsSnapshots)?.node, 'repeated-snapshots')
  );
}

/** Whether the leader has applied and discarded an entry that the follower has neither applied nor stored. */
function needsDiscardedEntry(follower: Step, leader: Step, { steps, applies }: CompactedRun): boolean {
  return applies.some(({ index, entry }) => {
    if (index <= lastAppliedAfter(follower) || index > lastAppliedAfter(leader)) return false;
    const content = requestIn(entry) ?? entry;
    const isIn = (value: unknown): boolean => isEqual(value, content) || objectsIn(value).some(isIn);
    if (isIn(leader.after) || isIn(follower.after)) return false;
    // A design may store its entries in another form than it reports.
    return isIn(steps.find((step) => lastAppliedAfter(step) >= index)?.before);
  });
}

function lastAppliedAfter({ after }: Step): number {
  return after.$status?.lastApplied ?? 0;
}

function lastStepOf(server: NodeId, steps: readonly Step[]): Step | undefined {
  return steps.findLast(({ node }) => node === server);
}
