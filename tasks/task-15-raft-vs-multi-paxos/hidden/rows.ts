import { canonicalText, measureRow, type Row } from '#harness/suite';
import type { MessageKind, MetricName, Plain, Sent } from '#tasks/task-15-raft-vs-multi-paxos';
import { assertPossibleRun } from './checks.ts';

interface MessageExample extends Pick<Row, 'name' | 'because'> {
  /** The export whose function the row calls. */
  readonly stack: 'raft' | 'multiPaxos';
  readonly sent: Sent;
}

/** `kindOf` must return `kind` for the message. */
export function kindRow({ stack, sent, kind, ...row }: MessageExample & { readonly kind: MessageKind }): Row {
  return { ...row, calls: [{ call: `${stack}.kindOf`, with: sent }], returns: kind };
}

/** `attemptIn` must return `attempt`: the message's term or ballot, or undefined if it starts no election. */
export function attemptRow({
  stack,
  sent,
  attempt,
  ...row
}: MessageExample & { readonly attempt: Plain | undefined }): Row {
  // `returns` cannot express an expected result of undefined.
  return {
    ...row,
    calls: [{ call: `${stack}.attemptIn`, with: sent }],
    ...(attempt === undefined
      ? {
          check: (outcomes) =>
            outcomes.at(-1)?.result === undefined
              ? undefined
              : `attemptIn returned ${canonicalText(outcomes.at(-1)?.result)}; expected undefined`,
        }
      : { returns: attempt }),
  };
}

type MetricsExample = Parameters<typeof measureRow>[0] & {
  readonly tags?: readonly string[];
  /** The metrics that `because` is about, if not all. */
  readonly explains?: readonly MetricName[];
};

/** For each of `metrics`, `measure` must return what the grader counts in the trace, which must be a possible run. */
export function metricsRow({ tags, explains, ...example }: MetricsExample): Row {
  assertPossibleRun(example.name, example.trace);
  return { ...measureRow(example), ...(tags && { tags }), ...(explains && { explains }) };
}

export const steadyMetrics: readonly MetricName[] = [
  'steady.messagesPerCommand',
  'steady.bytesPerCommand',
  'steady.heartbeatsPerCommand',
  'steady.roundTripsToCommit',
];

export const changeMetrics: readonly MetricName[] = [
  'change.messages',
  'change.entriesCarried',
  'change.entriesInElections',
  'change.entriesRestamped',
  'change.electionsTried',
  'change.msToNewCommit',
  'change.uncommitted',
];

export const perCommandMetrics = steadyMetrics.filter((name) => name.endsWith('PerCommand'));
