import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';

/*
 * A live run follows its simulated time, and hurries while only timers run. A shrunk or hand-made run has no natural
 * rhythm, so each event gets its own moment.
 */

/** Real milliseconds per simulated one, at normal speed. A message then takes about 0.6 s. */
const SLOWDOWN = 66;
/** Only timers run during a longer gap between two events, so it passes faster. */
const IDLE = { gapMs: 12, slowdown: 11, durationMinMs: 250 };
/** How long a row stays in a stepwise run, in real milliseconds. */
const ROW_DURATION_MS = { routine: 550, notable: 1500 };
/** After a longer delay between frames, time doesn't catch up. */
const FRAME_MAX_MS = 100;

export const SPEEDS = [0.25, 0.5, 1, 2, 4] as const;

/** A position in a run: after a row, and some of the way to the next. */
export interface Cursor {
  readonly row: number;
  readonly fraction: number;
}

/** A reason to stand still without pausing. Releasing `selection` closes the inspector. */
export type Hold = 'selection' | 'action' | 'off-screen' | 'hidden-tab';

/** The simulator behind a run that can go on after its last row. */
export interface LiveSource {
  /** The time of the next event, or undefined if nothing happens by itself. */
  readonly nextAt: number | undefined;
  /** Adds the rows up to a time, or else those of one step. */
  advance(untilMs?: number): Promise<void>;
}

/** The position in a run, and the clock that moves it. */
export class Playback {
  readonly index: DiagramIndex;
  readonly #source: LiveSource | undefined;
  /** The cursor can't go before this row. */
  firstRow = 0;
  /**
   * Before this row, each event gets its own moment on the screen, whatever its simulated time. Shrunk and hand-made runs
   * have no natural rhythm.
   */
  stepwiseUntil = Infinity;
  #cursor: Cursor = { row: 0, fraction: 0 };
  #speed = 1;
  #isRunning = false;
  readonly #holds = new Set<Hold>();
  readonly #listeners = new Set<() => void>();
  #frameRequest: number | undefined;
  #lastFrameAt: number | undefined;
  #isAdvancing = false;
  /** Real time that has passed while the simulator was working. */
  #unspentMs = 0;

  constructor(index: DiagramIndex, source?: LiveSource) {
    this.index = index;
    this.#source = source;
  }

  get cursor(): Cursor {
    return this.#cursor;
  }

  /** Changes whenever the run changes, or the cursor moves to another row. */
  get position(): string {
    return `${this.index.version} ${this.#cursor.row}`;
  }

  get speed(): number {
    return this.#speed;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Whether it waits for the user, who has paused it or is inspecting something. `run` ends both. */
  get isPaused(): boolean {
    return !this.#isRunning || this.#holds.has('selection');
  }

  /** Whether it is running and not held. */
  get isMoving(): boolean {
    return this.#isRunning && this.#holds.size === 0;
  }

  /** The simulated time at the cursor. */
  get timeMs(): number {
    const { row, fraction } = this.#cursor;
    const at = this.index.diagram.rows[row]?.at ?? 0;
    return at + ((this.#timeAfter(row) ?? at) - at) * fraction;
  }

  get hasNext(): boolean {
    return this.#timeAfter(this.#cursor.row) !== undefined;
  }

  /** Whether the cursor is at the end of a run that can't go on, even after an action. */
  get isFinished(): boolean {
    return !this.hasNext && (!this.#source || this.index.diagram.ending !== null);
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Call it after the diagram or the source's next time has changed. */
  refresh(): void {
    if (this.isFinished) this.#isRunning = false;
    if (this.isMoving && this.hasNext) this.#frameRequest ??= requestAnimationFrame((now) => this.#onFrame(now));
    else this.#lastFrameAt = undefined;
    for (const listener of this.#listeners) listener();
  }

  /** Starts from the beginning if the run is finished. */
  run(): void {
    if (this.isFinished) this.#cursor = { row: this.firstRow, fraction: 0 };
    this.#isRunning = true;
    this.#holds.delete('selection');
    this.refresh();
  }

  pause(): void {
    this.#isRunning = false;
    this.refresh();
  }

  isHeldFor(reason: Hold): boolean {
    return this.#holds.has(reason);
  }

  hold(reason: Hold, isHeld: boolean): void {
    if (isHeld) this.#holds.add(reason);
    else this.#holds.delete(reason);
    this.refresh();
  }

  setSpeed(speed: number): void {
    this.#speed = speed;
    this.refresh();
  }

  /** Moves the cursor, and keeps running or not. */
  moveTo(row: number): void {
    this.#cursor = { row: Math.max(this.firstRow, Math.min(this.index.last, row)), fraction: 0 };
    this.refresh();
  }

  /** Pauses at a row. */
  goTo(row: number): void {
    this.#isRunning = false;
    this.moveTo(row);
  }

  stepForward(): void {
    const { row } = this.#cursor;
    if (row < this.index.last || !this.hasNext) return this.goTo(row + 1);
    this.pause();
    void this.#source?.advance();
  }

  #timeAfter(row: number): number | undefined {
    return this.index.diagram.rows[row + 1]?.at ?? this.#source?.nextAt;
  }

  /** Returns the real time from a row to the next, at normal speed. */
  #durationOf(row: number, nextAt: number): number {
    const { at = 0, outcomes, mark } = this.index.diagram.rows[row] ?? {};
    if (row < this.stepwiseUntil && row < this.index.last)
      return outcomes || (mark !== 'message' && mark !== 'write') ? ROW_DURATION_MS.notable : ROW_DURATION_MS.routine;
    const gap = nextAt - at;
    return gap <= IDLE.gapMs ? gap * SLOWDOWN : Math.max(IDLE.durationMinMs, gap * IDLE.slowdown);
  }

  #onFrame(now: number): void {
    this.#frameRequest = undefined;
    if (!this.isMoving) return;
    const elapsed = now - (this.#lastFrameAt ?? now);
    this.#lastFrameAt = now;
    this.#unspentMs = Math.min(FRAME_MAX_MS, this.#unspentMs + elapsed);
    if (!this.#isAdvancing) this.#unspentMs = this.#spend(this.#unspentMs * this.#speed) / this.#speed;
    this.refresh();
  }

  /** Moves the cursor by real milliseconds. Returns what is left if it must wait for the simulator. */
  #spend(durationMs: number): number {
    let left = durationMs;
    for (
      let nextAt = this.#timeAfter(this.#cursor.row);
      nextAt !== undefined;
      nextAt = this.#timeAfter(this.#cursor.row)
    ) {
      const { row, fraction } = this.#cursor;
      const duration = this.#durationOf(row, nextAt);
      if (left < (1 - fraction) * duration) {
        this.#cursor = { row, fraction: fraction + left / duration };
        return 0;
      }
      left -= (1 - fraction) * duration;
      if (row === this.index.last) {
        this.#cursor = { row, fraction: 1 };
        this.#isAdvancing = true;
        void this.#source?.advance(nextAt).finally(() => (this.#isAdvancing = false));
        return left;
      }
      this.#cursor = { row: row + 1, fraction: 0 };
      // A replayed failure stops at its end, even if the cluster could go on.
      if (row + 1 === this.index.last && row + 1 < this.stepwiseUntil) {
        this.#isRunning = false;
        return 0;
      }
    }
    return 0;
  }
}
