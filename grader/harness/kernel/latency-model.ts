import type { Random } from './random.ts';

/** Draws random durations from a range, in virtual milliseconds, plus an adjustable slowdown. */
export class LatencyModel {
  #msMin: number;
  #msMax: number;
  readonly #random: Random;
  #slowdownMs = 0;

  constructor(msMin: number, msMax: number, random: Random) {
    this.#msMin = msMin;
    this.#msMax = msMax;
    this.#random = random;
  }

  setRange(msMin: number, msMax: number): void {
    this.#msMin = msMin;
    this.#msMax = msMax;
  }

  /** Adds `byMs` to every later duration. Pass 0 to restore normal speed. */
  slowDown(byMs: number): void {
    this.#slowdownMs = byMs;
  }

  /** Draws a random duration. */
  nextMs(): number {
    return this.#random.between(this.#msMin, this.#msMax) + this.#slowdownMs;
  }
}
