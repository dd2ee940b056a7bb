import type { MessageTracker } from '../../explain/diagram/message-tracker.ts';
import type { Envelope } from '../../harness/cluster/fleet-environment.ts';
import { messageKey } from '../../harness/cluster/next-steps.ts';
import type { MessageRef } from '../../harness/cluster/schedule.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import type { Milliseconds } from '../../harness/node/node.ts';

/** The slow end of the graded runs' calm network, so that messages are easy to follow and no timeout is too short. */
const LATENCY_MS = { min: 8, max: 10 };

export interface MessageInFlight {
  /** The index of its arrow in the diagram. The copies of a message have different arrows. */
  readonly arrow: number;
  readonly envelope: Envelope;
  readonly sentAt: Milliseconds;
  dueAt: Milliseconds;
}

/** The messages of a played run that have been sent, and are neither delivered nor lost. */
export class MessagesInFlight {
  readonly #byArrow = new Map<number, MessageInFlight>();

  get all(): readonly MessageInFlight[] {
    return [...this.#byArrow.values()];
  }

  get count(): number {
    return this.#byArrow.size;
  }

  /** A message's latency depends only on its name, so a replay draws the same picture. */
  add(arrow: number, envelope: Envelope, sentAt: Milliseconds): MessageInFlight {
    const latency = randomFor(1, `latency ${messageKey(envelope.name)}`).between(LATENCY_MS.min, LATENCY_MS.max);
    const message = { arrow, envelope, sentAt, dueAt: sentAt + latency };
    this.#byArrow.set(arrow, message);
    return message;
  }

  get(arrow: number): MessageInFlight | undefined {
    return this.#byArrow.get(arrow);
  }

  /** Returns the copy of a message that is due at a time, or else any. */
  find(key: string, dueAt: Milliseconds | undefined): MessageInFlight | undefined {
    const copies = this.all.filter(({ envelope }) => messageKey(envelope.name) === key);
    return copies.find((copy) => copy.dueAt === dueAt) ?? copies[0];
  }

  copiesOf(name: MessageRef): readonly MessageInFlight[] {
    const key = messageKey(name);
    return this.all.filter(({ envelope }) => messageKey(envelope.name) === key);
  }

  remove(arrow: number): void {
    this.#byArrow.delete(arrow);
  }
}

export const DELAY_MS = 100;
/** A copy follows its original at a visible distance. */
const COPY_LAG_MS = 10;

/** A delay or a duplication. It is no step of the schedule, which records only the deliveries that follow from it. */
export interface Reschedule {
  readonly change: 'delay' | 'duplicate';
  /** It was made after this many steps, at this time. */
  readonly stepCount: number;
  readonly at: Milliseconds;
  /** The message's name, and the time at which that copy was due. */
  readonly key: string;
  readonly dueAt: Milliseconds;
}

/** Changes when messages arrive, and repeats those changes when a run is replayed. */
export class Rescheduler {
  readonly made: Reschedule[] = [];
  readonly #messages: MessagesInFlight;
  readonly #arrows: MessageTracker;
  readonly #recorded: Reschedule[];

  constructor(messages: MessagesInFlight, arrows: MessageTracker, recorded: readonly Reschedule[]) {
    this.#messages = messages;
    this.#arrows = arrows;
    this.#recorded = [...recorded];
  }

  add(reschedule: Reschedule): void {
    const { change, key, dueAt, at } = reschedule;
    const original = this.#messages.find(key, dueAt);
    if (!original) return;
    const { arrow, envelope, sentAt } = original;
    const message = change === 'delay' ? original : this.#messages.add(this.#arrows.duplicate(arrow), envelope, sentAt);
    message.dueAt = Math.max(dueAt, at) + (change === 'delay' ? DELAY_MS : COPY_LAG_MS);
    this.#arrows.edit(message.arrow).dueAt = message.dueAt;
    this.made.push(reschedule);
  }

  /** Makes the recorded changes that were made by the time of a replayed step. */
  repeatUpTo(stepCount: number): void {
    while (this.#recorded[0] && this.#recorded[0].stepCount <= stepCount)
      this.add(this.#recorded.shift() as Reschedule);
  }
}
