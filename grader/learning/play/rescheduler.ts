import type { Milliseconds } from '../../harness/node/node.ts';
import type { MessageTracker } from '../../explain/diagram/message-tracker.ts';
import type { MessagesInFlight } from './messages-in-flight.ts';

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
