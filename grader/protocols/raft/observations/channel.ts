import { isEqual } from '../../../harness/kernel/plain.ts';
import type { Message, Milliseconds, NodeId } from '../../../harness/node/node.ts';
import { ClusterObserver } from '../../cluster-observer.ts';
import type { Index } from '../state.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../../harness/trace/typed-events.ts';
import type { RaftTypes } from '../trace-types.ts';

/**
 * Facts from traces about how servers applied entries and whether that delayed replication. Used to diagnose task 7
 * mistakes.
 */
export interface ApplyChannelObservations {
  /**
   * The time from each AppendEntries to its reply, or to the end of the run. Timing restarts after a slow write or a
   * pause.
   */
  readonly lateReplies: readonly Delay[];
  /** The intervals in which a leader sent no AppendEntries. Timing restarts after a slow write or a pause. */
  readonly silences: readonly Delay[];
  /** A server that had applied entries made a write that left its disk unchanged. */
  readonly idleWrites: readonly ObservationSite[];
}

export interface Delay extends ObservationSite {
  readonly ms: Milliseconds;
}

/** Writes up to this duration are too short to explain a delay. */
const QUICK_WRITE_MS = 5;

/** A server's activity since its last restart. */
interface Incarnation {
  /** The index of the last applied entry. */
  applied: Index;
  isLeader: boolean;
  /** The time of its latest AppendEntries, election win, or end of a slow write or pause. */
  silentSinceMs: Milliseconds;
  isWriting: boolean;
  writingSinceMs: Milliseconds;
  isPaused: boolean;
  /** AppendEntries received and not yet answered. */
  readonly unanswered: { readonly request: Message; sinceMs: Milliseconds }[];
}

const newIncarnation = (applied: Index, at: Milliseconds): Incarnation => ({
  applied,
  isLeader: false,
  silentSinceMs: at,
  isWriting: false,
  writingSinceMs: at,
  isPaused: false,
  unanswered: [],
});

export function observeApplyChannel(traces: readonly TestTrace[]): ApplyChannelObservations {
  return readAll<ApplyChannelObservations>(traces, ApplyChannelObserver);
}

class ApplyChannelObserver extends ClusterObserver<RaftTypes> implements ApplyChannelObservations {
  readonly lateReplies: Delay[] = [];
  readonly silences: Delay[] = [];
  readonly idleWrites: ObservationSite[] = [];
  readonly #incarnations = new Map<NodeId, Incarnation>();

  protected override onBegin(): void {
    for (const [node, state] of this.states) this.onRestart(node, state);
  }

  protected override onRestart(node: NodeId, { lastApplied }: RaftTypes['state']): void {
    this.#incarnations.set(node, newIncarnation(lastApplied, this.nowMs));
  }

  protected override onCrash(node: NodeId): void {
    this.#incarnations.delete(node);
  }

  /** Records the delays still in progress at the end of the run. */
  override end(): void {
    for (const [node, incarnation] of this.#incarnations) {
      if (incarnation.isWriting || incarnation.isPaused) continue;
      for (const { sinceMs } of incarnation.unanswered) this.lateReplies.push(this.#delay(node, sinceMs));
      if (incarnation.isLeader) this.silences.push(this.#delay(node, incarnation.silentSinceMs));
    }
  }

  #delay(node: NodeId, sinceMs: Milliseconds): Delay {
    return { ...this.at(node), ms: this.nowMs - sinceMs };
  }

  /** Restarts all measurements, because the delay so far was caused by the disk or a pause. */
  #restartTiming(incarnation: Incarnation): void {
    incarnation.silentSinceMs = this.nowMs;
    for (const pending of incarnation.unanswered) pending.sinceMs = this.nowMs;
  }

  protected override onPause(node: NodeId, isPaused: boolean): void {
    const incarnation = this.#incarnations.get(node);
    if (!incarnation) return;
    incarnation.isPaused = isPaused;
    this.#restartTiming(incarnation);
  }

  protected override onWritten(node: NodeId, diskBefore: unknown): void {
    const incarnation = this.#incarnations.get(node);
    if (!incarnation) return;
    incarnation.isWriting = false;
    if (this.nowMs - incarnation.writingSinceMs > QUICK_WRITE_MS) this.#restartTiming(incarnation);
    if (incarnation.applied > 0 && isEqual(diskBefore, this.disks.get(node))) this.idleWrites.push(this.at(node));
  }

  protected onStep({ node, event, after }: StepEvent<RaftTypes>): void {
    const incarnation = this.#incarnations.get(node);
    if (!incarnation) return;
    if (event.kind === 'message' && event.message.type === 'AppendEntries')
      incarnation.unanswered.push({ request: event.message, sinceMs: this.nowMs });
    const isLeader = after.role === 'leader';
    if (isLeader === incarnation.isLeader) return;
    if (incarnation.isLeader && !incarnation.isWriting)
      this.silences.push(this.#delay(node, incarnation.silentSinceMs));
    incarnation.isLeader = isLeader;
    incarnation.silentSinceMs = this.nowMs;
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<RaftTypes>>): void {
    const incarnation = this.#incarnations.get(node);
    if (!incarnation) return;
    if (effect.kind === 'persist') {
      incarnation.isWriting = true;
      incarnation.writingSinceMs = this.nowMs;
    }
    if (effect.kind === 'apply') incarnation.applied = effect.index;
    if (effect.kind === 'send' && effect.message.type === 'AppendEntries') {
      if (incarnation.isLeader && !incarnation.isWriting)
        this.silences.push(this.#delay(node, incarnation.silentSinceMs));
      incarnation.silentSinceMs = this.nowMs;
    }
    if (effect.kind !== 'reply') return;
    const at = incarnation.unanswered.findIndex(({ request }) => isEqual(request, effect.request));
    const [answered] = at < 0 ? [] : incarnation.unanswered.splice(at, 1);
    if (answered) this.lateReplies.push(this.#delay(node, answered.sinceMs));
  }
}
