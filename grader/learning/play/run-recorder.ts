import type { Envelope } from '../../harness/cluster/fleet-environment.ts';
import { messageKey } from '../../harness/cluster/next-steps.ts';
import { nodeOf, type ScheduleStep } from '../../harness/cluster/schedule.ts';
import type { Run } from '../../harness/cluster/simulation.ts';
import { endingOf } from '../../explain/run-transcript.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { diagramEndingOf } from '../report/diagram/diagram-ending.ts';
import { DiagramBuilder } from '../../explain/diagram/draw-run.ts';
import { escapeDeep } from '../report/diagram/escape-deep.ts';
import { ValueNames } from '../../explain/diagram/value-names.ts';
import type { DiagramPatch } from '../../explain/diagram/diagram.ts';
import { formatEffectCount } from './offered-actions.ts';

/** A message that a step has sent, and the index of its arrow. */
export interface DrawnMessage {
  readonly envelope: Envelope;
  readonly arrow: number;
}

/** Draws a played run as it grows. Each step of its schedule gets at least one row. */
export class RunRecorder {
  readonly names = new ValueNames([]);
  readonly builder = new DiagramBuilder(this.names, () => true);
  readonly #arrowByKey = new Map<string, number>();
  /** The messages that have not been drawn yet, by the index of the event that sent them. */
  readonly #posted = new Map<number, Envelope>();
  #drawnCount = 0;
  #takenAliasCount = 0;

  /** Call it when a message enters the network. `events` end with its send. */
  onPost(envelope: Envelope, events: readonly TraceEvent[]): void {
    this.#posted.set(events.length - 1, envelope);
  }

  /** Draws the events since the last call. `arrow` is the copy that the step delivered or lost, if it has several. */
  draw(run: Run, step?: ScheduleStep, arrow?: number): readonly DrawnMessage[] {
    const { builder } = this;
    const { messages } = builder;
    const choice = step?.choice;
    const isAboutMessage = choice?.do === 'deliver' || choice?.do === 'lose';
    messages.expect(isAboutMessage ? (arrow ?? this.#arrowByKey.get(messageKey(choice))) : undefined);
    const drawn: DrawnMessage[] = [];
    const { events } = run.trace;
    for (; this.#drawnCount < events.length; this.#drawnCount++) {
      const countBefore = messages.count;
      this.#add(events[this.#drawnCount] as TraceEvent);
      const envelope = this.#posted.get(this.#drawnCount);
      if (!envelope) continue;
      // A message that is too malformed to describe still travels.
      if (messages.count === countBefore) builder.addArrow(envelope);
      const [sent, key] = [messages.count - 1, messageKey(envelope.name)];
      drawn.push({ envelope, arrow: sent });
      messages.edit(sent).key = key;
      this.#arrowByKey.set(key, sent);
    }
    this.#posted.clear();
    if (step) this.#addRowIfMissing(run, step);
    return drawn;
  }

  /** Returns what has been drawn or changed since the last call. */
  take(run: Run): DiagramPatch {
    const drawn = this.builder.take();
    const { lastRowByNode: _, aliases = [], ...patch } = drawn;
    const newAliases = aliases.slice(this.#takenAliasCount);
    this.#takenAliasCount = aliases.length;
    const ending = endingOf(run);
    return escapeDeep({
      ...patch,
      aliases: newAliases,
      ending: ending ? diagramEndingOf(ending, drawn, this.names, run.trace.events.at(-1)) : null,
    });
  }

  #add(event: TraceEvent): void {
    try {
      this.names.learn([event]);
      this.builder.add(event);
    } catch {
      // The learner's code can put anything in states and messages. The rest of the run can still be drawn.
    }
  }

  /** The trace has no event for a step in which the code fails, or for one that plans a crash. */
  #addRowIfMissing({ error }: Run, { at, choice }: ScheduleStep): void {
    const { builder } = this;
    if (error?.event) return builder.addFailedStep(at, error.node, error.event, error.output);
    if (builder.hasOpenRow) return;
    const node = nodeOf(choice) ?? '';
    if (choice.do === 'crash' && choice.afterEffects !== undefined)
      return builder.addRow(at, node, `will crash ${formatEffectCount(choice.afterEffects)}`, [
        'An effect is a message, a reply, a disk write or an applied command.',
      ]);
    builder.addRow(at, node, choice.do === 'disarm' ? 'will not crash after all' : 'takes a step', []);
  }
}
