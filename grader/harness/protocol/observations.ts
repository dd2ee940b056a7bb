import type { NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { ProtocolTypes, TypedEvent } from '../trace/typed-events.ts';

/** A trace with the name of the test that produced it. */
export type TestTrace = readonly [test: string, events: readonly TraceEvent[]];

/** The traces from which a protocol derives observations: facts that signals use to diagnose a learner's mistake. */
export interface ObservationInput {
  readonly traces: readonly TestTrace[];
  /** The same traces, and the last events of the runs that were too long to store whole. */
  readonly endings?: readonly TestTrace[];
}

/**
 * A failed row (test case) of a table-driven test. `inputs` and `details` each store up to 16 values. A value is
 * omitted if it is not JSON or exceeds 2,048 characters.
 */
export interface WrongRow {
  readonly test: string;
  readonly tags: readonly string[];
  /** The parameters that the row declares. */
  readonly inputs: Readonly<Record<string, unknown>>;
  /** `result`, `state`, `error`, or a kind chosen by the row's custom assertion; empty if that returned only text. */
  readonly kind: string;
  /** For `result` and `state`: the path of the first difference, such as `matchIndex.S2`; empty for the whole value. */
  readonly field: string;
  /** Details supplied by a custom assertion; `{ call }` for `result` and `state`; the `ThrownError` for `error`. */
  readonly details: Readonly<Record<string, unknown>>;
  /** The row's title. Like `got` and `about`, it is display text and may be reworded. */
  readonly name: string;
  /** The row's description of the actual outcome, verbatim; may be empty. */
  readonly got: string;
  /**
   * The subject of the mismatch, such as `result of quorumMatch` or `the state afterwards, log`. Empty for a free-text
   * failure.
   */
  readonly about: string;
  /** The actual value; `should` is the expected one. Both are undefined for a free-text failure. */
  readonly value: unknown;
  readonly should: unknown;
}

/** The test and node at which something was observed. */
export interface ObservationSite {
  readonly test: string;
  readonly node: NodeId;
}

/** Scans one test's trace event by event. Subclasses collect their observations in public array fields. */
export abstract class TraceReader<Types extends ProtocolTypes = ProtocolTypes> {
  readonly #test: string;

  constructor(test: string) {
    this.#test = test;
  }

  abstract read(event: TypedEvent<Types>): void;
  /** Called after the last event, to record anything that was still outstanding. */
  end?(): void;

  protected at(node: NodeId): ObservationSite {
    return { test: this.#test, node };
  }
}

type Lists<Observations> = { readonly [Name in keyof Observations]: readonly unknown[] };

/** Runs a new reader over each trace and concatenates the observations field by field. */
export function readAll<Observations extends Lists<Observations>>(
  traces: readonly TestTrace[],
  Reader: new (test: string) => Observations & TraceReader,
): Observations {
  const readers = traces.map(([test, events]) => {
    const reader = new Reader(test);
    for (const event of events) reader.read(event);
    reader.end?.();
    return reader;
  });
  // Take the field names from an unused reader, so that the lists exist even without traces.
  const names = Object.keys(new Reader('')) as (keyof Observations)[];
  return Object.fromEntries(
    names.map((name) => [name, readers.flatMap((reader) => reader[name])]),
  ) as unknown as Observations;
}
