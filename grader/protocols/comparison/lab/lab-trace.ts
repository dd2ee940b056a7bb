import { isSleep } from '../../../harness/cluster/hosted-node.ts';
import { canonicalText, frozenCopy } from '../../../harness/kernel/plain.ts';
import type { LabEvent, RunSpec, RunTrace } from '../lab.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { emissionOf, type Emission } from '../../../harness/trace/typed-events.ts';
import type { EntryTracker } from './entry-tracker.ts';
import { isLeader, isOkReply } from './stacks.ts';

/** Converts a simulator trace to the simplified trace that task 15's solution measures, which omits node states. */
export function toLabTrace(
  spec: RunSpec,
  servers: readonly NodeId[],
  events: readonly TraceEvent[],
  entries: EntryTracker,
): RunTrace {
  const [begin] = events;
  const disks = begin?.kind === 'begin' ? Object.values(begin.disks) : [];
  return frozenCopy({
    spec,
    servers,
    roundTripMs: 2 * spec.tuning.delayMs,
    durableFields: Object.keys(disks[0] ?? {}),
    events: events.flatMap((event) => toLabEvents(event, spec, entries)),
  });
}

function toLabEvents(event: TraceEvent, spec: RunSpec, entries: EntryTracker): LabEvent[] {
  const emission = emissionOf(event);
  if (emission) return effectEvents(emission, entries);
  switch (event.kind) {
    case 'step':
      return stepEvents(event, spec, entries);
    case 'links': {
      // A run cuts only the links to the leader, which can then send but not receive. The task calls that `deafened`.
      const [, leader] = event.cut[0] ?? [];
      return leader === undefined ? [] : [{ kind: 'deafened', at: event.at, node: leader }];
    }
    case 'crash':
      return [{ kind: 'crashed', at: event.at, node: event.node }];
    default:
      return [];
  }
}

function stepEvents(
  { at, node, event, before, after }: Extract<TraceEvent, { kind: 'step' }>,
  { tuning }: RunSpec,
  entries: EntryTracker,
): LabEvent[] {
  const events: LabEvent[] = [];
  if (event.kind === 'client')
    events.push({ kind: 'asked', at, node, entry: entries.numberOf(event.message) ?? 0, commands: tuning.batch });
  if (event.kind === 'message') events.push({ kind: 'handled', at, node, what: 'message', name: event.message.type });
  if (event.kind === 'reply') events.push({ kind: 'handled', at, node, what: 'reply', name: event.request.type });
  // Sleeps and RPC timeouts are harness timers, so they don't count as handlers.
  if (event.kind === 'timer' && !isSleep(event.name) && event.name !== 'rpc timeout')
    events.push({ kind: 'handled', at, node, what: 'timer', name: event.name });
  if (isLeader(after) && !isLeader(before)) events.push({ kind: 'elected', at, node });
  return events;
}

function effectEvents({ at, node, effect }: Emission, entries: EntryTracker): LabEvent[] {
  switch (effect.kind) {
    case 'send':
      return [
        {
          kind: 'sent',
          at,
          from: node,
          to: effect.to,
          message: effect.message,
          bytes: bytesOf(effect.message),
        },
      ];
    case 'reply':
      return [
        {
          kind: 'sent',
          at,
          from: node,
          to: effect.to,
          message: effect.reply,
          request: effect.request,
          bytes: bytesOf(effect.reply),
        },
      ];
    case 'answer': {
      const entry = entries.numberOf(effect.request);
      return entry === undefined ? [] : [{ kind: 'answered', at, node, entry, ok: isOkReply(effect.reply) }];
    }
    default:
      return [];
  }
}

const utf8 = new TextEncoder();

function bytesOf(message: unknown): number {
  return utf8.encode(canonicalText(message)).length;
}
