import { LatencyModel } from '../kernel/latency-model.ts';
import type { Random } from '../kernel/random.ts';

/** How long a write takes to become durable, in virtual milliseconds. */
export interface DiskOptions {
  readonly writeMsMin: number;
  readonly writeMsMax: number;
}

export const fastDisk: DiskOptions = { writeMsMin: 0, writeMsMax: 2 };

export const instantDisk: DiskOptions = { writeMsMin: 0, writeMsMax: 0 };

/**
 * A simulated disk holding one record that is replaced atomically. A crash loses an unfinished write and preserves the
 * previous contents.
 */
export class Disk<Contents> {
  /** Determines how long each write takes. */
  readonly pace: LatencyModel;
  #contents: Contents;

  constructor(contents: Contents, { writeMsMin, writeMsMax }: DiskOptions, random: Random) {
    this.pace = new LatencyModel(writeMsMin, writeMsMax, random);
    this.#contents = contents;
  }

  get contents(): Contents {
    return this.#contents;
  }

  /** Completes a write, making `contents` durable. */
  finish(contents: Contents): void {
    this.#contents = contents;
  }
}
