/**
 * The contract of task 15: what comparison.ts must export. Don't edit this file.
 * The steps are those of README.md. A function may be async only if its return type includes `Promise`.
 */
export interface Exports {
  /** Translates Raft's messages into a form that both stacks share. `readMessage` does the parsing. */
  readonly raft: {
    /** Step 1. Returns the message's purpose: 'election', 'replication' or 'heartbeat'. */
    kindOf(sent: Sent): MessageKind;

    /** Step 2. Returns the log entries in the message itself. */
    entriesIn(sent: Sent): readonly Carried[];

    /** Step 2. Returns the term of a RequestVote. Returns `undefined` for a pre-vote and for all other messages. */
    attemptIn(sent: Sent): Plain | undefined;
  };

  /** Translates the messages of Multi-Paxos into the same form. `readMessage` does the parsing. */
  readonly multiPaxos: {
    /** Step 1. Returns the message's purpose: 'election', 'replication' or 'heartbeat'. */
    kindOf(sent: Sent): MessageKind;

    /** Step 2. Returns the log entries in the message itself. */
    entriesIn(sent: Sent): readonly Carried[];

    /** Step 2. Returns the ballot of a `prepare`. Returns `undefined` for all other messages. */
    attemptIn(sent: Sent): Plain | undefined;
  };

  /**
   * Steps 3 and 4. The grader calls it with the trace of one run, and so does your `runComparison`. Returns the
   * metrics of the run's steady phase and of its leader change. `phasesOf` splits the trace.
   */
  measure(trace: RunTrace): Measures;

  /**
   * Steps 5 and 6. The grader calls it with the conditions and the seeds. Returns a report with both stacks' metrics
   * and your claims. `benchmarkStack` runs a stack, and `buildReport` assembles the report.
   */
  runComparison(options: ComparisonOptions, lab: Lab): Promise<Report> | Report;
}

/*
 * Exact definitions of the metrics, for code that reads a trace without the lesson's helpers. Don't round any number.
 *
 * **Messages.** A message is a request or reply that one server sends to another. Every `sent` event counts as one
 * message, including repeats and lost messages. Step 1 of the lesson defines its kind, and `readMessage` its entries.
 * An entry's stamp is its term or ballot.
 *
 * **The steady phase** runs from the first `asked` event to the `deafened` event. An entry counts as committed if it
 * has an `answered` event with `ok` in this phase. Every trace has at least one such entry. The committed commands are
 * the sum of `commands` over these entries. Count only the messages of this phase.
 *
 * - `messagesPerCommand`: the number of replication messages, divided by the committed commands.
 * - `bytesPerCommand`: the `bytes` of the replication messages, divided by the committed commands.
 * - `heartbeatsPerCommand`: the number of heartbeat messages, divided by the committed commands.
 * - `roundTripsToCommit`: the mean time from `asked` to `answered` per committed entry, divided by `roundTripMs`.
 *
 * **The leader change** starts with the `crashed` event. It ends with the first `answered` event with `ok` for an entry
 * whose `asked` event comes after the crash. The phase includes these two events, and the events between them in the
 * trace. Select the events by their position, not by their time.
 *
 * - `messages`: the number of election and replication messages in this phase.
 * - `entriesCarried`: the number of entries in these messages. An entry counts each time it is sent.
 * - `entriesInElections`: like `entriesCarried`, but only for the election messages.
 * - `electionsTried`: the number of different pairs of a sender and the term or ballot for which it requests votes or
 *   promises in this phase. A pre-vote is an election message, but doesn't count here.
 * - `entriesRestamped`: the number of different positions (indices or slots) at which the messages of this phase carry
 *   a re-stamped entry. An entry is re-stamped if messages before the crash carried the same command at the same
 *   position at least once, but never with this entry's stamp. Ignore entries without a stamp, before the crash too.
 * - `uncommitted`: the number of entries that, at the crash, have an `asked` event but no `answered` event with `ok`.
 * - `msToNewCommit`: the virtual milliseconds from the first event of this phase to the last.
 *
 * **Proxies.** Compute each proxy once per stack, from all the traces of that stack.
 *
 * - `messageTypes`: the number of different `type`s among the sent requests. Replies don't count.
 * - `durableFields`: the number of fields that a server keeps on disk, which a trace lists in `durableFields`.
 * - `handlers`: the number of different pairs of `what` and `name` among the `handled` events.
 */

// The types of this task. You can import them from the module #harness. Open the named file to see their fields.

// Declared in grader/protocols/comparison/lab.ts
export type {
  Faults, // the faults that are injected into a run
  Lab, // the simulator
  LabEvent, // an event of a trace
  RunRequest, // the argument of `lab.run`
  RunSpec, // the settings of one run
  RunTrace,
  Sent, // the event for a sent request or reply
  Stack, // the protocol that a run uses
  Tuning, // the batch size, timeouts and delays
  Workload, // how many entries clients submit, and how often
} from '#harness';

// Declared in grader/protocols/comparison/helpers/read-message.ts
export type {
  MessageFacts, // the result of `readMessage`
} from '#harness';

// Declared in grader/protocols/comparison/helpers/phases.ts
export type {
  PhaseMessage, // a message of a phase
  RunPhase, // each of the phases that `phasesOf` returns
} from '#harness';

// Declared in grader/protocols/comparison/helpers/benchmark.ts
export type {
  SamplePair, // one metric in the two runs of one seed
} from '#harness';

// Declared in grader/protocols/comparison/parts.ts
export type {
  ComparisonPart, // equivalent to Exports
} from '#harness';

// Declared in grader/protocols/comparison/replicated-log.ts
export type {
  Carried, // a log entry in a message
  MessageKind,
  ReplicatedLog, // the type of `raft` and `multiPaxos`
} from '#harness';

// Declared in grader/protocols/comparison/report.ts
export type {
  ChangeMetric, // the name of a metric of the leader change
  Claim, // a statement that compares the stacks on one metric
  ComparisonOptions,
  Figure, // one metric of one stack, over all its runs
  Measures, // the metrics of one run
  MetricName, // a metric's key in a report, such as 'change.messages'
  ProxyMetric, // the name of a proxy
  Relation, // how Raft compares: less, more, same or mixed
  Report,
  StackReport,
  SteadyMetric, // the name of a metric of the steady phase
} from '#harness';

// Declared in grader/harness/node/node.ts
export type {
  Message, // plain data with a `type`
} from '#harness';

// Declared in grader/harness/node/plain.ts
export type {
  Plain, // plain data: primitives, arrays, objects, Maps and Sets
} from '#harness';

// The signatures above use these types.
import type { Carried, ComparisonOptions, Lab, Measures, MessageKind, Plain, Report, RunTrace, Sent } from '#harness';
