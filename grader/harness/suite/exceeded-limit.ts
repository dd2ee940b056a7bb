import type { RunLimitExceeded } from '../cluster/cluster.ts';
import type { ProtocolView } from '../cluster/scenario.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { LimitFacts } from './failure-facts.ts';

/** Explains a run that was stopped at one of its limits. */
export function describeExceededLimit(
  exceeded: RunLimitExceeded,
  events: readonly TraceEvent[],
  { liveness, describeStorm }: ProtocolView,
): Pick<LimitFacts, 'summary' | 'finding' | 'got' | 'expected'> {
  const isStorm = exceeded.kind === 'queue' || exceeded.kind === 'messages';
  const got = (isStorm ? describeStorm?.(events) : undefined) ?? describeMostFrequent(events);
  return {
    summary: `${isStorm ? 'Message storm' : 'Livelock'}: the run was stopped at ${describeLimit(exceeded)}.`,
    finding: isStorm ? 'MESSAGE-STORM' : 'LIVELOCK',
    ...(got !== undefined && { got }),
    expected: `progress (${liveness.source}) with far fewer ${isStorm ? 'messages' : 'events'}`,
  };
}

export function describeLimit({ kind, limit }: RunLimitExceeded): string {
  const units = {
    events: 'events',
    simultaneous: 'events without any time passing',
    messages: 'messages',
    queue: 'messages and timers pending at once',
  };
  return `more than ${limit} ${units[kind]}`;
}

function describeMostFrequent(events: readonly TraceEvent[]): string | undefined {
  const nodesByActivity = new Map<string, string[]>();
  for (const event of events) {
    const activity = activityOf(event);
    if (activity === undefined || !('node' in event)) continue;
    nodesByActivity.getOrInsertComputed(activity, () => []).push(event.node);
  }
  const [top] = [...nodesByActivity].sort(([, a], [, b]) => b.length - a.length);
  if (!top) return undefined;
  const [activity, nodes] = top;
  return `${[...new Set(nodes)].sort().join(', ')} ${activity} ${nodes.length} times in ${events.at(-1)?.at} ms`;
}

function activityOf(event: TraceEvent): string | undefined {
  if (event.kind === 'step' && event.event.kind === 'timer') return `handled the timer “${event.event.name}”`;
  if (event.kind === 'written') return 'wrote to disk';
  return event.kind === 'leave' && event.departure.kind === 'send' ? `sent ${event.departure.message.type}` : undefined;
}
