import { findEmission } from '../diagram/message-tracker.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { EffectOwners } from '../../harness/trace/effect-owners.ts';
import { isNumberedEvent, type StateCopy, type TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { traceTail } from '../transcript/trace-tail.ts';

/** A node's memory and disk at some point of a run. A node that is down has only its disk. */
export interface NodeData {
  readonly memory?: StateCopy;
  readonly disk?: StateCopy;
}

/** A trace, with the links between its events: an effect to its step, and a delivery to the step that sent it. */
export class Timeline {
  readonly events: readonly TraceEvent[];
  readonly steps: readonly StepEvent[];
  readonly #positions = new Map<TraceEvent, number>();
  readonly #numbered: readonly TraceEvent[];
  /** The numbered events before the trace, if it is the tail of a longer one. */
  readonly #omittedCount: number;
  /** The index in the whole run, minus the index in `events`. */
  readonly #offset: number;
  /** For each effect and completed write, the step that caused it. */
  readonly #owners: ReadonlyMap<TraceEvent, StepEvent>;
  readonly #emissions = new Map<TraceEvent, TraceEvent | undefined>();

  /** With `lengthMax`, the timeline keeps only the end of a longer run. */
  constructor(run: readonly TraceEvent[], lengthMax = Infinity) {
    const events = traceTail(run, lengthMax);
    this.events = events;
    this.#offset = run.length - events.length;
    this.steps = events.filter((event) => event.kind === 'step');
    this.#numbered = events.filter(isNumberedEvent);
    this.#omittedCount = (events[0]?.kind === 'begin' ? events[0].after?.events : undefined) ?? 0;
    for (const [position, event] of events.entries()) this.#positions.set(event, position);
    this.#owners = findOwners(events);
  }

  positionOf(event: TraceEvent): number {
    return this.#positions.get(event) ?? this.events.length;
  }

  /** Returns the event's index in the whole run. */
  positionInRun(event: TraceEvent): number {
    return this.#offset + this.positionOf(event);
  }

  /** Returns the event that reports give this number. */
  numbered(number: number): TraceEvent | undefined {
    return this.#numbered[number - 1 - this.#omittedCount];
  }

  /** Returns how many numbered events precede this one. */
  countBefore(event: TraceEvent): number {
    const position = this.positionOf(event);
    return this.#numbered.findLastIndex((other) => this.positionOf(other) < position) + 1 + this.#omittedCount;
  }

  /** Returns the step that caused an effect or a completed write. Any other event is returned itself. */
  ownerOf(event: TraceEvent): TraceEvent {
    return this.#owners.get(event) ?? event;
  }

  /** Returns the effects and completed writes that a step caused. */
  consequencesOf(step: TraceEvent): readonly TraceEvent[] {
    return this.events.slice(this.positionOf(step)).filter((event) => this.#owners.get(event) === step);
  }

  /** Returns the send of the message or reply that `step` handles, as a diagram's arrow shows it. */
  emissionOf(step: TraceEvent): TraceEvent | undefined {
    if (step.kind !== 'step') return undefined;
    if (!this.#emissions.has(step))
      this.#emissions.set(step, findEmission(this.events.slice(0, this.positionOf(step)), step));
    return this.#emissions.get(step);
  }

  /** Returns the step that sent the message or reply that `step` handles. */
  originOf(step: TraceEvent): StepEvent | undefined {
    const emission = this.emissionOf(step);
    const owner = emission && this.ownerOf(emission);
    return owner?.kind === 'step' ? owner : undefined;
  }

  /** Returns the step in which a node received the request that a reply's delivery refers to. */
  requestHandlingOf(step: TraceEvent): StepEvent | undefined {
    if (step.kind !== 'step' || step.event.kind !== 'reply') return undefined;
    const { from, request } = step.event;
    return this.stepsBefore(this.originOf(step) ?? step, true).findLast(
      ({ node, event }) =>
        node === from && event.kind === 'message' && event.from === step.node && isEqual(event.message, request),
    );
  }

  stepsBefore(event: TraceEvent, includesEvent = false): readonly StepEvent[] {
    const end = this.positionOf(event) + Number(includesEvent);
    return this.steps.filter((step) => this.positionOf(step) < end);
  }

  /** Returns each node's data just before an event, or at the end. */
  dataBefore(event?: TraceEvent): ReadonlyMap<NodeId, NodeData> {
    const data = new Map<NodeId, NodeData>();
    for (const earlier of this.events.slice(0, event && this.positionOf(event))) {
      if (earlier.kind === 'begin')
        for (const [node, memory] of Object.entries(earlier.states)) {
          const disk = earlier.disks[node];
          data.set(node, disk ? { memory, disk } : { memory });
        }
      if (!('node' in earlier)) continue;
      const known = data.get(earlier.node);
      if (earlier.kind === 'step') data.set(earlier.node, { ...known, memory: earlier.after });
      if (earlier.kind === 'restart') data.set(earlier.node, { ...known, memory: earlier.state });
      if (earlier.kind === 'written') data.set(earlier.node, { ...known, disk: earlier.disk });
      if (earlier.kind === 'crash') data.set(earlier.node, { disk: earlier.disk });
    }
    return data;
  }
}

/** A completed write that changes no state counts as part of the step that began it. */
function findOwners(events: readonly TraceEvent[]): ReadonlyMap<TraceEvent, StepEvent> {
  const tracker = new EffectOwners<StepEvent>();
  const owners = new Map<TraceEvent, StepEvent>();
  for (const event of events) {
    if (event.kind === 'step') {
      const isIdleCompletion = event.event.kind === 'durable' && event.changed.length === 0;
      tracker.addStep(event, (isIdleCompletion ? tracker.writerOf(event.node) : undefined) ?? event);
    } else if (event.kind === 'leave' || event.kind === 'written') {
      const owner = event.kind === 'leave' ? tracker.take(event) : tracker.writerOf(event.node);
      if (owner) owners.set(event, owner);
    }
  }
  return owners;
}
