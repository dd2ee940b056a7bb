import type { NodeId } from '../../../harness/node/node.ts';
import { readAll, TraceReader, type ObservationSite, type TestTrace } from '../../../harness/protocol/observations.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import type { AppendEntriesReply } from '../messages.ts';
import type { Index } from '../state.ts';
import { isAppendEntries } from './logs.ts';

/** Facts about what a cluster kept repeating when its run ended. */
export interface StallObservations {
  /** This follower rejected the same heartbeat again and again, so its leader is not lowering nextIndex. */
  readonly rejectedHeartbeats: readonly ObservationSite[];
}

/** More rejections of one heartbeat than duplicated or overlapping messages usually explain. */
const REJECTIONS_MIN = 10;

class StallObserver extends TraceReader implements StallObservations {
  readonly rejectedHeartbeats: ObservationSite[] = [];
  /** For each follower whose latest reply rejected a heartbeat, its prevLogIndex and the number of rejections in a row. */
  readonly #rejections = new Map<NodeId, { readonly index: Index; readonly count: number }>();

  read(event: TraceEvent): void {
    if (event.kind !== 'step' || event.event.kind !== 'reply') return;
    const { from, request, reply } = event.event;
    if (!isAppendEntries(request)) return;
    const { success, term } = (reply ?? {}) as Partial<AppendEntriesReply>;
    const index = request.prevLogIndex;
    const earlier = this.#rejections.get(from);
    if (success || term !== request.term || request.entries.length > 0) this.#rejections.delete(from);
    else this.#rejections.set(from, { index, count: earlier?.index === index ? earlier.count + 1 : 1 });
  }

  override end(): void {
    for (const [node, { count }] of this.#rejections)
      if (count >= REJECTIONS_MIN) this.rejectedHeartbeats.push(this.at(node));
  }
}

export function observeStalls(endings: readonly TestTrace[]): StallObservations {
  return readAll<StallObservations>(endings, StallObserver);
}
