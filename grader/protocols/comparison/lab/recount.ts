import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { EventRange } from '../helpers/locate-phases.ts';
import { sumBy } from '../helpers/counting.ts';
import { metricIn } from '../helpers/benchmark.ts';
import type { Measures, MetricName } from '../report.ts';
import { meanOf } from './numbers.ts';
import type { ParsedMessage, ParsedTrace } from './parse-trace.ts';

const cache = new WeakMap<ParsedTrace, Measures>();

/**
 * Computes every metric of a run, for the steady phase and for the leader change. The submission's numbers are checked
 * against these.
 */
export function recount(parsed: ParsedTrace): Measures {
  return cache.getOrInsertComputed(parsed, () => computeMetrics(parsed));
}

export function metricOf(parsed: ParsedTrace, name: MetricName): number {
  return metricIn(recount(parsed), name);
}

function computeMetrics(parsed: ParsedTrace): Measures {
  const { steady, change, trace } = parsed;
  const inSteady = messagesWithin(parsed.messages, steady);
  const replication = inSteady.filter(({ kind }) => kind === 'replication');
  const commands = countCommands(parsed);
  const changeMessages = messagesWithin(parsed.messages, change).filter(({ kind }) => kind !== 'heartbeat');
  return {
    steady: {
      messagesPerCommand: replication.length / commands,
      bytesPerCommand: sumBy(replication, ({ sent }) => sent.bytes) / commands,
      heartbeatsPerCommand: inSteady.filter(({ kind }) => kind === 'heartbeat').length / commands,
      roundTripsToCommit: meanOf(latencies(parsed)) / trace.roundTripMs,
    },
    change: {
      uncommitted: countUncommitted(parsed, change.from),
      messages: changeMessages.length,
      entriesCarried: sumBy(changeMessages, ({ carried }) => carried.length),
      entriesInElections: sumBy(changeMessages, ({ kind, carried }) => (kind === 'election' ? carried.length : 0)),
      entriesRestamped: countRestamped(parsed, change),
      electionsTried: new Set(
        changeMessages.flatMap(({ sent, attempt }) =>
          attempt === undefined ? [] : [`${sent.from} ${canonicalText(attempt)}`],
        ),
      ).size,
      msToNewCommit: (trace.events[change.to - 1]?.at ?? 0) - parsed.crashedAt,
    },
  };
}

export function messagesWithin(messages: readonly ParsedMessage[], { from, to }: EventRange): readonly ParsedMessage[] {
  return messages.filter(({ index: eventIndex }) => eventIndex >= from && eventIndex < to);
}

/** Counts the commands acknowledged as committed during the steady phase. */
export function countCommands({ trace: { events }, steady }: ParsedTrace): number {
  const commands = new Map<number, number>();
  let sum = 0;
  for (const event of events.slice(0, steady.to)) {
    if (event.kind === 'asked') commands.set(event.entry, event.commands);
    if (event.kind === 'answered' && event.ok) sum += commands.get(event.entry) ?? 0;
  }
  return sum;
}

/** Returns the latency in milliseconds of each entry committed during the steady phase. */
function latencies({ trace: { events }, steady }: ParsedTrace): readonly number[] {
  const askedAt = new Map<number, number>();
  return events.slice(0, steady.to).flatMap((event): number[] => {
    if (event.kind === 'asked') askedAt.set(event.entry, event.at);
    return event.kind === 'answered' && event.ok ? [event.at - (askedAt.get(event.entry) ?? event.at)] : [];
  });
}

/** Counts the entries submitted but not acknowledged as committed before the given event index. */
function countUncommitted({ trace: { events } }: ParsedTrace, eventIndex: number): number {
  const uncommitted = new Set<number>();
  for (const event of events.slice(0, eventIndex)) {
    if (event.kind === 'asked') uncommitted.add(event.entry);
    if (event.kind === 'answered' && event.ok) uncommitted.delete(event.entry);
  }
  return uncommitted.size;
}

/**
 * Counts the log positions whose command was sent before `range` and is resent within it under a new term or ballot
 * (its `stamp`).
 */
function countRestamped({ messages }: ParsedTrace, range: EventRange): number {
  const before = new Map<string, Set<string>>();
  const keyOf = ({ at, command }: ParsedMessage['carried'][number]): string => `${at} ${canonicalText(command)}`;
  for (const { index: eventIndex, carried } of messages) {
    if (eventIndex >= range.from) break;
    for (const entry of carried)
      if (entry.stamp !== null)
        before.set(keyOf(entry), (before.get(keyOf(entry)) ?? new Set()).add(canonicalText(entry.stamp)));
  }
  const restamped = messagesWithin(messages, range).flatMap(({ carried }) =>
    carried.filter(
      (entry) => entry.stamp !== null && before.get(keyOf(entry))?.has(canonicalText(entry.stamp)) === false,
    ),
  );
  return new Set(restamped.map(({ at }) => at)).size;
}
