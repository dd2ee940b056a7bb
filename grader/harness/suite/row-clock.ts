import type { Milliseconds } from '../node/node.ts';

interface Alarm<Event> {
  readonly key: string;
  readonly event: Event;
  dueMs: Milliseconds;
}

/** A fixture's clock, and the events that wait for it. */
export class RowClock<Event> {
  now: Milliseconds = 0;
  /** Earliest first. */
  #alarms: Alarm<Event>[] = [];

  /** Schedules an event, replacing any with the same key. */
  set(key: string, afterMs: Milliseconds, event: Event): void {
    this.cancel(key);
    this.#alarms.push({ key, event, dueMs: this.now + afterMs });
    this.#alarms.sort((a, b) => a.dueMs - b.dueMs);
  }

  cancel(key: string): void {
    this.#alarms = this.#alarms.filter((alarm) => alarm.key !== key);
  }

  clear(): void {
    this.#alarms = [];
  }

  /** Changes the clock's reading. No time passes, so the events keep their remaining delays. */
  resetTo(now: Milliseconds): void {
    for (const alarm of this.#alarms) alarm.dueMs += now - this.now;
    this.now = now;
  }

  /** Removes and returns the earliest event that is due by its deadline, and advances the clock to it. */
  takeDue(deadlineOf: (event: Event) => Milliseconds): Event | undefined {
    const alarm = this.#alarms.find(({ event, dueMs }) => dueMs <= deadlineOf(event));
    if (!alarm) return undefined;
    this.cancel(alarm.key);
    this.now = Math.max(this.now, alarm.dueMs);
    return alarm.event;
  }
}
