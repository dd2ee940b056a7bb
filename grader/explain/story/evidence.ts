import { isEqual } from '../../harness/kernel/plain.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { presentationOfTrace, adapterOf } from '../../harness/protocol/registry.ts';
import { isNumberedEvent, type StateCopy, type TraceEvent } from '../../harness/trace/events.ts';
import type { Subject } from '../../harness/trace/subject.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { changesOf } from '../transcript/describe-event.ts';
import type { Timeline } from './timeline.ts';
import { readSubject, type ValueChange } from './value-history.ts';

/** An event that helps to explain a failure. An effect or a completed write is shown with its step. */
export interface StoryEvent {
  readonly event: TraceEvent;
  /** A fact about the failure's subject at this event. */
  readonly note?: string;
  /** The fields and keys whose changes matter. */
  readonly names?: readonly string[];
  /** Set if the event loses or misrepresents the subject, so that it is the most likely to be wrong. */
  readonly isSuspect?: true;
  /** Set if the run stops at this message, so that its other receivers are unknown. */
  readonly isCutOff?: true;
  /** Set if only the step's changes matter. */
  readonly omitsEffects?: true;
  /** Set if the step's message is shown in full, as the marked step's is. */
  readonly showsMessage?: true;
  /** Set if the event takes the place of the step that sent the marked step's message. */
  readonly replacesSender?: true;
}

/** The events that a failure's explanation needs, and those that are shown if there is room. The most telling come first. */
export interface Explanation {
  readonly essential: readonly StoryEvent[];
  readonly background: readonly StoryEvent[];
}

/** Describing a step is slow, so only so many of a node's last steps are searched for changes. */
const SEARCHED_STEPS_MAX = 400;

export function evidenceOf(events: readonly (TraceEvent | undefined)[]): readonly StoryEvent[] {
  return events.flatMap((event) => (event ? [{ event }] : []));
}

export function evidenceOfChange({ subject, event, node, isLoss }: ValueChange): StoryEvent {
  const { name, key } = subject;
  const names = key === undefined && event.kind === 'step' ? fieldsAffecting(subject, event) : [key ?? []].flat();
  // The entry that a step applies explains why a key changed.
  if (!isLoss && key === undefined) return { event, names, omitsEffects: true };
  return {
    event,
    names,
    ...(isLoss && name !== undefined && { note: `${node} no longer has ${name}`, isSuspect: true }),
  };
}

function fieldsAffecting(subject: Subject, { before, after, changed }: StepEvent): readonly string[] {
  const old = readSubject(subject, before);
  return changed.filter((field) => !isEqual(readSubject(subject, { ...before, [field]: after[field] }), old));
}

/** Says which servers have a named subject just after an event, and which of them have it only in memory. */
export function describeCopies(timeline: Timeline, subject: Subject, event: TraceEvent): string | undefined {
  const data = [...timeline.dataBefore(event)].filter(([node]) => !isClient(node));
  const step = timeline.ownerOf(event);
  const has = (state: StateCopy | undefined): boolean => readSubject(subject, state) !== undefined;
  const onDisk = data.filter(([, { disk }]) => has(disk)).map(([node]) => node);
  const inMemory = data
    .filter(([node, { memory }]) => has(memory) || (step.kind === 'step' && step.node === node && has(step.after)))
    .map(([node]) => node)
    .filter((node) => !onDisk.includes(node));
  if (subject.name === undefined || onDisk.length + inMemory.length === 0) return undefined;
  const noDisk = presentationOfTrace(timeline.events).adapter.isDiskless ? '' : ', and on no disk';
  if (onDisk.length === 0) return `${subject.name} is in the memory of ${inMemory.join(', ')}${noDisk}`;
  const unwritten = inMemory.length > 0 ? `, and only in memory at ${inMemory.join(', ')}` : '';
  return `${subject.name} is on ${onDisk.length} of ${data.length} disks: ${onDisk.join(', ')}${unwritten}`;
}

/**
 * Returns, latest first, the last step that changed each field of a node's state since its last crash. A step that only repeats what later
 * ones did is left out, so an old change is not hidden by a loop.
 */
export function lastChangesOf(timeline: Timeline, node: NodeId): readonly StepEvent[] {
  const covered = new Set<string>();
  const found: StepEvent[] = [];
  let searchedCount = 0;
  for (const step of stepsSinceCrash(timeline, node).toReversed()) {
    if (step.changed.every((field) => covered.has(field))) continue;
    if (++searchedCount > SEARCHED_STEPS_MAX) break;
    if (changesOf(step).length === 0) continue;
    for (const field of [...step.changed, ...(adapterOf(step.before).hiddenFields ?? [])]) covered.add(field);
    found.push(step);
  }
  return found;
}

/** Returns the last event of each kind that a node has handled since its last crash, latest first. */
export function lastOfEachKind(timeline: Timeline, node: NodeId): readonly StepEvent[] {
  const steps = stepsSinceCrash(timeline, node).filter(isNumberedEvent);
  const byKind = new Map(steps.map((step) => [kindOf(step), step]));
  return steps.filter((step) => byKind.get(kindOf(step)) === step).reverse();
}

function stepsSinceCrash(timeline: Timeline, node: NodeId): readonly StepEvent[] {
  const crash = lastCrashOf(timeline, [node]);
  const crashedAt = crash ? timeline.positionOf(crash) : -1;
  return timeline.steps.filter((step) => step.node === node && timeline.positionOf(step) > crashedAt);
}

/** Names a step's event without its sender and its contents. */
export function kindOf({ event }: StepEvent): string {
  if (event.kind === 'message') return isClient(event.from) ? 'client' : `message ${event.message.type}`;
  if (event.kind === 'reply') return `reply ${event.request.type}`;
  return event.kind === 'timer' ? `timer ${event.name.replace(/ \d+$/, '')}` : event.kind;
}

/** Returns the last crash of one of the nodes. */
export function lastCrashOf({ events }: Timeline, nodes: readonly NodeId[]): TraceEvent | undefined {
  return events.findLast((event) => event.kind === 'crash' && nodes.includes(event.node));
}

/** Returns the last crash in which one of the nodes lost a change of a persistent field. */
export function lastCrashWithUnwrittenChange(timeline: Timeline, nodes: readonly NodeId[]): TraceEvent | undefined {
  return timeline.events.findLast((event) => {
    if (event.kind !== 'crash' || !nodes.includes(event.node)) return false;
    const { memory = {} } = timeline.dataBefore(event).get(event.node) ?? {};
    return Object.entries(event.disk).some(([field, value]) => !isEqual(memory[field], value));
  });
}

/** Returns the change of links that is in effect at the end, if it cuts off one of the nodes. */
export function partitionOf({ events }: Timeline, nodes: readonly NodeId[]): TraceEvent | undefined {
  const last = events.findLast((event) => event.kind === 'links');
  return last?.cut.some((link) => link.some((node) => nodes.includes(node))) ? last : undefined;
}

export function isInvocation(event: TraceEvent): boolean {
  return event.kind === 'step' && isClient(event.node) && event.event.kind === 'client';
}
