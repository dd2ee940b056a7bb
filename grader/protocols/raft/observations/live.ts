import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import type { Milliseconds, NodeId } from '../../../harness/node/node.ts';
import { ClusterObserver } from '../../cluster-observer.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import { lastIndexOf, termOf, type RaftStateCopy, type RaftTypes } from '../trace-types.ts';
import type { Command, Index } from '../state.ts';
import { isAppendEntries } from './logs.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../../harness/trace/typed-events.ts';

/** Facts from traces about the timing of replication and commits. Used to diagnose task 6 mistakes. */
export interface ReplicationObservations {
  /**
   * A reply that committed nothing triggered a send to exactly one other follower, which suggests sequential
   * replication.
   */
  readonly relays: readonly Relay[];
  /** Intervals in which a leader sent nothing while one follower had a reply outstanding and another had none. */
  readonly hushes: readonly ObservedInterval[];
  /** Delays between a majority acknowledging an entry of the leader's term and its commit. */
  readonly heldBack: readonly ObservedInterval[];
  /** For each commit by a leader, how many peers had acknowledged the entry. */
  readonly counted: readonly CommitAckCount[];
  /** A non-leader sent AppendEntries in its current term. */
  readonly strays: readonly ObservationSite[];
  /** A server replied ok to a client before committing the entry. */
  readonly earlyOks: readonly ObservationSite[];
  /** For commands not appended on arrival, the delay until the append or the end of the run. */
  readonly lateAppends: readonly ObservedInterval[];
  /** A client's request was added to `state.waiting` in a later step than the one that appended its entry. */
  readonly lateWaits: readonly ObservationSite[];
  /** A client's request was added to `state.waiting` with the index of an entry that was there before it arrived. */
  readonly misplacedWaits: readonly ObservationSite[];
  /** A non-leader advanced commitIndex without receiving a message from the leader. */
  readonly ownCommits: readonly ObservationSite[];
}

export interface Relay extends ObservationSite {
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface ObservedInterval extends ObservationSite {
  readonly ms: Milliseconds;
}

export interface CommitAckCount extends ObservationSite {
  readonly confirmed: number;
  readonly peers: number;
}

/** Silence during a write longer than this is attributed to the disk. */
const SLOW_WRITE_MS = 10;
/** A leader's silence up to this duration is normal. */
const HEARTBEAT_INTERVAL_MS = 50;

/** A leader's activity during one term. */
interface Leadership {
  readonly term: number;
  silentSinceMs: Milliseconds;
  /** Number of unanswered messages per peer. */
  readonly unanswered: Map<NodeId, number>;
  readonly ackedIndexByPeer: Map<NodeId, Index>;
  pendingCommit: { readonly index: Index; readonly sinceMs: Milliseconds } | undefined;
  readonly unappended: { readonly command: Command; readonly sinceMs: Milliseconds }[];
}

/** The sender of the reply being handled, and the peers that the leader has sent to in response. */
interface ReplyInProgress {
  readonly from: NodeId;
  readonly to: Set<NodeId>;
}

export function observeReplication(traces: readonly TestTrace[]): ReplicationObservations {
  return readAll<ReplicationObservations>(traces, ReplicationObserver);
}

class ReplicationObserver extends ClusterObserver<RaftTypes> implements ReplicationObservations {
  readonly relays: Relay[] = [];
  readonly hushes: ObservedInterval[] = [];
  readonly heldBack: ObservedInterval[] = [];
  readonly counted: CommitAckCount[] = [];
  readonly strays: ObservationSite[] = [];
  readonly earlyOks: ObservationSite[] = [];
  readonly lateAppends: ObservedInterval[] = [];
  readonly lateWaits: ObservationSite[] = [];
  readonly misplacedWaits: ObservationSite[] = [];
  readonly ownCommits: ObservationSite[] = [];
  readonly #leaderships = new Map<NodeId, Leadership>();
  readonly #repliesInProgress = new Map<NodeId, ReplyInProgress>();
  /** The start time of each server's pending write, which delays its later effects. */
  readonly #writeStartTimes = new Map<NodeId, Milliseconds>();

