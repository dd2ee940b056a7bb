import { defined } from '../../kernel/invariant.ts';
import { isClient, type NodeId } from '../../node/node.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { SearchTarget } from './search-target.ts';
import { isRecord } from '../../kernel/plain.ts';

/** Something that a node has just reported or done, in any design. */
export interface Milestone {
  /** `commit` is the first application of an entry anywhere, and `catch-up` a later one. `answer` is a client's result. */
  readonly kind: 'step' | 'term' | 'leader' | 'write' | 'commit' | 'catch-up' | 'answer';
  readonly node: NodeId;
}

/** Reads the milestones of a growing trace. */
export class MilestoneReader {
  readonly #events: readonly TraceEvent[];
  readonly #reportOf: SearchTarget['reportOf'];
  #position = 0;
  #highestApplied = 0;

  constructor(events: readonly TraceEvent[], reportOf: SearchTarget['reportOf']) {
    this.#events = events;
    this.#reportOf = reportOf;
  }

  /** Returns the milestones since the last call. */
  take(): readonly Milestone[] {
    const milestones: Milestone[] = [];
    while (this.#position < this.#events.length) {
      const event = defined(this.#events[this.#position++], 'an unread event');
      if ('node' in event) for (const kind of this.#kindsOf(event)) milestones.push({ kind, node: event.node });
    }
    return milestones;
  }

  #kindsOf(event: Extract<TraceEvent, { node: NodeId }>): readonly Milestone['kind'][] {
    if (isClient(event.node)) return isSuccessfulAnswer(event) ? ['answer'] : [];
    if (event.kind === 'written') return ['write'];
    if (event.kind === 'leave' && event.departure.kind === 'apply' && event.departure.index > this.#highestApplied) {
      this.#highestApplied = event.departure.index;
      return ['commit'];
    }
    if (event.kind !== 'step' || event.event.kind === 'start') return [];
    const [before, after] = [this.#reportOf(event.before, event.node), this.#reportOf(event.after, event.node)];
    const kinds: Milestone['kind'][] = ['step'];
    if (after.term > before.term) kinds.push('term');
    if (after.isLeader && !before.isLeader) kinds.push('leader');
    if (after.lastApplied > before.lastApplied && !after.isLeader) kinds.push('catch-up');
    return kinds;
  }
}

function isSuccessfulAnswer(event: TraceEvent): boolean {
  if (event.kind !== 'leave' || event.departure.kind !== 'answer') return false;
  const { reply } = event.departure;
  return isRecord(reply) && reply['type'] === 'ok';
}
