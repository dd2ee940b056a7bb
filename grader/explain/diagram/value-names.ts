import type { Message } from '../../harness/node/node.ts';
import type { DigestNamer } from '../../harness/protocol/diagram-adapter.ts';
import { findInPresentations } from '../../harness/protocol/registry.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';

/** Transcripts and failure messages abbreviate a digest to this many characters. */
const DIGEST_PREFIX = 6;
/** A value of at most this length is its own name. */
const NAME_LENGTH_MAX = 8;
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** A letter that stands for a value. */
export interface ValueAlias {
  readonly name: string;
  readonly value: string;
  /** The abbreviated digest, as the terminal shows it. */
  readonly digest: string;
}

export type StoredNames = readonly (readonly [text: string, name: string])[];

/**
 * Names the values that a run's messages refer to by digest: A, B, C and so on, in order of appearance. The names are
 * for display only, and never enter a trace.
 */
export class ValueNames {
  /** The letters whose value a message has revealed. */
  readonly aliases: ValueAlias[] = [];
  /** Names by abbreviated digest, and by the text of a long value. */
  readonly #names = new Map<string, string>();
  /** The short values, which no letter may repeat. */
  readonly #taken = new Set<string | undefined>();
  #letterCount = 0;
  #pattern: RegExp | undefined;

  /** `known` has the names in a longer run, of which `events` are the end. */
  constructor(events: readonly TraceEvent[], known: StoredNames = []) {
    for (const [text, name] of known) {
      this.#names.set(text, name);
      this.#taken.add(name);
    }
    this.#updatePattern();
    this.learn(events);
  }

  get stored(): StoredNames {
    return [...this.#names];
  }

  /** Names the values that further events of the run refer to. A name never changes. */
  learn(events: readonly TraceEvent[]): void {
    const values = collectValues(events);
    const countBefore = this.#names.size;
    for (const value of values.values()) this.#taken.add(value);
    for (const [digest, value] of values) {
      const isShort = value !== undefined && value.length <= NAME_LENGTH_MAX;
      const name = this.#names.get(digest) ?? (isShort ? value : this.#nextLetter());
      this.#names.set(digest, name);
      if (value === undefined || value === name || this.aliases.some((alias) => alias.digest === digest)) continue;
      this.aliases.push({ name, value, digest });
      this.#names.set(value, name).set(JSON.stringify(value), name);
    }
    if (this.#names.size > countBefore) this.#updatePattern();
  }

  #nextLetter(): string {
    while (this.#taken.has(letterAt(this.#letterCount))) this.#letterCount++;
    return letterAt(this.#letterCount++);
  }

  #updatePattern(): void {
    // Longest first, because one value may begin with another.
    const texts = [...this.#names.keys()].filter((text) => text.length >= DIGEST_PREFIX);
    const alternatives = texts.sort((a, b) => b.length - a.length).map((text) => RegExp.escape(text));
    this.#pattern = texts.length === 0 ? undefined : new RegExp(`(?<!\\w)(${alternatives.join('|')})(?!\\w)(: )?`, 'g');
  }

  readonly nameOf: DigestNamer = (digest) =>
    digest === null ? 'nil' : (this.#names.get(prefixOf(digest)) ?? prefixOf(digest));

  /** Replaces abbreviated digests and long values with their names. A digest that only labels its own name is dropped. */
  readonly rename = (text: string): string =>
    this.#pattern
      ? text.replaceAll(this.#pattern, (whole: string, found: string, colon: string | undefined, at: number) => {
          const name = this.#names.get(found) ?? found;
          return colon && text.startsWith(`${name}, `, at + whole.length) ? '' : name + (colon ?? '');
        })
      : text;

  /** Returns the alias of the value that this message reveals, as a proposal does. */
  aliasIn(message: Message): ValueAlias | undefined {
    const [digest] = revealedBy(message) ?? [];
    return digest === undefined ? undefined : this.aliases.find((alias) => alias.digest === prefixOf(digest));
  }
}

/** Maps each abbreviated digest to its value, or to undefined if no message reveals the value. */
function collectValues(events: readonly TraceEvent[]): ReadonlyMap<string, string | undefined> {
  const values = new Map<string, string | undefined>();
  const record = (digest: string | null, value?: string): string => {
    if (digest !== null) values.set(prefixOf(digest), values.get(prefixOf(digest)) ?? value);
    return '';
  };
  for (const event of events) {
    const message = messageIn(event);
    if (!message) continue;
    const revealed = revealedBy(message);
    if (revealed) record(...revealed);
    else findInPresentations(({ adapter }) => adapter.vote?.(message, record), message);
  }
  return values;
}

/** Returns the message that an event sends or delivers. */
export function messageIn(event: TraceEvent): Message | undefined {
  if (event.kind === 'leave' && event.departure.kind === 'send') return event.departure.message;
  return event.kind === 'step' && event.event.kind === 'message' ? event.event.message : undefined;
}

function revealedBy(message: Message): readonly [digest: string, value: string] | undefined {
  return findInPresentations(({ adapter }) => adapter.explains?.(message), message);
}

function prefixOf(digest: string): string {
  return digest.slice(0, DIGEST_PREFIX);
}

/** A to Z, then AA, AB and so on. */
function letterAt(index: number): string {
  const prefix = index < LETTERS.length ? '' : letterAt(Math.floor(index / LETTERS.length) - 1);
  return prefix + LETTERS.charAt(index % LETTERS.length);
}
