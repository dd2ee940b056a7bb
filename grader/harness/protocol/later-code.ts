import type { NodeEvent, NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';

/** How a run failed. */
export type RunFailure =
  | { readonly kind: 'violation' | 'stall'; readonly rule: string; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'throw'; readonly node: NodeId; readonly event: NodeEvent | undefined }
  /** `repeated` took the place of the run's last event in a repetition. */
  | { readonly kind: 'divergence'; readonly repeated: TraceEvent | undefined }
  | { readonly kind: 'limit' };

/** A whole node runs all of its code in every test, so a run may use code that a later lesson step adds. */
export interface LaterCode {
  /** The latest step whose code evidently ran. */
  readonly step: number;
  /** Set if the failure itself is in what that step adds. Otherwise the bug may belong to any step. */
  readonly symptom?: Symptom;
}

export interface Symptom {
  readonly kind:
    | 'throws-on-entries'
    | 'fails-on-snapshot'
    | 'snapshot-differs'
    | 'result-after-snapshot'
    | 'repeated-snapshots'
    | 'needs-discarded-entry';
  readonly node: NodeId;
}
