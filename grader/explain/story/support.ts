/** Finds the messages that led to a node's action, such as the votes that made it the leader. */
import { isClient } from '../../harness/node/node.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import type { Subject } from '../../harness/trace/subject.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { kindOf, type StoryEvent } from './evidence.ts';
import type { Timeline } from './timeline.ts';
import { readSubject } from './value-history.ts';

/** The deliveries that a step counts are searched for among this many changes of its node. */
const SEARCHED_CHANGES_MAX = 6;

/** Returns a delivery and, latest first, those of the same kind that changed its node shortly before. */
export function deliveriesBehind(timeline: Timeline, step: TraceEvent): readonly StepEvent[] {
  if (step.kind !== 'step' || !('from' in step.event)) return [];
  const changes = timeline.stepsBefore(step).filter(({ node, changed }) => node === step.node && changed.length > 0);
  return [
    step,
    ...changes
      .slice(-SEARCHED_CHANGES_MAX)
      .filter((other) => kindOf(other) === kindOf(step))
      .reverse(),
  ];
}

/** Returns the steps in which other nodes sent those deliveries, each node's latest one only. */
export function supportFor(timeline: Timeline, step: TraceEvent): readonly StepEvent[] {
  const origins = deliveriesBehind(timeline, step).flatMap((delivery) => timeline.originOf(delivery) ?? []);
  return origins.filter(({ node }, i) => origins.findIndex((other) => other.node === node) === i);
}

/** Whether a step is a turning point other than normal progress, as an election is. */
export function isTakeover(step: StepEvent): boolean {
  const adapter = adapterOf(step.before);
  return adapter.isTurningPoint(step) && !adapter.isProgress?.(step);
}

/** If a node takes over without the subject, returns the support that it got from a node that has it. */
export function supportDespiteSubject(timeline: Timeline, step: TraceEvent, subject: Subject): StoryEvent | undefined {
  const has = (state: StateCopy): boolean =>
    readSubject(subject, state) !== undefined || subject.mayDiscard?.(state) === true;
  if (step.kind !== 'step' || !isTakeover(step) || has(step.before) || has(step.after)) return undefined;
  const origin = supportFor(timeline, step).find(({ after }) => has(after));
  if (!origin) return undefined;
  const place = readSubject(subject, origin.after) === undefined ? ' in its snapshot' : '';
  return {
    event: origin,
    note: `${origin.node} has ${subject.name}${place}, and ${step.node} doesn't`,
    isSuspect: true,
  };
}

/** If a step that relies on the subject handles a message from a node without it, returns the step that sent that. */
export function supportWithoutSubject(timeline: Timeline, step: TraceEvent, subject: Subject): readonly StoryEvent[] {
  const origin = timeline.originOf(step);
  if (!origin || isClient(origin.node) || (step.kind === 'step' && isTakeover(step))) return [];
  if (readSubject(subject, origin.after) !== undefined || subject.mayDiscard?.(origin.after)) return [];
  return [{ event: origin, note: `${origin.node} doesn't have ${subject.name}`, isSuspect: true }];
}

/** If one node supported both of two contradictory steps, as in a double vote, returns its two steps. */
export function supportForBoth(
  timeline: Timeline,
  first: TraceEvent | undefined,
  second: TraceEvent,
): readonly StepEvent[] {
  if (first?.kind !== 'step' || second.kind !== 'step' || kindOf(first) !== kindOf(second)) return [];
  const [earlier, later] = [supportFor(timeline, first), supportFor(timeline, second)];
  const pairs = earlier.flatMap((a) => later.filter((b) => a !== b && a.node === b.node).map((b) => [a, b]));
  return pairs[0] ?? [];
}

/** Returns the last event between two steps of a node that may have erased the first: a crash, or a change of what the second sets. */
export function erasureBetween(timeline: Timeline, [first, second]: readonly StepEvent[]): TraceEvent | undefined {
  if (!first || !second) return undefined;
  const [start = 0, end = 0] = [first, second].map((step) => timeline.positionOf(step)).sort((a, b) => a - b);
  const { node, changed } = timeline.events[end] as StepEvent;
  const between = timeline.events.slice(start + 1, end).filter((event) => 'node' in event && event.node === node);
  // Deadlines and counters change in almost every step.
  const isSetAgain = (step: StepEvent): boolean =>
    changed.some((field) => step.changed.includes(field) && typeof step.after[field] !== 'number');
  return (
    between.findLast(({ kind }) => kind === 'crash') ??
    between.findLast((event) => event.kind === 'step' && isSetAgain(event))
  );
}
