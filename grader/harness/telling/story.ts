import { isRecord } from '../kernel/plain.ts';
import { short } from '../kernel/short.ts';
import type { Message, Milliseconds, NodeEvent, NodeId } from '../node/node.ts';
import type { Departure, StateCopy, TraceEvent } from '../trace/events.ts';
import { describeDisk, describeMessage } from './describe.ts';
import { narrate, narrateChanges } from './narrate.ts';
import { isCounted, isCountedAt, tellCause, tellDeparture, tellEvent } from './transcript.ts';
import { eventKeyOf } from '../trace/event-key.ts';

/** Something that happened in a run, with all that came of it. */
export interface Scene {
  /** Its number, where reports count it. */
  readonly number?: number;
  readonly at: Milliseconds;
  /** At whom it happened, and who has sent it. */
  readonly nodes: readonly NodeId[];
  readonly text: string;
  /** For a step: its key from `eventKeyOf`, and the state fields that it changed. */
  readonly eventKey?: string;
  readonly changed?: readonly string[];
  /** What it changed, and what the node did then. */
  readonly more: readonly string[];
  /** It changed nothing that a protocol has words for. */
  readonly isQuiet?: true;
}

/** The event that code could not finish: it is in no trace. */
export interface Unfinished {
  readonly node: NodeId;
  readonly event?: NodeEvent | undefined;
}

/** A run to be read: what a node does stands with the event that made it do so, also where it had to wait for the disk. */
export function storyOf(events: readonly TraceEvent[], failed?: Unfinished): readonly Scene[] {
  const story = new Story();
  for (const event of events) story.add(event);
  return story.finish(events.at(-1), failed);
}

interface Draft extends Pick<Scene, 'number' | 'at' | 'nodes' | 'text' | 'eventKey' | 'changed'> {
  readonly changes: readonly string[];
  readonly request?: Message;
  readonly departures: Departure[];
  /** Nothing to tell unless something comes of it. */
  readonly isStart?: true;
}

class Story {
  readonly #scenes: Draft[] = [];
  /** What each node is at. */
  readonly #latest = new Map<NodeId, Draft>();
  readonly #states = new Map<NodeId, StateCopy>();
  /** The write that each node has begun last, and those that reached the disk. */
  readonly #writing = new Map<NodeId, Departure>();
  readonly #written = new Set<Departure | undefined>();
  #number = 0;

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'begin':
        this.#number = event.after?.events ?? 0;
        for (const [node, state] of Object.entries(event.states)) this.#states.set(node, state);
        return this.#open({
          ...of(event),
          nodes: [],
          text: 'The run begins',
          changes: [...tellDisks(event.disks), ...narrate(event)],
        });
      case 'step':
        return this.#step(event);
      case 'leave':
        this.#latest.get(event.node)?.departures.push(event.departure);
        if (event.departure.kind === 'persist') this.#writing.set(event.node, event.departure);
        return;
      case 'written':
        this.#written.add(this.#writing.get(event.node));
        return;
      case 'crash':
        return this.#open(
          {
            ...of(event),
            nodes: [event.node],
            text: textOf(event),
            changes: lostIn(this.#states.get(event.node), event.disk),
          },
          event,
        );
      default: {
        const [text] = narrate(event);
        if (text !== undefined)
          this.#open({ ...of(event), nodes: 'node' in event ? [event.node] : [], text, changes: [] }, event);
      }
    }
  }

  finish(last: TraceEvent | undefined, failed: Unfinished | undefined): readonly Scene[] {
    // Where the run ends with what had to wait, others have had their turn since.
    const isLate =
      last && (last.kind === 'leave' || last.kind === 'written') && this.#latest.get(last.node) !== this.#scenes.at(-1);
    if (isLate) this.#scenes.push({ ...of(last), nodes: [last.node], text: textOf(last), changes: [] });
    if (failed?.event) {
      const number = isCountedAt(failed.event) ? { number: this.#number + 1 } : {};
      this.#scenes.push({
        at: last?.at ?? 0,
        departures: [],
        nodes: [failed.node],
        text: tellCause(failed.node, failed.event),
        eventKey: eventKeyOf(failed.event),
        changes: [],
        ...number,
      });
    }
    return this.#scenes
      .filter(({ isStart, changes, departures }) => !isStart || changes.length + departures.length > 0)
      .map((draft) => sceneOf(draft, this.#written));
  }

  #step(event: Extract<TraceEvent, { kind: 'step' }>): void {
    const { node, event: cause, after } = event;
    const changes = [
      ...inOneLine(node, narrateChanges(event)),
      ...event.output.map((line) => `${node} prints: ${line}`),
    ];
    this.#states.set(node, after);
    // Code that goes on after a write is still at what made it write.
    if (cause.kind === 'durable' && changes.length === 0 && this.#latest.has(node)) return;
    const nodes = 'from' in cause ? [node, cause.from] : [node];
    const request = cause.kind === 'message' ? { request: cause.message } : {};
    this.#open(
      {
        ...of(event),
        nodes,
        text: tellCause(node, cause),
        eventKey: eventKeyOf(cause),
        changed: event.changed,
        changes,
        ...request,
        ...(cause.kind === 'start' && { isStart: true }),
      },
      event,
    );
  }

  #open(draft: Draft, event?: TraceEvent): void {
    const scene = event && isCounted(event) ? { ...draft, number: ++this.#number } : draft;
    this.#scenes.push(scene);
    if (event && 'node' in event) this.#latest.set(event.node, scene);
  }
}

