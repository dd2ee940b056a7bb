import { adapterOf, collectFromPresentations, findInPresentations } from '../protocol/registry.ts';
import type { EmittedEffect, TraceEvent } from '../trace/events.ts';
import type { Reach } from './outcome.ts';

/**
 * Counts the notable situations that a run reached, such as crashes and partitions. These coverage counters reveal test
 * suites that never trigger the behaviour that they are meant to test.
 */
export function reachOf(events: readonly TraceEvent[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const event of events) {
    for (const name of countersFor(event)) counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

function countersFor(event: TraceEvent): string[] {
  switch (event.kind) {
    case 'begin':
      return Object.values(event.adversaries ?? {}).map((behaviour) => `faulty: ${behaviour.do}`);
    case 'step':
      return adapterOf(event.before).reached(event);
    case 'crash':
      return event.unsent > 0 ? ['crashes', 'crashes between effects'] : ['crashes'];
    case 'restart':
      return ['restarts'];
    case 'pause':
      return ['pauses'];
    case 'links':
      return event.cut.length > 0 ? ['partitions'] : [];
    case 'leave':
      // A node emitted an effect.
      return countersForEffect(event.departure);
    case 'network':
      return event.what === 'lost' ? ['messages lost'] : event.what === 'doubled' ? ['messages doubled'] : [];
    default:
      return [];
  }
}

/** Counter names for the outcomes of client nodes' operations. */
const outcomeCounters = { ok: 'operations ok', fail: 'operations failed', info: 'operations indefinite' } as const;

function countersForEffect(effect: EmittedEffect): string[] {
  if (effect.kind === 'send')
    return collectFromPresentations(({ adapter }) => adapter.sent?.(effect.message), effect.message);
  if (effect.kind === 'apply') return ['entries applied'];
  if (effect.kind === 'decide') return ['values learned'];
  if (effect.kind !== 'answer') return [];
  const { ok, type } = (effect.reply ?? {}) as { readonly ok?: unknown; readonly type?: unknown };
  if (typeof type === 'string' && type in outcomeCounters)
    return [outcomeCounters[type as keyof typeof outcomeCounters]];
  const isOutcome = (): boolean => findInPresentations(({ adapter }) => adapter.outcome?.(effect.reply)) !== undefined;
  return [ok === true || isOutcome() ? 'requests carried out' : 'requests refused'];
}

/** What one scenario did with the `countsHits` option. A hit is a run that fails. */
export interface HitCount {
  readonly runs: number;
  readonly hits: number;
  /** The events of the runs that passed. */
  readonly events: number;
}

/** Further failures of a scenario would cost much, and say little. */
export const HITS_MAX = 3;

/** Returns the counts as coverage counters, which a test's result carries. */
export function toReach(source: string, count: HitCount): Reach {
  return Object.fromEntries(Object.entries(count).map(([field, value]) => [JSON.stringify([source, field]), value]));
}

/** Returns the counts in a test's coverage counters, by scenario. */
export function hitCountsIn(reach: Reach): ReadonlyMap<string, HitCount> {
  const counts = new Map<string, HitCount>();
  for (const [key, value] of Object.entries(reach)) {
    if (!key.startsWith('[')) continue;
    const [source, field] = JSON.parse(key) as [string, keyof HitCount];
    counts.set(source, { runs: 0, hits: 0, events: 0, ...counts.get(source), [field]: value });
  }
  return counts;
}
