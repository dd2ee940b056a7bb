import type { Message } from '../node/node.ts';
import type { EmittedEffect } from '../trace/events.ts';
import type { ProtocolTypes, StepEvent } from '../trace/typed-events.ts';
import type { DiagramAdapter } from './diagram-adapter.ts';
import type { StateChange } from './state-change.ts';

/** A reply that is unclear by itself also names its request. Reports omit that where they have just shown it. */
export type ReplyText = string | { readonly text: string; readonly request: string };

export interface DigestedValue {
  /** The message itself, or one of its fields. */
  readonly value: unknown;
  /** Such as `C1's request 1`. */
  readonly name: string;
  /** What the name leaves out, such as the request's operation. */
  readonly content?: string;
}

/**
 * A protocol's words for its states and messages, from which stories, transcripts and diagrams are built. For another
 * protocol's data, its functions return undefined or an empty list.
 */
export interface ProtocolAdapter<Types extends ProtocolTypes = ProtocolTypes> extends Omit<DiagramAdapter, 'applied'> {
  /** The state fields that `changes` reports. */
  readonly toldFields: readonly string[];
  /** State fields with implementation-defined contents. They are ignored when two solutions are compared. */
  readonly freeFields: readonly string[];
  /** The free fields, apart from `own`, whose shape the submission chooses. The reference can't read them. */
  readonly privateFields?: readonly string[];
  /** If the submission designs its whole state: the fields that a crash loses, which take the place of `own`. */
  readonly scratchFields?: (state: Types['state']) => readonly string[];
  /** State fields that the node adds to the submission's own. No report shows them. */
  readonly hiddenFields?: readonly string[];
  /** A condensed transcript omits the middle of a step's effects if there are more than this. */
  readonly effectsMax?: number;
  /** Formats a field whose representation varies between solutions, or is too long to show. */
  readonly value?: (field: string, value: unknown) => string | undefined;
  /** Formats an object for which the protocol has a notation, such as a ballot. It must show all but a signature. */
  readonly notation?: (value: Readonly<Record<string, unknown>>) => string | undefined;
  /** Returns the value in a message that others refer to by digest, so that a table's failure can name the digest. */
  readonly digested?: (message: Message) => DigestedValue | undefined;
  /** Summarizes a node's persistent state. */
  readonly disk: (state: Types['disk']) => string;
  /** Lists the changes of persistent fields that a crash loses. The default shows memory and disk in full. */
  readonly unwritten?: (state: Types['state'], disk: Types['disk']) => string[];
  /** Set if the protocol's nodes have no disk, so that a restart is described without one. */
  readonly isDiskless?: true;
  /** Describes a step's state changes. */
  readonly changes: (event: StepEvent<Types>) => readonly StateChange[];
  /** Describes fewer changes for a short report, but all those of the fields and keys in `names`. */
  readonly briefChanges?: (event: StepEvent<Types>, names: readonly string[]) => readonly StateChange[];
  /** With `briefChanges`: the field whose new value the step's `outcomes` already give. */
  readonly fieldInOutcomes?: (event: StepEvent<Types>) => string | undefined;
  /**
   * Describes the changes that `changes` omits, for a full transcript. A summary then skips a step that has only these.
   * The default is the raw value of each changed field that is not in `toldFields`.
   */
  readonly rawChanges?: (event: StepEvent<Types>) => readonly StateChange[];
  /** Returns the changed field that labels the step in a diagram. The default label is the last of `changes`. */
  readonly headlineField?: (event: StepEvent<Types>) => string | undefined;
  /** Whether a step is important enough for the summary of a run. */
  readonly isTurningPoint: (event: StepEvent<Types>) => boolean;
  /** Whether a step only shows normal progress. The summary of a stalled run omits such steps. */
  readonly isProgress?: (event: StepEvent<Types>) => boolean;
  /** Returns the names of the coverage counters that a step increments, such as `elections won`. */
  readonly reached: (event: StepEvent<Types>) => string[];
  /** Returns the names of the coverage counters that a sent message increments. */
  readonly sent?: (message: Message) => string[];
  /** `sender` is given if the reader already knows it, so that its signature needs no mention. */
  readonly message: (message: Message, sender?: string) => string | undefined;
  readonly reply?: (request: Message, reply: unknown) => ReplyText | undefined;
  /** `request` formats a client's request, and `answer` the reply to it. */
  readonly request?: (message: unknown) => string | undefined;
  readonly answer?: (reply: unknown) => string | undefined;
  /** Words a timer whose name is a code, such as `prevote timeout of round 1`. */
  readonly timeout?: (timer: string, state: Types['state']) => string | undefined;
  /** Whether solutions may serve this request in different ways, as with a read. Only the reply is compared then. */
  readonly isServedFreely?: (message: unknown) => boolean;
  /** Whether a server may forward this request. A step that forwards it is not compared with the reference solution. */
  readonly mayBeHandedOn?: (message: unknown) => boolean;
  /**
   * Whether the reference never uses this message, as with a pre-vote. Steps that send or handle it are not compared
   * with the reference.
   */
  readonly isForeign?: (message: unknown) => boolean;
  /** Formats the outcome of a client node's operation. */
  readonly outcome?: (answer: unknown) => string | undefined;
  /** Describes the application of an entry, as a phrase that follows the node's name. */
  readonly applied?: (effect: Extract<EmittedEffect, { kind: 'apply' }>) => string | undefined;
  /** Likewise, but only in a story's sentence, and only if no protocol's `applied` has words for the entry. */
  readonly appliedOutcome?: DiagramAdapter['applied'];
  /** Likewise for a value that the node passes to `ctx.decide`. */
  readonly decided?: (value: unknown) => string | undefined;
}

/** Returns a suffix such as ` by S2`, unless the reader knows that the signer sent the message. */
export function signatureText(signer: string, sender: string | undefined): string {
  return signer === sender ? '' : ` by ${signer}`;
}
