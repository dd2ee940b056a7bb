/** Until version 1.1, a protocol had a formatter and a diagram adapter, and its formatter returned finished lines. */
import type { Message } from '../node/node.ts';
import type { ProtocolTypes, StepEvent } from '../trace/typed-events.ts';
import type { DigestedValue, ProtocolAdapter } from './adapter.ts';
import type { DiagramAdapter } from './diagram-adapter.ts';
import type { ProtocolPresentation } from './presentation.ts';

// Third-party protocols import these from here.
export type { DigestedValue, StepEvent };

interface LineFormats<Types extends ProtocolTypes> {
  readonly changes: (event: StepEvent<Types>) => string[];
  readonly briefChanges?: (event: StepEvent<Types>, names: readonly string[]) => string[];
  readonly rawChanges?: (event: StepEvent<Types>) => string[];
  readonly message: (message: Message) => string | undefined;
  readonly reply?: (request: Message, reply: unknown) => string | undefined;
}

/** Superseded by `ProtocolAdapter`. */
export interface TraceFormatter<Types extends ProtocolTypes = ProtocolTypes>
  extends
    LineFormats<Types>,
    Omit<
      ProtocolAdapter<Types>,
      keyof LineFormats<Types> | Exclude<keyof DiagramAdapter, 'applied'> | 'appliedOutcome'
    > {}

/** Superseded by `ProtocolPresentation`. */
export interface Presentation extends Omit<ProtocolPresentation, 'adapter'> {
  readonly formatter: TraceFormatter;
  readonly diagram: DiagramAdapter;
  /** @deprecated Has no effect, because only the selected events are described. */
  readonly stallEventsMax?: number;
}

/** A presentation with the field names of the first release. */
export interface Telling {
  readonly knows: Presentation['recognizes'];
  readonly lore: TraceFormatter;
  readonly look: DiagramAdapter;
  readonly read: NonNullable<Presentation['observe']>;
}
