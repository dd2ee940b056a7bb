import type { NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';

/** A trace, with the name of the test that it is of. */
export type TestTrace = readonly [test: string, events: readonly TraceEvent[]];

/** What a protocol's own readings are made of: the runs in which it was spoken, and all rows that came out wrong. */
export interface Shown {
  readonly traces: readonly TestTrace[];
  readonly rows: readonly WrongRow[];
}

/** A row of a table that came out wrong. */
export interface WrongRow {
  readonly test: string;
  readonly tags: readonly string[];
  /** The parameters that the row declares. */
  readonly inputs: Readonly<Record<string, unknown>>;
  /** `result`, `state`, `error`, or the kind that the judge gave to `mismatch`; empty for a plain message. */
  readonly kind: string;
  /** For `result` and `state`: the path of the first difference, such as `matchIndex.S2`; empty for the whole value. */
  readonly field: string;
  /** The judge's details; `{ call }` for `result` and `state`; the `ThrownError` for `error`. */
  readonly details: Readonly<Record<string, unknown>>;
  /** The row's title. Like `got` and `about`, it is display text and may be reworded. */
  readonly name: string;
  /** What the row says about the outcome, word for word; empty when it says nothing. */
  readonly got: string;
  /** What the words are about, such as `result of quorumMatch` or `the state afterwards, log`; empty when they are free. */
  readonly about: string;
  /** The wrong value, and the right one; undefined where the words are free. */
  readonly value: unknown;
  readonly should: unknown;
}

/** Where something was seen. */
export interface Place {
  readonly test: string;
  readonly node: NodeId;
}

/** Reads the trace of one test, event by event, and makes lists of what it finds: its public fields. */
export abstract class TraceReader {
  readonly #test: string;

  constructor(test: string) {
    this.#test = test;
  }

  abstract read(event: TraceEvent): void;
  /** Looks at what had not come about when the trace ended. */
  end?(): void;

  protected at(node: NodeId): Place {
    return { test: this.#test, node };
  }
}

type Lists<Readings> = { readonly [Name in keyof Readings]: readonly unknown[] };

/** What a reader of its own finds in each trace, list by list. */
export function readAll<Readings extends Lists<Readings>>(
  traces: readonly TestTrace[],
  Reader: new (test: string) => Readings & TraceReader,
): Readings {
  const readers = traces.map(([test, events]) => {
    const reader = new Reader(test);
    for (const event of events) reader.read(event);
    reader.end?.();
    return reader;
  });
  // Without any trace there are the same lists, and they are empty.
  const names = Object.keys(new Reader('')) as (keyof Readings)[];
  return Object.fromEntries(
    names.map((name) => [name, readers.flatMap((reader) => reader[name])]),
  ) as unknown as Readings;
}
