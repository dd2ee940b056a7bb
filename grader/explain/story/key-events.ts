import type { Run } from '../../harness/cluster/simulation.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isNumberedEvent, type TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { attempt } from '../attempt.ts';
import { explainStall } from '../explain-stall.ts';
import type { Story } from '../findings.ts';
import { changesOf } from '../transcript/describe-event.ts';
import { keyEventsIn, type EventLog } from '../transcript/event-log.ts';
import { describeLoneEffect, unfinishedStepOf, describeUnfinishedStep } from './describe-evidence.ts';
import { evidenceOf, lastChangesOf, lastCrashOf, lastOfEachKind, isInvocation, type StoryEvent } from './evidence.ts';
import { forgeryIn, storedNaN } from './invalid-values.ts';
import { tellStory } from './narrator.ts';
import { Selection } from './selection.ts';
import { stallEvidence } from './stall-evidence.ts';
import { Timeline } from './timeline.ts';
import { violationEvidence } from './violation-evidence.ts';

/*
 * Events are chosen by the history of the wrong value. The checker is rerun on ever fewer events, which leaves the
 * witnesses that the last event contradicts. A violation's subjects, such as an entry or a key, are read from each
 * recorded state, which shows the steps that stored and lost them. For a stall, `explain/explain-stall.ts` and
 * the protocol's `explainStall` choose the node that must act next, and the report shows the last change of each of its
 * fields. Only the selected events are described.
 */

/** Enough for two votes, two wins and a crash, or for a value's storing, use, loss and replacement. */
const KEY_EVENTS_MAX = 6;
/** With less evidence than this, the latest changes at the nodes involved are added. */
const KEY_EVENTS_MIN = 4;
/** Background events are added while the text is shorter than this, which is about ten lines of a report. */
const BACKGROUND_LENGTH_MAX = 620;
/** A run that exceeds a limit repeats itself, so only its end is read. */
const STORM_EVENTS_MAX = 600;

/**
 * Selects the few events that explain a failing run, and tells them in its `log`.
 * They include the `faultyEvents`, by number, of which the first is marked.
 */
export function storyOf(run: Run, log: EventLog = [], faultyEvents: readonly number[] = []): Story {
  return attempt(() => selectStory(run, log, faultyEvents)) ?? {};
}