function of({ at }: TraceEvent): Pick<Draft, 'at' | 'departures'> {
  return { at, departures: [] };
}

function textOf(event: TraceEvent): string {
  return tellEvent(event)[0] ?? '';
}

function sceneOf(
  { number, at, nodes, text, changes, departures, request, eventKey, changed }: Draft,
  written: ReadonlySet<Departure | undefined>,
): Scene {
  const [node = ''] = nodes;
  const does = doingsOf(departures, (departure) =>
    departure.kind === 'persist'
      ? `${written.has(departure) ? 'writes' : 'begins to write'} to disk`
      : doingOf(node, departure, request),
  );
  const isQuiet =
    number !== undefined &&
    changes.length === 0 &&
    departures.every(({ kind }) => kind === 'send' || kind === 'reply' || kind === 'persist');
  return {
    ...(number !== undefined && { number }),
    at,
    nodes,
    text,
    ...(eventKey !== undefined && { eventKey }),
    ...(changed && { changed }),
    more: [...changes, ...(does === '' ? [] : [`${node} ${does}`])],
    ...(isQuiet && { isQuiet }),
  };
}

/** What left a node, in order: whatever comes behind a write has waited for it. */
function doingsOf(departures: readonly Departure[], tell: (departure: Departure) => string): string {
  let text = '';
  // Who writes twice has written.
  const told = departures.filter(({ kind }, i) => kind !== 'persist' || departures[i + 1]?.kind !== 'persist');
  for (const [i, departure] of told.entries()) {
    const before = told[i - 1];
    // A message is told in full where it arrives.
    if (departure.kind === 'send' && before?.kind === 'send' && before.message.type === departure.message.type)
      text += `, ${departure.to}`;
    else text += `${i === 0 ? '' : before?.kind === 'persist' ? ', then ' : '; '}${tell(departure)}`;
  }
  return text;
}

function doingOf(node: NodeId, departure: Departure, request: Message | undefined): string {
  if (departure.kind === 'send') return `sends ${departure.message.type} to ${departure.to}`;
  if (departure.kind === 'decide' && isRecord(departure.value) && 'value' in departure.value)
    return `decides ${short(departure.value['value'])}`;
  const told = tellDeparture(node, departure).slice(node.length + 1);
  if (departure.kind !== 'reply' || !request) return told;
  // What it replies to stands right above.
  const asked = describeMessage(request);
  return told.replace(` of ${asked}`, '').replace(` to ${asked}`, '');
}

function inOneLine(node: NodeId, changes: readonly string[]): readonly string[] {
  if (changes.length === 0) return [];
  return [changes.map((line, i) => (i === 0 ? line.trim() : line.trim().replace(`${node} `, ''))).join(' · ')];
}

/** Servers that begin alike are told together, and those that begin with nothing are not. */
function tellDisks(disks: Readonly<Record<NodeId, StateCopy>>): readonly string[] {
  const alike = new Map<string, NodeId[]>();
  for (const [node, disk] of Object.entries(disks)) {
    if (Object.keys(disk).length === 0) continue;
    const text = describeDisk(disk);
    alike.set(text, [...(alike.get(text) ?? []), node]);
  }
  return [...alike].map(([text, nodes]) => `${nodes.join(', ')}: ${text}`);
}

/** What a crash takes away: whatever had not reached the disk. Node code need not have kept the contract's shape in memory. */
function lostIn(state: StateCopy | undefined, disk: StateCopy): readonly string[] {
  if (!state || Object.keys(disk).length === 0) return [];
  try {
    const [was, is] = [describeDisk(state), describeDisk(disk)];
    return was === is ? [] : [`in memory: ${was}`, `on disk: ${is}`];
  } catch {
    return [];
  }
}
