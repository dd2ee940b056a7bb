/**
 * The contract of task 15. Read-only: what comparison.ts must export, the types it works with, and
 * what each number means. The types themselves, with their units, are documented in #harness.
 *
 * **Messages.** Each request or reply that one server sends to another is a message, and it counts each time that it is
 * sent (`sent` in the trace), whether it arrives or not. Its kind says what it is for:
 *
 * | kind | what it does | Raft | Multi-Paxos |
 * |---|---|---|---|
 * | `election` | asks for votes or promises | RequestVote | prepare |
 * | `replication` | brings an entry or a snapshot, or asks for entries | AppendEntries with entries, InstallSnapshot | accept, decide with a slot, catchUp |
 * | `heartbeat` | does none of these | AppendEntries without entries | heartbeat, decide without a slot (a watermark) |
 *
 * A reply has the kind of its request. These messages carry entries: an AppendEntries those in `entries`, an accept or a
 * decide its own, a promise those in `accepted` (each `{slot, n, v}`), a known those in `values` (each `{slot, v}`). A
 * snapshot doesn't count as an entry.
 *
 * **The steady stretch** of a trace lasts from the first `asked` to `deafened`. Its numbers:
 *
 * - A *committed* entry is one whose client was answered `ok` in this stretch; `commands` counts the commands of those
 *   entries. Every trace has at least one.
 * - `messagesPerCommand`: messages of replication, divided by `commands`.
 * - `bytesPerCommand`: their `bytes`, divided by `commands`.
 * - `heartbeatsPerCommand`: heartbeats, divided by `commands`.
 * - `roundTripsToCommit`: the mean, over the committed entries, of the time from `asked` to `answered`, in `roundTripMs`.
 *
 * **The change** begins with `crashed` and ends with the first new commit: the first `answered` with `ok` of an entry
 * that was asked for after `crashed`. Both events belong to the change, and so does everything between them in the trace.
 * Messages that come earlier or later in the trace don't. Its numbers:
 *
 * - `uncommitted`: entries that were asked for before the change began, and not yet answered with `ok` by then.
 * - `messages`: messages of the kinds `election` and `replication`.
 * - `entriesCarried`: the entries in these messages, each counted as often as it is carried.
 * - `entriesInElections`: those of them that are in messages of the kind `election`.
 * - `entriesRestamped`: indices or slots at which one of these messages carries a command under a new stamp (term or
 *   ballot). The stamp is new if messages before the change carried the same command at the same index or slot, but
 *   only under other stamps. If none of them carried it there with a stamp, the index or slot doesn't count; nor do
 *   entries without a stamp (those in `known`).
 * - `electionsTried`: different pairs of a server and the term or ballot for which it asks for votes or promises.
 *   A pre-vote is a message of the kind `election`, but doesn't count here.
 * - `msToNewCommit`: virtual milliseconds from its first event to its last.
 *
 * **Proxies**, over all runs of a stack together:
 *
 * - `messageTypes`: different `type`s of requests that were sent.
 * - `durableFields`: fields on disk.
 * - `handlers`: different pairs of `what` and `name` among the `handled` events.
 *
 * No number is rounded.
 */
import type { ComparisonPart } from '#harness';

export type {
  Carried,
  ChangeMetric,
  Claim,
  ComparisonOptions,
  ComparisonPart,
  Faults,
  Figure,
  Lab,
  LabEvent,
  Measures,
  Message,
  MessageKind,
  MetricName,
  Plain,
  ProxyMetric,
  Relation,
  ReplicatedLog,
  Report,
  RunRequest,
  RunSpec,
  RunTrace,
  Sent,
  Stack,
  StackReport,
  SteadyMetric,
  Tuning,
  Workload,
} from '#harness';

/**
 * `comparison.ts` exports `raft` and `multiPaxos`, which say what the messages of each stack are for; `measure`, a pure
 * function; and `runComparison`, which may be async.
 */
export type Exports = ComparisonPart;
