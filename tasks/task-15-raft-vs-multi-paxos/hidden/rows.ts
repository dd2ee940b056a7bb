import { canonicalText, measureRow, type Row } from '#harness/suite';
import type { MessageKind, MetricName, Plain, Sent } from '#tasks/task-15-raft-vs-multi-paxos';
import { assertPossibleRun } from './possible-run.ts';

export type Fields = Readonly<Record<string, Plain>>;

export const command = (number: number): Plain => ({
  op: 'put',
  key: 'x',
  value: [`command ${number}`],
  clientId: `client-${number}`,
  seq: 1,
});

export const noop: Plain = { op: 'noop' };

export const sentRequest = (from: string, to: string, message: Fields, bytes = 100): Sent => ({
  kind: 'sent',
  at: 0,
  from,
  to,
  message,
  bytes,
});

export const sentReply = (request: Sent, message: Fields, bytes = 40): Sent => ({
  kind: 'sent',
  at: 0,
  from: request.to,
  to: request.from,
  message,
  request: request.message as Sent['request'] & object,
  bytes,
});

export function kindRow(
  stack: 'raft' | 'multiPaxos',
  name: string,
  sent: Sent,
  kind: MessageKind,
  because: string,
): Row {
  return { name, calls: [{ call: `${stack}.kindOf`, with: sent }], returns: kind, because };
}

export function attemptRow(
  stack: 'raft' | 'multiPaxos',
  name: string,
  sent: Sent,
  attempt: Plain | undefined,
  because: string,
): Row {
  // `returns` cannot express an expected result of undefined.
  return {
    name,
    calls: [{ call: `${stack}.attemptIn`, with: sent }],
    ...(attempt === undefined
      ? {
          check: (outcomes) =>
            outcomes.at(-1)?.result === undefined
              ? undefined
              : `attemptIn returned ${canonicalText(outcomes.at(-1)?.result)}; expected undefined`,
        }
      : { returns: attempt }),
    because,
  };
}

/** Builds a row that calls `measure`. `explains` lists the metrics that its reason is about, if not all. */
export function metricsRow({
  explains,
  ...example
}: Parameters<typeof measureRow>[0] & { readonly explains?: readonly MetricName[] }): Row {
  assertPossibleRun(example.name, example.trace);
  return { ...measureRow(example), ...(explains && { explains }) };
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
