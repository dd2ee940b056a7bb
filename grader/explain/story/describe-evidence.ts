import type { NodeError } from '../../harness/cluster/fleet.ts';
import { isClient } from '../../harness/node/node.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import { copiesOf } from '../../harness/trace/subject.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { withOutputOnOneLine, withoutOutput } from '../transcript/narrate.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { changesOf, describePrints, descriptionOf } from '../transcript/describe-event.ts';
import { condenseTrace, type CondensedEvent } from '../transcript/condense-trace.ts';
import type { StateChange } from '../../harness/protocol/state-change.ts';
import type { StoryEvent } from './evidence.ts';
import type { Timeline } from './timeline.ts';

const PRINTED_LENGTH_MAX = 100;
const MENTIONING_APPLIES_MAX = 2;

/** What a report shows of a step besides its changes: nothing, its effects, or also what it printed. */
export type Detail = 'changes' | 'effects' | 'prints';

/** Describes an event for a short report. `evidence` concerns the event or its effects, which are then not omitted. */
export function describeEvent(
  timeline: Timeline,
  event: TraceEvent,
  evidence: readonly StoryEvent[],
  detail: Detail,
): CondensedEvent | undefined {
  const consequences = detail === 'changes' ? [] : timeline.consequencesOf(event);
  const alone = event.kind === 'step' ? { ...event, effectsAhead: 0 } : event;
  const names = evidence.flatMap((one) => one.names ?? []);
  return condenseTrace(
    [
      beginningBefore(timeline, event),
      detail === 'prints' ? withOutputOnOneLine(alone, PRINTED_LENGTH_MAX) : withoutOutput(alone),
      ...withoutOtherEntries(consequences, evidence),
    ],
    undefined,
    (step) => briefChangesOf(step, names),
  )[1];
}

export function notesIn(evidence: readonly StoryEvent[]): readonly string[] {
  return [...new Set(evidence.flatMap(({ note }) => note ?? []))];
}

/** Describes an effect or a completed write without its step. */
export function describeLoneEffect(event: TraceEvent): CondensedEvent {
  return { at: event.at, nodes: 'node' in event ? [event.node] : [], text: descriptionOf(event).headline, more: [] };
}

/** Returns the step whose handler threw, which is missing from the trace, with its changes up to the throw. */
export function unfinishedStepOf(timeline: Timeline, { node, event, progress }: NodeError): StepEvent | undefined {
  const at = timeline.events.at(-1)?.at ?? 0;
  const state = timeline.dataBefore().get(node)?.memory ?? {};
  return event && { kind: 'step', at, node, event, before: state, after: state, changed: [], output: [], ...progress };
}

export function describeUnfinishedStep(timeline: Timeline, step: StepEvent): CondensedEvent | undefined {
  const begin = beginningBefore(timeline, step);
  if (step.changed.length === 0) return condenseTrace([begin], step)[1];
  return condenseTrace([begin, step], undefined, (one) => briefChangesOf(one, []))[1];
}

/** Returns the first event of a trace that continues with `event`. Only a crash's description needs a state. */
function beginningBefore(timeline: Timeline, event: TraceEvent): TraceEvent {
  const memory = event.kind === 'crash' ? timeline.dataBefore(event).get(event.node)?.memory : undefined;
  const states: Record<string, StateCopy> = event.kind === 'crash' && memory ? { [event.node]: memory } : {};
  return {
    kind: 'begin',
    at: event.at,
    states,
    disks: {},
    after: { events: timeline.countBefore(event), stopped: {} },
  };
}

/**
 * Of a step that applies several entries, keeps only the applies and the replies to clients that are evidence, and the
 * last applies of entries that mention one of the evidence's names.
 */
export function withoutOtherEntries(
  effects: readonly TraceEvent[],
  evidence: readonly StoryEvent[],
): readonly TraceEvent[] {
  const effectOf = (event: TraceEvent): EmittedEffect | undefined =>
    event.kind === 'leave' ? event.departure : undefined;
  const applies = effects.filter((event) => effectOf(event)?.kind === 'apply');
  if (applies.length <= 1) return effects;
  const names = evidence.flatMap((one) => one.names ?? []).map(copiesOf);
  const mentioning = applies.filter((apply) =>
    names.some((name) => name.read({ effect: effectOf(apply) }) !== undefined),
  );
  const kept = [...evidence.map(({ event }) => event), ...mentioning.slice(-MENTIONING_APPLIES_MAX)];
  return effects.filter((event) => {
    const effect = effectOf(event);
    const isPerEntry =
      effect?.kind === 'apply' || effect?.kind === 'answer' || (effect?.kind === 'reply' && isClient(effect.to));
    return !isPerEntry || kept.includes(event);
  });
}

export function briefChangesOf(step: StepEvent, names: readonly string[]): readonly StateChange[] {
  return adapterOf(step.before).briefChanges?.(step, names) ?? changesOf(step);
}

export function printsOf(step: StepEvent): readonly string[] {
  return describePrints(withOutputOnOneLine(step, PRINTED_LENGTH_MAX) as StepEvent);
}
