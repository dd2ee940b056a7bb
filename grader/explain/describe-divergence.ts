import type { Run } from '../harness/cluster/simulation.ts';
import type { HiddenStateEvidence } from '../harness/explore/hidden-state.ts';
import type { Transition } from '../harness/explore/local-state.ts';
import { canonicalText } from '../harness/kernel/plain.ts';
import { contrastValues, type QuotedValue } from '../harness/protocol/value-differences.ts';
import { sortedValueText } from '../harness/protocol/value-text.ts';
import type { DivergenceFacts } from '../harness/suite/failure-facts.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { laterCodeOf } from './describe-run.ts';
import { sentenceOfEvents } from './diagram/excerpt.ts';
import { ValueNames } from './diagram/value-names.ts';
import type { DescribedRun } from './failure.ts';
import { storyOfDivergence, tellEvent } from './story/key-events.ts';
import { withoutOutput, narrate, summarizeRun } from './transcript/narrate.ts';
import { encodeTraceTail } from './transcript/trace-tail.ts';

/** How many lines before the difference are shown in detail. */
const DIFFERENCE_LINES = 12;

type Divergence = DescribedRun & Pick<DivergenceFacts, 'got' | 'expected' | 'formatted'>;

/** Describes where a run and its repetition in separate module instances differ. */
export function describeDivergentRuns(
  { trace: { events: all } }: Run,
  { trace: { events: repeated } }: Run,
): Divergence {
  const at = all.findIndex((event, i) => lineOf(event) !== lineOf(repeated[i]));
  const events = all.slice(0, at + 1);
  const eventLog = summarizeRun(events, DIFFERENCE_LINES);
  return {
    ...(at >= 0 && contrastRuns(all, repeated, at)),
    ...(at > 0 ? storyOfDivergence(events, eventLog) : { eventLog }),
    ...laterCodeOf(events, { kind: 'divergence', repeated: repeated[at] }),
    trace: encodeTraceTail(events),
  };
}

/** Tells the event at which two runs differ. Falls back to the transcript's notation if the sentences are equal. */
function contrastRuns(events: readonly TraceEvent[], repeated: readonly TraceEvent[], at: number): Divergence {
  const [expected, got] = [tellEvent(events, at), tellEvent(repeated, at)];
  return expected !== undefined && got !== undefined && expected !== got
    ? { expected, got }
    : { expected: lineOf(events[at]), got: lineOf(repeated[at]) };
}

function lineOf(event: TraceEvent | undefined): string {
  return event ? `${event.at} ms ${event.kind} ${narrate(withoutOutput(event)).join('; ')}` : 'the run had ended';
}

/** Describes a node's event whose outcome differs from the one that the model checker had seen. */
export function describeDivergentWalk({ node, explored, actual }: HiddenStateEvidence): Divergence {
  const last = explored.at(-1);
  const events = explored.flatMap((transition) => transition.events);
  const initialState = events.find((event) => event.kind === 'step')?.before ?? {};
  return {
    ...contrastOutcomes(outcomeOf(actual), last && outcomeOf(last)),
    eventLog: summarizeRun(events, DIFFERENCE_LINES),
    trace: encodeTraceTail([
      { kind: 'begin', at: 0, states: { [node]: initialState }, disks: { [node]: initialState } },
      ...events,
    ]),
  };
}

/** An event's outcome. It ends with the node's state, unless the node threw. */
type Outcome = QuotedValue | string;

function contrastOutcomes(got: Outcome, expected: Outcome | undefined): Divergence {
  const hasStates = typeof got === 'object' && typeof expected === 'object';
  const textOf = (outcome: Outcome): string => {
    if (typeof outcome === 'string') return outcome;
    return outcome.lead + (hasStates ? canonicalText : sortedValueText)(outcome.value);
  };
  return {
    ...(expected !== undefined && { expected: textOf(expected) }),
    got: textOf(got),
    ...(hasStates && { formatted: contrastValues(got, expected) }),
  };
}

function outcomeOf({ events, fault }: Transition): Outcome {
  const steps = events.filter((event) => event.kind === 'step');
  const nodes = events.flatMap((event) => [
    ...('node' in event ? [event.node] : []),
    ...(event.kind === 'step' && 'from' in event.event ? [event.event.from] : []),
    ...(event.kind === 'leave' && 'to' in event.departure ? [event.departure.to] : []),
  ]);
  const sentence = steps.length > 0 && sentenceOfEvents([...new Set(nodes)], events, new ValueNames([]));
  const lead = sentence ? `${sentence.replace(/\.$/, '')}; ` : '';
  return fault ? lead + fault.summary : { lead: `${lead}then its state is `, value: steps.at(-1)?.after };
}
