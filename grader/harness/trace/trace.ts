import { defined } from '../kernel/invariant.ts';
import { createHash } from 'node:crypto';
import { canonicalText, isEqual } from '../kernel/plain.ts';
import type { StateCopy, TraceEvent } from './events.ts';

/** Characters to buffer before updating the hash. */
const HASH_CHUNK_LENGTH = 64 * 1024;

/** The append-only event log of a run. */
export class Trace {
  readonly events: TraceEvent[] = [];
  /** The running hash of the events hashed so far. Computed lazily, since most runs never need it. */
  #hash: ReturnType<typeof createHash> | undefined;
  #hashedEventCount = 0;

  append(event: TraceEvent): void {
    this.events.push(event);
  }

  /** Returns the SHA-256 of the events' canonical text, which is the same on every machine. */
  hash(): string {
    const hash = (this.#hash ??= createHash('sha256'));
    let text = '';
    for (const event of this.events.slice(this.#hashedEventCount)) {
      text += `${canonicalText(contentOf(event))}\n`;
      // Batch the updates: each costs as much as serializing a few events.
      if (text.length < HASH_CHUNK_LENGTH) continue;
      hash.update(text);
      text = '';
    }
    hash.update(text);
    this.#hashedEventCount = this.events.length;
    return hash.copy().digest('hex');
  }

  /** Whether both traces would have the same hash, without computing it. */
  isLike({ events }: Trace): boolean {
    return (
      this.events.length === events.length &&
      this.events.every((event, i) =>
        isEqual(contentOf(event), contentOf(defined(events[i], 'traces of equal length'))),
      )
    );
  }
}

/** Returns the SHA-256 of a string, in hexadecimal. */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/** Returns the hashed form of an event. A step contributes its changes, but not its full states or its prints. */
function contentOf(event: TraceEvent): object {
  if (event.kind !== 'step') return event;
  const { before, after, changed, output: _output, effectsAhead: _effectsAhead, ...rest } = event;
  // An empty `output` keeps the hashes in saved schedules valid.
  return { changes: changed.map((field) => [field, changeOf(before[field], after[field])]), output: [], ...rest };
}

/** Represents a changed array by its suffix from the first differing index. */
function changeOf(before: unknown, after: unknown): unknown {
  if (!Array.isArray(before) || !Array.isArray(after)) return after;
  let prefixLength = 0;
  while (
    prefixLength < before.length &&
    prefixLength < after.length &&
    isEqual(before[prefixLength], after[prefixLength])
  )
    prefixLength++;
  return { from: prefixLength, length: after.length, items: after.slice(prefixLength) as unknown[] };
}

/** Returns the fields in which two state copies differ. Copies share equal parts, so comparing identity is enough. */
export function changedFields(before: StateCopy, after: StateCopy): string[] {
  if (before === after) return [];
  const names: string[] = [];
  // Hot path: for-in avoids allocating a key array.
  for (const name in before) if (!Object.is(before[name], after[name])) names.push(name);
  for (const name in after) if (after[name] !== undefined && !Object.hasOwn(before, name)) names.push(name);
  return names;
}
