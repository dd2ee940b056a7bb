import type { Message, NodeEvent, NodeId } from '../../harness/node/node.ts';
import {
  isNumberedEvent,
  isNumberedNodeEvent,
  eventKeyOf,
  type EmittedEffect,
  type StateCopy,
  type TraceEvent,
} from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { formatChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { describeDisk } from './describe.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { describeAdversaries, describeEffect, descriptionOf, formatTrigger } from './describe-event.ts';
import { narrate } from './narrate.ts';
import type { TranscriptEntry } from './transcript.ts';
import { EffectOwners } from '../../harness/trace/effect-owners.ts';

/** One entry of a condensed transcript: an event with its state changes and effects. */
export interface CondensedEvent extends TranscriptEntry {
  /** The node that handled the event, then the sender, if any. */
  readonly nodes: readonly NodeId[];
  /** For a step: its key from `eventKeyOf`, and the state fields that it changed. */
  readonly eventKey?: string;
  readonly changed?: readonly string[];
  /** The event changed nothing that the protocol's adapter reports. */
  readonly isQuiet?: true;
}

/** An event whose handler failed, and which is therefore missing from the trace. */
export interface UnfinishedEvent {
  readonly node: NodeId;
  readonly event?: NodeEvent | undefined;
}

type ChangesDescriber = (step: StepEvent) => readonly StateChange[];

/** Groups each event with the effects that it caused, even if they waited for a write. */
export function condenseTrace(
  events: readonly TraceEvent[],
  failed?: UnfinishedEvent,
  describeChanges?: ChangesDescriber,
): readonly CondensedEvent[] {
  const builder = new TraceCondenser(describeChanges);
  for (const event of events) builder.add(event);
  return builder.finish(events.at(-1), failed);
}

/** A `CondensedEvent` under construction. */
interface Draft extends Pick<CondensedEvent, 'number' | 'at' | 'nodes' | 'text' | 'eventKey' | 'changed'> {
  readonly changes: readonly string[];
  readonly request?: Message;
  readonly effects: EmittedEffect[];
  readonly effectsMax?: number | undefined;
  /** A node's start is omitted unless it has changes or effects. */
  readonly isStart?: true;
}

class TraceCondenser {
  readonly #drafts: Draft[] = [];
  readonly #owners = new EffectOwners<Draft>();
  /** The draft to which the latest effect or completed write belongs. */
  #lastOwner: Draft | undefined;
  readonly #states = new Map<NodeId, StateCopy>();
  /** Each node's latest write. `#written` holds the writes that completed. */
  readonly #writing = new Map<NodeId, EmittedEffect>();
  readonly #written = new Set<EmittedEffect | undefined>();
  readonly #describeChanges: ChangesDescriber | undefined;
  #number = 0;

  constructor(describeChanges: ChangesDescriber | undefined) {
    this.#describeChanges = describeChanges;
  }

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'begin':
        this.#number = event.after?.events ?? 0;
        for (const [node, state] of Object.entries(event.states)) this.#states.set(node, state);
        return this.#addDraft(event, {
          nodes: [],
          text: textOf(event),
          changes: [...describeDisks(event.disks), ...describeAdversaries(event)],
        });
      case 'step':
        return this.#step(event);
      case 'leave':
        this.#lastOwner = this.#owners.take(event);
        this.#lastOwner?.effects.push(event.departure);
        if (event.departure.kind === 'persist') this.#writing.set(event.node, event.departure);
        return;
      case 'written':
        this.#lastOwner = this.#owners.writerOf(event.node);
        this.#written.add(this.#writing.get(event.node));
        return;
      case 'crash':
        return this.#addDraft(event, {
          nodes: [event.node],
          text: textOf(event),
          changes: describeLostState(this.#states.get(event.node), event.disk),
        });
      default: {
        const [text] = narrate(event);
        if (text !== undefined)
          this.#addDraft(event, { nodes: 'node' in event ? [event.node] : [], text, changes: [] });
      }
    }
  }

  finish(last: TraceEvent | undefined, failed: UnfinishedEvent | undefined): readonly CondensedEvent[] {
    // A final delayed effect or write is listed separately if other events came in between.
    const isLate =
      last && (last.kind === 'leave' || last.kind === 'written') && this.#lastOwner !== this.#drafts.at(-1);
    if (isLate) this.#addDraft(last, { nodes: [last.node], text: textOf(last), changes: [] });
    if (failed?.event) {
      const number = isNumberedNodeEvent(failed.event) ? { number: this.#number + 1 } : {};
      this.#drafts.push({
        at: last?.at ?? 0,
        effects: [],
        nodes: [failed.node],
        text: formatTrigger(failed.node, failed.event),
        eventKey: eventKeyOf(failed.event),
        changes: [],
        ...number,
      });
    }
    return this.#drafts
      .filter(({ isStart, changes, effects }) => !isStart || changes.length + effects.length > 0)
      .map((draft) => finishDraft(draft, this.#written));
  }

  #step(event: StepEvent): void {
    const { node, event: cause, after } = event;
    const { headline, changes: allChanges = [], prints = [] } = descriptionOf(event);
    const changes = [...joinChanges(node, this.#describeChanges?.(event) ?? allChanges), ...prints];
    this.#states.set(node, after);
    // A completed write that changes no state is merged into the event that started it.
    const writer = cause.kind === 'durable' && changes.length === 0 ? this.#owners.writerOf(node) : undefined;
    if (writer) return this.#owners.addStep(event, writer);
    const nodes = 'from' in cause ? [node, cause.from] : [node];
    const request = cause.kind === 'message' ? { request: cause.message } : {};
    this.#addDraft(event, {
      nodes,
      text: headline,
      eventKey: eventKeyOf(cause),
      changed: event.changed,
      changes,
      effectsMax: adapterOf(after).effectsMax,
      ...request,
      ...(cause.kind === 'start' && { isStart: true }),
    });
  }

  #addDraft(event: TraceEvent, content: Omit<Draft, 'number' | 'at' | 'effects'>): void {
    const number = isNumberedEvent(event) ? { number: ++this.#number } : {};
    const draft: Draft = { ...content, ...number, at: event.at, effects: [] };
    this.#drafts.push(draft);
    if (event.kind === 'step') this.#owners.addStep(event, draft);
  }
}