  protected override onWritten(node: NodeId): void {
    if (this.nowMs - (this.#writeStartTimes.get(node) ?? this.nowMs) > SLOW_WRITE_MS) this.#restartSilence(node);
    this.#writeStartTimes.delete(node);
  }

  protected override onCrash(node: NodeId): void {
    this.#repliesInProgress.delete(node);
    this.#writeStartTimes.delete(node);
    this.#leaderships.delete(node);
  }

  protected override onPause(node: NodeId, isPaused: boolean): void {
    if (!isPaused) this.#restartSilence(node);
  }

  /** Records the intervals still in progress at the end of the run. */
  override end(): void {
    for (const node of [...this.#repliesInProgress.keys()]) this.#finishReply(node);
    for (const [node, leadership] of this.#leaderships) {
      this.#recordSilence(node, leadership);
      if (leadership.pendingCommit) this.heldBack.push(this.#intervalSince(node, leadership.pendingCommit.sinceMs));
      for (const { sinceMs } of leadership.unappended) this.lateAppends.push(this.#intervalSince(node, sinceMs));
    }
  }

  #intervalSince(node: NodeId, sinceMs: Milliseconds): ObservedInterval {
    return { ...this.at(node), ms: this.nowMs - sinceMs };
  }

  /** Restarts the silence measurement after a slow write or a pause. */
  #restartSilence(node: NodeId): void {
    const leadership = this.#leaderships.get(node);
    if (leadership) leadership.silentSinceMs = this.nowMs;
  }

  protected onStep(event: StepEvent<RaftTypes>): void {
    const { node, before, after } = event;
    this.#finishReply(node);
    if (event.event.kind !== 'client' && isLateWait(before, after)) this.lateWaits.push(this.at(node));
    if (event.event.kind === 'client' && isMisplacedWait(before, after)) this.misplacedWaits.push(this.at(node));
    const isMessage = event.event.kind === 'message';
    if (after.role !== 'leader') {
      this.#leaderships.delete(node);
      if (after.commitIndex > before.commitIndex && !isMessage && before.role !== 'leader')
        this.ownCommits.push(this.at(node));
      return;
    }
    const leadership = this.#leadershipOf(node, after);
    if (event.event.kind === 'reply' && isAppendEntries(event.event.request)) {
      this.#recordReply(leadership, event.event.from, event.event.request, event.event.reply as AppendEntriesReply);
      const hasCommitted = after.commitIndex > before.commitIndex;
      if (!hasCommitted && !this.#writeStartTimes.has(node))
        this.#repliesInProgress.set(node, { from: event.event.from, to: new Set() });
    }
    this.#recordAppends(event, leadership, before, after);
    this.#recordCommit(node, leadership, before, after);
  }

  #leadershipOf(node: NodeId, { currentTerm }: RaftStateCopy): Leadership {
    const known = this.#leaderships.get(node);
    if (known?.term === currentTerm) return known;
    const leadership: Leadership = {
      term: currentTerm,
      silentSinceMs: this.nowMs,
      unanswered: new Map(),
      ackedIndexByPeer: new Map(),
      pendingCommit: undefined,
      unappended: [],
    };
    this.#leaderships.set(node, leadership);
    return leadership;
  }

  #recordReply(leadership: Leadership, from: NodeId, request: AppendEntries, reply: AppendEntriesReply): void {
    leadership.unanswered.set(from, Math.max(0, (leadership.unanswered.get(from) ?? 0) - 1));
    if (!reply.success || request.term !== leadership.term) return;
    leadership.ackedIndexByPeer.set(
      from,
      Math.max(leadership.ackedIndexByPeer.get(from) ?? 0, request.prevLogIndex + request.entries.length),
    );
  }

  #recordAppends(
    { node, event }: StepEvent<RaftTypes>,
    leadership: Leadership,
    before: RaftStateCopy,
    after: RaftStateCopy,
  ): void {
    const isInLog = (command: Command): boolean => after.log.some((entry) => isEqual(entry.command, command));
    for (const [i, { command, sinceMs }] of [...leadership.unappended.entries()].reverse()) {
      if (!isInLog(command)) continue;
      leadership.unappended.splice(i, 1);
      this.lateAppends.push(this.#intervalSince(node, sinceMs));
    }
    const command = event.kind === 'client' ? (event.message as { command?: Command }).command : undefined;
    if (command && before.role === 'leader' && !isInLog(command))
      leadership.unappended.push({ command, sinceMs: this.nowMs });
  }

  #recordCommit(node: NodeId, leadership: Leadership, before: RaftStateCopy, after: RaftStateCopy): void {
    const peers = this.states.size - 1;
    if (after.commitIndex > before.commitIndex) {
      const confirmed = [...leadership.ackedIndexByPeer.values()].filter((index) => index >= after.commitIndex).length;
      this.counted.push({ ...this.at(node), confirmed, peers });
    }
    if (leadership.pendingCommit && after.commitIndex >= leadership.pendingCommit.index) {
      this.heldBack.push(this.#intervalSince(node, leadership.pendingCommit.sinceMs));
      leadership.pendingCommit = undefined;
    }
    const index = this.#majorityIndex(node, leadership, after);
    if (!leadership.pendingCommit && index > after.commitIndex)
      leadership.pendingCommit = { index, sinceMs: this.nowMs };
  }

  /** Returns the highest index acknowledged by a majority if that entry is of the leader's term; otherwise 0. */
  #majorityIndex(node: NodeId, { term, ackedIndexByPeer }: Leadership, state: RaftStateCopy): Index {
    const disk = this.disks.get(node);
    const ownDurableIndex = disk ? Math.min(lastIndexOf(disk), lastIndexOf(state)) : 0;
    const matchIndices = [ownDurableIndex, ...ackedIndexByPeer.values()].sort((a, b) => b - a);
    const index = matchIndices[Math.floor(this.states.size / 2)] ?? 0;
    return termOf(state, index) === term ? index : 0;
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<RaftTypes>>): void {
    if (effect.kind === 'persist') this.#writeStartTimes.set(node, this.nowMs);
    if (effect.kind === 'answer') return this.#readClientReply(node, effect.request, effect.reply);
    if (effect.kind !== 'send' || !isAppendEntries(effect.message)) return;
    const state = this.states.get(node);
    if (state && state.role !== 'leader' && effect.message.term === state.currentTerm) this.strays.push(this.at(node));
    const leadership = this.#leaderships.get(node);
    if (!leadership) return;
    this.#recordSilence(node, leadership);
    leadership.silentSinceMs = this.nowMs;
    leadership.unanswered.set(effect.to, (leadership.unanswered.get(effect.to) ?? 0) + 1);
    this.#repliesInProgress.get(node)?.to.add(effect.to);
  }

  #recordSilence(node: NodeId, { silentSinceMs, unanswered }: Leadership): void {
    const counts = [...unanswered.values()];
    if (this.nowMs - silentSinceMs > HEARTBEAT_INTERVAL_MS && counts.includes(0) && counts.some((count) => count > 0))
      this.hushes.push(this.#intervalSince(node, silentSinceMs));
  }

  #readClientReply(node: NodeId, request: unknown, reply: unknown): void {
    const { command } = request as { command?: Command };
    const state = this.states.get(node);
    if (!state || !command || (reply as { ok?: unknown } | null)?.ok !== true) return;
    const committed = state.log.slice(0, Math.max(0, state.commitIndex - state.lastDiscardedIndex));
    if (state.lastDiscardedIndex === 0 && !committed.some((entry) => isEqual(entry.command, command)))
      this.earlyOks.push(this.at(node));
  }

  /** Ends the handling of a reply. Records a relay if it triggered a send to exactly one other peer. */
  #finishReply(node: NodeId): void {
    const current = this.#repliesInProgress.get(node);
    this.#repliesInProgress.delete(node);
    const [to, ...others] = current?.to ?? [];
    if (current && to !== undefined && others.length === 0 && to !== current.from)
      this.relays.push({ ...this.at(node), from: current.from, to });
  }
}

/** Whether `waiting` grew in a step that appended nothing. Submitted code may have replaced it with a non-array. */
function isLateWait(before: RaftStateCopy, after: RaftStateCopy): boolean {
  if (!Array.isArray(before.waiting) || !Array.isArray(after.waiting)) return false;
  return after.waiting.length > before.waiting.length && lastIndexOf(after) <= lastIndexOf(before);
}

function isMisplacedWait(before: RaftStateCopy, after: RaftStateCopy): boolean {
  if (!Array.isArray(before.waiting) || !Array.isArray(after.waiting)) return false;
  const added: unknown = after.waiting[before.waiting.length];
  const index = isRecord(added) ? added['index'] : undefined;
  return typeof index === 'number' && index <= lastIndexOf(before) && lastIndexOf(after) > lastIndexOf(before);
}