function selectStory(run: Run, log: EventLog, faultyEvents: readonly number[]): Story {
  const { trace, broken, error, exceeded } = run;
  const events = trace.events.slice(0, broken?.step);
  const timeline = new Timeline(events, exceeded ? STORM_EVENTS_MAX : Infinity);
  const stall = explainStall(run);
  // The last event of a stalled run is arbitrary, and that of a throw is not in the trace.
  const last = broken?.isInvariant === false || error?.event ? undefined : timeline.events.at(-1);
  const required = [
    ...(last ? [endingOf(last)] : []),
    ...evidenceOf(faultyEvents.map((number) => timeline.numbered(number))),
  ];
  const { essential = [], background = [] } =
    (broken?.isInvariant ? violationEvidence(timeline, broken) : stall && stallEvidence(timeline, stall)) ?? {};
  const involved = stall
    ? []
    : [error?.node ?? [], ...required.map(({ event }) => nodeOf(event) ?? []), broken?.violation.nodes ?? []].flat();

  const selection = new Selection(timeline, required);
  for (const evidence of essential) selection.add(evidence, selection.size < KEY_EVENTS_MAX);
  const unfinished = error && unfinishedStepOf(timeline, error);
  const steps = selection.inOrder().filter((event) => event.kind === 'step');
  const suspects = steps.filter((event) => essential.some((one) => one.isSuspect && one.event === event));
  const suspect = suspects.find((event) => event === timeline.numbered(stall?.unanswered ?? 0)) ?? suspects[0];
  const faulty = timeline.numbered(faultyEvents[0] ?? 0);
  const write = stall && suspects.find((step) => isWriteCountedAs(timeline, step, faulty));
  const marked = write ?? faulty ?? unfinished ?? suspect ?? (last && timeline.ownerOf(last));
  const sender = error?.event && 'from' in error.event ? [error.event.from] : [];
  for (const evidence of storedNaN(timeline, stall ? [stall.node] : [...involved, ...sender]))
    selection.add(evidence, true);
  const needsSender = !essential.some(({ replacesSender }) => replacesSender);
  for (const evidence of marked ? sendingStepOf(timeline, marked) : []) selection.add(evidence, needsSender);
  // Prints must not affect the selection.
  const hasRoom = (): boolean =>
    selection.size + missingTransitions(timeline, selection.inOrder()).length < KEY_EVENTS_MAX &&
    selection.lengthWithoutPrints < BACKGROUND_LENGTH_MAX;
  for (const evidence of background) selection.add(evidence, hasRoom());
  for (const evidence of contextOf(timeline, involved, selection))
    selection.add(evidence, selection.size < KEY_EVENTS_MIN && hasRoom());
  if (selection.size === 0)
    for (const evidence of evidenceOf([timeline.events.findLast(isNumberedEvent)])) selection.add(evidence, true);

  const told = [...selection.inOrder(), ...(unfinished ? [unfinished] : [])];
  for (const event of missingTransitions(timeline, told)) selection.add({ event }, true);
  for (const evidence of selection.inOrder().flatMap(forgeryIn)) selection.add(evidence, false);
  // A delayed effect that ends the run is repeated if other events are listed after its step.
  const ending = unfinished ?? (last && selection.latest !== timeline.ownerOf(last) ? last : undefined);
  const condensed = unfinished ? describeUnfinishedStep(timeline, unfinished) : ending && describeLoneEffect(ending);
  const endings = ending && condensed ? [{ event: ending, evidence: [], isRequired: true, condensed }] : [];
  const lastChange = steps.findLast(({ node, changed }) => node === stall?.node && changed.length > 0);
  const selected = [...selection.describe(), ...endings];
  const decidingEvent = selected.find(({ event }) => event === marked)?.condensed.number;
  return {
    ...tellStory(timeline, log, selected, marked ?? lastChange),
    ...(decidingEvent !== undefined && { decidingEvent }),
  };
}

/** A completed write has no number, so a fault in it is reported as its node's preceding event. */
function isWriteCountedAs(timeline: Timeline, step: StepEvent, numbered: TraceEvent | undefined): boolean {
  if (step.event.kind !== 'durable' || !numbered) return false;
  return numbered === timeline.stepsBefore(step).findLast((one) => one.node === step.node && isNumberedEvent(one));
}

/** Returns the step that sent an event's message. A client that only passes its request on adds nothing. */
function sendingStepOf(timeline: Timeline, event: TraceEvent): readonly StoryEvent[] {
  const origin = timeline.originOf(event);
  return origin && !isInvocation(origin) ? [{ event: origin }] : [];
}

/** Returns the nodes' last crash and last changes, or else the last events that they handled. */
function contextOf(timeline: Timeline, nodes: readonly NodeId[], selection: Selection): readonly StoryEvent[] {
  const changesByNode = [...new Set(nodes)].map((node) => lastChangesOf(timeline, node));
  const unselected = changesByNode.map((changes) => changes.filter((step) => !selection.has(step)));
  const steps = [
    ...unselected.flatMap((changes) => changes.slice(0, 1)),
    ...unselected.flatMap((changes) => changes.slice(1)),
  ];
  const hasChanges = changesByNode.some((changes) => changes.length > 0);
  return [
    ...evidenceOf([lastCrashOf(timeline, nodes)]),
    ...steps.map((event): StoryEvent => ({ event, omitsEffects: true })),
    ...evidenceOf(hasChanges ? [] : nodes.flatMap((node) => lastOfEachKind(timeline, node))),
  ];
}

