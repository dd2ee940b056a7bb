import type { Message } from '../node/node.ts';
import type { Departure, StateCopy, TraceEvent } from '../trace/events.ts';

export type StepEvent = Extract<TraceEvent, { kind: 'step' }>;

/** How a protocol's states and messages are told. What is another protocol's is undefined in words, or changes nothing. */
export interface Lore {
  /** Fields whose changes `changes` tells. */
  readonly toldFields: readonly string[];
  /** Fields in which code keeps what it likes, as it likes: two programs can't be compared by them. */
  readonly freeFields: readonly string[];
  /** A field's value in words, where it has a shape that not everybody gives it, or one too long to show. */
  readonly value?: (field: string, value: unknown) => string | undefined;
  /** A node's persistent state in a few words. */
  readonly disk: (state: StateCopy) => string;
  /** The lines that tell what a step changed. */
  readonly changes: (event: StepEvent) => string[];
  /** Returns the changed field that labels the step in a diagram. By default the last line of `changes` is the label. */
  readonly headlineField?: (event: StepEvent) => string | undefined;
  /** Whether a step belongs into the short story of a run. */
  readonly isTurningPoint: (event: StepEvent) => boolean;
  /** Whether all it says is that things went well: a story of getting stuck does without. */
  readonly isProgress?: (event: StepEvent) => boolean;
  /** What a step counts as, for whoever asks how far a suite got. */
  readonly reached: (event: StepEvent) => string[];
  /** The same of a message that leaves a node. */
  readonly sent?: (message: Message) => string[];
  readonly message: (message: Message) => string | undefined;
  readonly reply?: (request: Message, reply: unknown) => string | undefined;
  /** What a client asks, and what it hears. */
  readonly request?: (message: unknown) => string | undefined;
  readonly answer?: (reply: unknown) => string | undefined;
  /** A request that each design may serve in its own way, such as a read: of that, only the answer can be compared. */
  readonly isServedFreely?: (message: unknown) => boolean;
  /** A request that a server may hand on to another in the place of serving it: no other design says what it should have done then. */
  readonly mayBeHandedOn?: (message: unknown) => boolean;
  /** A message that only other designs know, such as a pre-vote: where one is sent or handled, what the reference does is no measure. */
  readonly isForeign?: (message: unknown) => boolean;
  /** How what a client among the nodes was asked to do has ended. */
  readonly outcome?: (answer: unknown) => string | undefined;
  /** What a node does with an entry. */
  readonly applied?: (departure: Extract<Departure, { kind: 'apply' }>) => string | undefined;
}