function textOf(event: TraceEvent): string {
  return descriptionOf(event).headline;
}

function finishDraft(
  { number, at, nodes, text, changes, effects, effectsMax = Infinity, request, eventKey, changed }: Draft,
  written: ReadonlySet<EmittedEffect | undefined>,
): CondensedEvent {
  const [node = ''] = nodes;
  const effectsText = describeEffects(effects, effectsMax, (effect) => {
    if (effect.kind === 'persist') return `${written.has(effect) ? 'writes' : 'begins to write'} to disk`;
    return effect.kind === 'send'
      ? `sends ${effect.message.type} to ${effect.to}`
      : describeEffect(node, effect, request);
  });
  const isQuiet =
    number !== undefined &&
    changes.length === 0 &&
    effects.every(({ kind }) => kind === 'send' || kind === 'reply' || kind === 'persist');
  return {
    ...(number !== undefined && { number }),
    at,
    nodes,
    text,
    ...(eventKey !== undefined && { eventKey }),
    ...(changed && { changed }),
    more: [...changes, ...(effectsText === '' ? [] : [`${node} ${effectsText}`])],
    ...(isQuiet && { isQuiet }),
  };
}

/** Describes effects in order. ", then" marks those that waited for a write. */
function describeEffects(
  effects: readonly EmittedEffect[],
  countMax: number,
  describe: (effect: EmittedEffect) => string,
): string {
  const phrases: string[] = [];
  // Merge consecutive writes.
  const shown = effects.filter(({ kind }, i) => kind !== 'persist' || effects[i + 1]?.kind !== 'persist');
  for (const [i, effect] of shown.entries()) {
    const before = shown[i - 1];
    // Merge sends of the same type. Their contents are shown on arrival.
    if (effect.kind === 'send' && before?.kind === 'send' && before.message.type === effect.message.type)
      phrases.push(`${phrases.pop() ?? ''}, ${effect.to}`);
    else phrases.push(`${i === 0 ? '' : before?.kind === 'persist' ? ', then ' : '; '}${describe(effect)}`);
  }
  if (phrases.length <= countMax) return phrases.join('');
  const kept = countMax >> 1;
  return [...phrases.slice(0, kept), `; … ${phrases.length - kept - 1} more effects`, ...phrases.slice(-1)].join('');
}

function joinChanges(node: NodeId, changes: readonly StateChange[]): readonly string[] {
  if (changes.length === 0) return [];
  return [changes.map((change, i) => (i === 0 ? formatChange(node, change) : change.text)).join(' · ')];
}

/** Describes the initial disks, grouping equal ones and omitting empty ones. */
function describeDisks(disks: Readonly<Record<NodeId, StateCopy>>): readonly string[] {
  const nodesByText = new Map<string, NodeId[]>();
  for (const [node, disk] of Object.entries(disks)) {
    if (Object.keys(disk).length === 0) continue;
    const text = describeDisk(disk);
    nodesByText.set(text, [...(nodesByText.get(text) ?? []), node]);
  }
  return [...nodesByText].map(([text, nodes]) => `${nodes.join(', ')}: ${text}`);
}

/** Contrasts memory and disk at a crash, if they differ. Returns no lines if the state is malformed. */
function describeLostState(state: StateCopy | undefined, disk: StateCopy): readonly string[] {
  if (!state || Object.keys(disk).length === 0) return [];
  try {
    const unwritten = adapterOf(state).unwritten?.(state, disk);
    if (unwritten) return unwritten.length === 0 ? [] : [`not on its disk: ${unwritten.join(' · ')}`];
    const [inMemory, onDisk] = [describeDisk(state), describeDisk(disk)];
    return inMemory === onDisk ? [] : [`in memory: ${inMemory}`, `on disk: ${onDisk}`];
  } catch {
    return [];
  }
}
