import type { NodeId } from '../../../harness/node/node.ts';
import { snapshotIndexOf, type RaftCopy, type RaftDisk } from '../accessors.ts';
import type { Index } from '../state.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../../harness/trace/events.ts';

/** A step event with its states typed as Raft states. */
export interface RaftStep {
  readonly node: NodeId;
  readonly before: RaftCopy;
  readonly after: RaftCopy;
  readonly changed: readonly string[];
}

/** Casts a step event to a Raft step. Returns undefined for other events and for Multi-Paxos steps. */
export function asRaftStep(event: TraceEvent): RaftStep | undefined {
  return event.kind === 'step' && !isMultiPaxosState(event.after) ? (event as unknown as RaftStep) : undefined;
}

/** Multi-Paxos shares some checkers with Raft, but has no commitIndex, because its chosen slots may have gaps. */
function isMultiPaxosState(state: StateCopy): boolean {
  return 'accepted' in state;
}

/** The state fields that track applied commands, in Raft or Multi-Paxos. */
export type ApplyState = Pick<RaftCopy, 'lastApplied' | 'sessions'> &
  Partial<Pick<RaftCopy, 'commitIndex' | 'snapshot'>>;

export interface AppliedStep {
  readonly node: NodeId;
  readonly before: ApplyState;
  readonly after: ApplyState;
  readonly changed: readonly string[];
  readonly digest?: string;
}

/** Casts a step event of either protocol to an `AppliedStep`. Returns undefined for other events. */
export function asAppliedStep(event: TraceEvent): AppliedStep | undefined {
  return event.kind === 'step' ? (event as unknown as AppliedStep) : undefined;
}

/** Returns the last index covered by the snapshot, or 0 if there is none. */
export function snapshotThrough({ snapshot = null }: ApplyState): Index {
  return snapshotIndexOf({ snapshot });
}

/** Returns the disks that an event initializes or writes, as [server, contents] pairs. */
export function diskChanges(event: TraceEvent): readonly (readonly [NodeId, RaftDisk])[] {
  if (event.kind === 'begin') return Object.entries(event.disks) as unknown as [NodeId, RaftDisk][];
  if (event.kind === 'written') return [[event.node, event.disk as unknown as RaftDisk]];
  return [];
}

/**
 * A trace event in which a node emits an effect of the given kind. Traces call such an event `leave`, and the effect
 * its `departure`.
 */
type EffectEventOf<Kind extends EmittedEffect['kind']> = Extract<TraceEvent, { kind: 'leave' }> & {
  readonly departure: Extract<EmittedEffect, { kind: Kind }>;
};

export function isEffectEvent<Kind extends EmittedEffect['kind']>(
  event: TraceEvent,
  kind: Kind,
): event is EffectEventOf<Kind> {
  return event.kind === 'leave' && event.departure.kind === kind;
}
