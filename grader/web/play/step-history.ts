import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';

/** The undo history of an interactive run: a schedule and a cursor into it. */
export class StepHistory {
  /** These steps, such as starting the nodes, can't be undone. */
  readonly #initialSteps: Schedule;
  #steps: Schedule;
  #cursor: number;
  /** The index at which the randomly chosen steps begin. */
  #autoplayStart = Infinity;

  constructor(initialSteps: Schedule) {
    this.#initialSteps = this.#steps = initialSteps;
    this.#cursor = initialSteps.length;
  }

  get taken(): Schedule {
    return this.#steps.slice(0, this.#cursor);
  }

  get isAtStart(): boolean {
    return this.#cursor === this.#initialSteps.length;
  }

  get isAtEnd(): boolean {
    return this.#cursor === this.#steps.length;
  }

  /** Moves the cursor; a negative count moves it back. */
  moveBy(steps: number): void {
    this.goTo(this.#cursor + steps);
  }

  goTo(taken: number): void {
    this.#cursor = Math.max(this.#initialSteps.length, Math.min(this.#steps.length, taken));
  }

  goToTime(atMs: number): void {
    this.goTo(this.#steps.filter(({ at }) => at <= atMs).length);
  }

  /** Adds a step at the cursor and discards the steps after it. */
  choose(step: ScheduleStep): void {
    this.load([...this.taken, step]);
  }

  load(schedule: Schedule): void {
    this.#steps = schedule;
    this.#cursor = schedule.length;
    this.#autoplayStart = Infinity;
  }

  /** Adopts a schedule that extends the current one with random steps. */
  recordAutoplay(schedule: Schedule): void {
    const from = Math.min(this.#autoplayStart, this.#cursor);
    this.load(schedule);
    this.#autoplayStart = from;
  }

  /** Whether there are random steps for `undoAutoplay` to undo. */
  get hasAutoplay(): boolean {
    return this.#cursor > this.#autoplayStart;
  }

  undoAutoplay(): void {
    this.goTo(this.#autoplayStart);
  }

  /**
   * Replaces the steps before the cursor with those that could be executed. They can differ if the code has changed
   * since the run was saved.
   */
  reconcile(executed: Schedule): void {
    this.#steps = [...executed, ...this.#steps.slice(this.#cursor)];
    this.#cursor = executed.length;
  }
}