/** A run stops at a violating message, so the step's further messages are missing. */
function endingOf(event: TraceEvent): StoryEvent {
  const isSend = event.kind === 'leave' && event.departure.kind === 'send';
  return isSend ? { event, isCutOff: true } : { event };
}

function nodeOf(event: TraceEvent): NodeId | undefined {
  return 'node' in event ? event.node : undefined;
}

/** Tells exactly these events, and marks none. */
export function storyOfEvidence(timeline: Timeline, log: EventLog, evidence: readonly StoryEvent[]): Story {
  const selection = new Selection(timeline, []);
  for (const one of evidence) selection.add(one, true);
  return tellStory(timeline, log, selection.describe(), undefined);
}

/** Tells how a node reached the last event, at which two runs of the same code differ. */
export function storyOfDivergence(events: readonly TraceEvent[], log: EventLog): Story {
  const timeline = new Timeline(events);
  const last = timeline.ownerOf(events.at(-1) as TraceEvent);
  const selection = new Selection(timeline, [{ event: last, note: 'the two runs differ here' }]);
  for (const evidence of contextOf(timeline, [nodeOf(last) ?? ''], selection))
    selection.add(evidence, selection.size < KEY_EVENTS_MIN);
  for (const event of missingTransitions(timeline, selection.inOrder())) selection.add({ event }, true);
  return tellStory(timeline, log, selection.describe(), last);
}

/** Tells the event at this position in one line, with the fields that it changed. */
export function tellEvent(events: readonly TraceEvent[], position: number): string | undefined {
  if (position === 0 || position >= events.length) return undefined;
  const timeline = new Timeline(events.slice(0, position + 1));
  const last = events[position] as TraceEvent;
  const event = timeline.ownerOf(last);
  const selection = new Selection(timeline, [
    { event, names: event.kind === 'step' ? event.changed : [] },
    { event: last },
  ]);
  const { sentence, details = [] } =
    keyEventsIn(tellStory(timeline, [], selection.describe(), undefined).eventLog)[0] ?? {};
  return sentence && `${event.at} ms: ${sentence}${details.length > 0 ? ` (${details.join('; ')})` : ''}`;
}

const COUNTERPARTS = { crash: 'restart', pause: 'resume', restart: 'crash', resume: 'pause' } as const;

/**
 * Returns the events without which the `told` ones would be impossible: the restart after a crash, the
 * crash before a restart, and likewise for pauses. A restart comes with what the node's code did in it.
 */
function missingTransitions(timeline: Timeline, told: readonly TraceEvent[]): readonly TraceEvent[] {
  const events = new Set(told);
  // The loop also visits the events that it adds.
  for (const event of events) {
    if (!('node' in event)) continue;
    const at = timeline.positionOf(event);
    const isOwn =
      (kind: TraceEvent['kind']) =>
      (other: TraceEvent): boolean =>
        other.kind === kind && 'node' in other && other.node === event.node;
    const previous = (kind: TraceEvent['kind']): TraceEvent | undefined =>
      timeline.events.slice(0, at).findLast(isOwn(kind));
    const next = (kind: TraceEvent['kind']): TraceEvent | undefined => timeline.events.slice(at).find(isOwn(kind));
    const needed = [
      (event.kind === 'crash' || event.kind === 'pause') && next(COUNTERPARTS[event.kind]),
      (event.kind === 'restart' || event.kind === 'resume') && previous(COUNTERPARTS[event.kind]),
      event.kind === 'restart' && ifEventfulStart(next('step')),
      isStart(event) && previous('restart'),
    ];
    for (const other of needed) if (other) events.add(other);
  }
  return [...events].filter((event) => !told.includes(event));
}

function isStart(event: TraceEvent): boolean {
  return event.kind === 'step' && event.event.kind === 'start';
}

function ifEventfulStart(event: TraceEvent | undefined): TraceEvent | undefined {
  return event?.kind === 'step' && isStart(event) && changesOf(event).length > 0 ? event : undefined;
}
