import { createHash } from 'node:crypto';
import { canonicalText, isEqual } from '../kernel/plain.ts';
import type { StateCopy, TraceEvent } from './events.ts';

/** So many characters are hashed at a time. */
const TEXT_AT_ONCE = 64 * 1024;

/** What happened in a run, in order. Only ever appended to. */
export class Trace {
  readonly events: TraceEvent[] = [];
  /** Of the first so many events; most runs are never asked for it. */
  #hash: ReturnType<typeof createHash> | undefined;
  #hashed = 0;

  append(event: TraceEvent): void {
    this.events.push(event);
  }

  /** The same for the same run on every machine: sha-256 over the events' canonical text. */
  hash(): string {
    const hash = (this.#hash ??= createHash('sha256'));
    let text = '';
    for (let i = this.#hashed; i < this.events.length; i++) {
      text += `${canonicalText(contentOf(this.events[i] as TraceEvent))}\n`;
      // Each call costs as much as a few events.
      if (text.length < TEXT_AT_ONCE && i < this.events.length - 1) continue;
      hash.update(text);
      text = '';
    }
    this.#hashed = this.events.length;
    return hash.copy().digest('hex');
  }

  /** Whether the other has the same hash, without making either. */
  isLike({ events }: Trace): boolean {
    return (
      this.events.length === events.length &&
      this.events.every((event, i) => isEqual(contentOf(event), contentOf(events[i] as TraceEvent)))
    );
  }
}

/** sha-256 of a text, in hexadecimal. */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

/** Of a step, what it changed and not the whole state before and after. */
function contentOf(event: TraceEvent): object {
  if (event.kind !== 'step') return event;
  const { before, after, changed, ...rest } = event;
  return { changes: changed.map((field) => [field, changeOf(before[field], after[field])]), ...rest };
}

/** An array that grew or was cut is told by the place where it starts to differ. */
function changeOf(before: unknown, after: unknown): unknown {
  if (!Array.isArray(before) || !Array.isArray(after)) return after;
  let same = 0;
  while (same < before.length && same < after.length && isEqual(before[same], after[same])) same++;
  return { from: same, length: after.length, items: after.slice(same) as unknown[] };
}

/** Names of the fields in which two copies differ. Copies share what is equal, so identity decides. */
export function changedFields(before: StateCopy, after: StateCopy): string[] {
  if (before === after) return [];
  const names: string[] = [];
  // Asked after each step: for-in makes no list of keys.
  for (const name in before) if (!Object.is(before[name], after[name])) names.push(name);
  for (const name in after) if (after[name] !== undefined && !Object.hasOwn(before, name)) names.push(name);
  return names;
}
