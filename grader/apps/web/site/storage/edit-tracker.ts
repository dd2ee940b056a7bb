import { changedParts } from './changed-parts.ts';
import type { Version } from './work.ts';

export const PERIOD_MS = 120_000;

// Sizes count characters other than white space.
/** About two lines of code. */
const LARGE_DELETION = 80;
/** Half of a short file is also a large deletion, if it has this size. */
const LARGE_DELETION_MIN = 20;

export type EarlierText = Pick<Version, 'text' | 'reason'>;

/** Follows consecutive edits of one file, and decides which texts become versions. */
export class EditTracker {
  #text: string;
  /** The longest text since the last large deletion. Small deletions add up from here. */
  #longest: string;
  /** The text after the last insertion. Null if a version already has everything that was typed. */
  #lastTyped: string | null;
  #periodStartMs: number;

  /** Times come from a monotonic clock. */
  constructor(text: string, nowMs: number) {
    this.#text = this.#longest = this.#lastTyped = text;
    this.#periodStartMs = nowMs;
  }

  get text(): string {
    return this.#text;
  }

  /** Returns the texts to keep before `text` is saved, oldest first. */
  edit(text: string, nowMs: number): readonly EarlierText[] {
    const previous = this.#text;
    const { removed, inserted } = changedParts(previous, text);
    const beforeDeletion = this.#textsBeforeDeletion(text, removed);
    this.#text = text;
    if (beforeDeletion.length > 0) this.#lastTyped = null;
    if (inserted !== '') this.#lastTyped = text;
    const isKept = beforeDeletion.length > 0 || this.#lastTyped === null;
    if (isKept || sizeOf(text) >= sizeOf(this.#longest)) this.#longest = text;

    if (beforeDeletion.length > 0) return beforeDeletion.map((one) => ({ text: one, reason: 'deletion' }));
    if (nowMs - this.#periodStartMs < PERIOD_MS || sizeOf(previous) === 0) return [];
    this.#periodStartMs = nowMs;
    return [{ text: previous, reason: 'periodic' }];
  }

  #textsBeforeDeletion(text: string, removed: string): readonly string[] {
    const previous = this.#text;
    if (isLarge(sizeOf(removed), previous) && isLarge(lostSize(previous, text), previous)) return [previous];
    if (this.#lastTyped === null || !isLarge(sizeOf(this.#longest) - sizeOf(text), this.#longest)) return [];
    return [...new Set([this.#longest, this.#lastTyped])];
  }
}

function isLarge(deletedSize: number, text: string): boolean {
  return deletedSize >= Math.min(LARGE_DELETION, Math.max(LARGE_DELETION_MIN, sizeOf(text) / 2));
}

function sizeOf(text: string): number {
  return text.replace(/\s+/g, '').length;
}

/** The size of the lines that are gone. Moving, indenting or commenting out a line doesn't lose it. */
function lostSize(before: string, after: string): number {
  const linesOf = (text: string): readonly string[] => text.split('\n').map((line) => line.replace(/^[\s/]+/, ''));
  const remaining = new Set(linesOf(after));
  const lost = linesOf(before).filter((line) => !remaining.has(line));
  return sizeOf(lost.join(''));
}
