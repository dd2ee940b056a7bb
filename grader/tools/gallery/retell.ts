import { Judge } from '../../harness/cluster/judge.ts';
import type { Run } from '../../harness/cluster/simulation.ts';
import { decode, encode, type Json } from '../../harness/kernel/json.ts';
import { storyOf } from '../../explain/story/key-events.ts';
import { explainStall } from '../../explain/explain-stall.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
import { withExplanation, type Failure } from '../../explain/failure.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import '../../protocols/index.ts';

/** What is needed, beside its failure, to tell a run again. */
export interface StoredRun {
  /** The names of the checkers that watched it. */
  readonly checkers?: readonly string[];
  readonly events: readonly Json[];
}

/** The fields of a failure that `retell` writes, besides the story in its `eventLog`. */
export const TOLD_FIELDS = ['hasStory', 'decidingEvent', 'premises', 'picture', 'valueNames', 'stalledState'] as const;

/** Selects and words a failure's events as a grading does, but from the stored run. */
export function retell(failure: Failure, stored: StoredRun): Failure {
  const run = restoreRun(failure, stored);
  const stall = explainStall(run);
  const faultyEvents = [failure.faultyEvent ?? failure.place?.number ?? []].flat();
  return withExplanation(failure, {
    ...storyOf(run, failure.eventLog, faultyEvents),
    ...(stall && { stalledState: stall.lines }),
  });
}

function restoreRun({ kind, rule, violation = '', nodes = [] }: Failure, { checkers = [], events }: StoredRun): Run {
  const isStall = kind !== 'violation';
  const judge = new Judge(isStall ? [] : checkersNamed(checkers));
  for (const event of decodeEvents(events)) judge.onEvent(event);
  if (isStall && rule) judge.miss(rule, { summary: violation, nodes });
  const { trace, broken } = judge;
  // A story doesn't depend on the other fields.
  return { trace, ...(broken && { broken }), seed: 0, handled: 0, servers: [], schedule: [] };
}

/** The narrator recognizes an unchanged log entry by its identity, which JSON loses. So equal values are shared. */
function decodeEvents(events: readonly Json[]): readonly TraceEvent[] {
  const known = new Map<string, unknown>();
  const share = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const key = JSON.stringify(encode(value));
    if (!known.has(key)) known.set(key, withSharedFields(value));
    return known.get(key);
  };
  const withSharedFields = <Whole extends object>(whole: Whole): Whole =>
    Object.assign(whole, Object.fromEntries(Object.entries(whole).map(([name, value]) => [name, share(value)])));
  return (decode([...events]) as readonly TraceEvent[]).map(withSharedFields);
}
