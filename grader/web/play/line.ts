import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';

/** The way that was taken last, and how far along it somebody is: a step back is a shorter schedule. */
export class Line {
  /** All nodes have started before anybody chooses anything. */
  readonly #opening: Schedule;
  #steps: Schedule;
  #taken: number;
  /** From here on, the run went on by itself. */
  #byItself = Infinity;

  constructor(opening: Schedule) {
    this.#opening = this.#steps = opening;
    this.#taken = opening.length;
  }

  get taken(): Schedule {
    return this.#steps.slice(0, this.#taken);
  }

  get isAtStart(): boolean {
    return this.#taken === this.#opening.length;
  }

  get isAtEnd(): boolean {
    return this.#taken === this.#steps.length;
  }

  /** So many steps on, or back. */
  go(steps: number): void {
    this.goTo(this.#taken + steps);
  }

  goTo(taken: number): void {
    this.#taken = Math.max(this.#opening.length, Math.min(this.#steps.length, taken));
  }

  goToTime(atMs: number): void {
    this.goTo(this.#steps.filter(({ at }) => at <= atMs).length);
  }

  /** Another way from here on. */
  choose(step: ScheduleStep): void {
    this.follow([...this.taken, step]);
  }

  follow(schedule: Schedule): void {
    this.#steps = schedule;
    this.#taken = schedule.length;
    this.#byItself = Infinity;
  }

  /** The same way, on which the run has gone on by itself. */
  letRun(schedule: Schedule): void {
    const from = Math.min(this.#byItself, this.#taken);
    this.follow(schedule);
    this.#byItself = from;
  }

  /** Whether there are steps that nobody chose, to be taken back as a whole. */
  get hasRun(): boolean {
    return this.#taken > this.#byItself;
  }

  takeBack(): void {
    this.goTo(this.#byItself);
  }

  /** What turned out to be possible of the steps taken: the code may have changed since a run was kept. */
  keep(possible: Schedule): void {
    this.#steps = [...possible, ...this.#steps.slice(this.#taken)];
    this.#taken = possible.length;
  }
}
