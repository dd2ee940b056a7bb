import { tryOrNull } from '../../viewer/try-or-null.ts';
import type { StorageProblem } from './workspace-types.ts';

/** The format of everything that a site stores in the browser. */
export const FORMAT = 1;

const FORMAT_KEY = 'format';
const DAMAGED = 'damaged ';

/** A source must not be overwritten before the version that keeps it is stored, and code gets space before records. */
const WRITE_ORDER = ['queued version ', 'source '];

/**
 * One site's part of `localStorage`, whose writes are synchronous and so survive an immediate reload. A value that
 * can't be written stays in memory, and every later write retries it.
 */
export class LocalStore {
  /** Keys start with the site's path, because all sites on a host share one `localStorage`. */
  readonly #prefix: string;
  readonly #onProblemChange: () => void;
  readonly #unsaved = new Map<string, string>();
  /** The stored text of each key that failed to parse. */
  readonly #damaged = new Map<string, string>();
  #problem: StorageProblem | null = null;

  constructor(site: string, onProblemChange: () => void) {
    this.#prefix = `${site} `;
    this.#onProblemChange = onProblemChange;
  }

  get problem(): StorageProblem | null {
    return this.#problem;
  }

  get hasUnsaved(): boolean {
    return this.#unsaved.size > 0;
  }

  get hasNewerFormat(): boolean {
    return Number(this.#getItem(FORMAT_KEY)) > FORMAT;
  }

  /** Lists the keys that start with `start`. */
  keys(start: string): readonly string[] {
    const stored = this.hasNewerFormat ? [] : (tryOrNull(() => Object.keys(localStorage)) ?? []);
    const own = stored.filter((key) => key.startsWith(this.#prefix)).map((key) => key.slice(this.#prefix.length));
    return [...new Set([...own, ...this.#unsaved.keys()])].filter((key) => key.startsWith(start)).sort();
  }

  /** Returns null if the value is missing, or if `parse` returns null because it is damaged. */
  read<T>(key: string, parse: (text: string) => T | null): T | null {
    const unsaved = this.#unsaved.get(key);
    return unsaved === undefined ? this.readStored(key, parse) : parse(unsaved);
  }

  /** Like `read`, but ignores what is only in memory. */
  readStored<T>(key: string, parse: (text: string) => T | null): T | null {
    const text = this.hasNewerFormat ? null : this.#getItem(key);
    if (text === null) return null;
    const value = parse(text);
    if (value === null && this.#damaged.get(key) !== text) {
      this.#damaged.set(key, text);
      queueMicrotask(this.#onProblemChange);
    }
    return value;
  }

  /** Read the key first, so that a damaged value is noticed and kept. */
  write(key: string, text: string): void {
    this.#unsaved.set(key, text);
    this.flush();
  }

  discardUnsaved(key: string): void {
    if (this.#unsaved.delete(key)) this.flush();
  }

  remove(key: string): void {
    this.#unsaved.delete(key);
    if (!this.hasNewerFormat) tryOrNull(() => localStorage.removeItem(this.#prefix + key));
    this.flush();
  }

  damagedTexts(): readonly string[] {
    const setAside = this.keys(DAMAGED).flatMap((key) => this.#getItem(key) ?? []);
    return [...new Set([...setAside, ...this.#damaged.values()])];
  }

  /** Whether this page has read a damaged value. */
  get hasFoundDamage(): boolean {
    return this.#damaged.size > 0;
  }

  /** Writes the unsaved values, and updates `problem`. */
  flush(): void {
    const problem = this.hasNewerFormat ? 'newer-format' : this.#writeUnsaved();
    if (problem === this.#problem) return;
    this.#problem = problem;
    queueMicrotask(this.#onProblemChange);
  }

  /** Calls `listener` when another tab changes a value of this site. The key is empty if it cleared the storage. */
  watch(listener: (key: string) => void): void {
    addEventListener('storage', ({ key }) => {
      if (key === null || key.startsWith(this.#prefix)) listener(key?.slice(this.#prefix.length) ?? '');
    });
  }

  #writeUnsaved(): StorageProblem | null {
    try {
      if (this.#getItem(FORMAT_KEY) === null) localStorage.setItem(this.#prefix + FORMAT_KEY, String(FORMAT));
      for (const [key, text] of [...this.#unsaved].sort(([a], [b]) => writeRank(a) - writeRank(b))) {
        this.#setAsideIfDamaged(key);
        localStorage.setItem(this.#prefix + key, text);
        this.#unsaved.delete(key);
      }
      return null;
    } catch (error) {
      return isQuotaError(error) ? 'full' : 'blocked';
    }
  }

  #setAsideIfDamaged(key: string): void {
    const text = this.#damaged.get(key);
    if (text !== undefined && text === this.#getItem(key))
      localStorage.setItem(`${this.#prefix}${DAMAGED}${Date.now()} ${key}`, text);
  }

  #getItem(key: string): string | null {
    return tryOrNull(() => localStorage.getItem(this.#prefix + key));
  }
}

export function isQuotaError(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'QuotaExceededError';
}

function writeRank(key: string): number {
  const rank = WRITE_ORDER.findIndex((start) => key.startsWith(start));
  return rank < 0 ? WRITE_ORDER.length : rank;
}
