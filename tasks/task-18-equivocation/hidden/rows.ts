import { canonicalText, pbftRules, results, type Call, type Check, type Row } from '#harness/suite';
import type { Candidate, EvidenceState, NodeId } from '#tasks/task-18-equivocation';
import { a, deliver, forgedCommit, fourReplicas, observeCall } from './calls.ts';
import { realCommit, sevenReplicas, waitForTimers } from './calls.ts';
import type { Ballot } from './calls.ts';
import { checkCertified, checkDetected, checkForwarded, checkNoEvidence } from './checks.ts';
import { checkOnlyValidEvidence, checkReported, messagesTo } from './checks.ts';

type Case = Pick<Row<EvidenceState>, 'name' | 'tags' | 'because'>;

/** Builds a row for S2, by default in a cluster of four. */
export function replicaRow({
  servers = fourReplicas,
  state = {},
  check = () => undefined,
  ...row
}: Omit<Row<EvidenceState>, 'self' | 'check'> & { readonly check?: Check<EvidenceState> }): Row<EvidenceState> {
  return { ...row, self: 'S2', servers, state, check };
}

interface ObserveCase extends Case {
  readonly state?: Partial<EvidenceState>;
  readonly votes: readonly unknown[];
  readonly accuses: NodeId | null;
}

/** observe must return evidence against `accuses` for the last vote. If that is null, it must never return any. */
export function observeRow({ votes, accuses, ...fields }: ObserveCase): Row<EvidenceState> {
  const row = { ...fields, calls: votes.map(observeCall) };
  return accuses === null
    ? replicaRow({ ...row, check: checkNoEvidence })
    : replicaRow({ ...row, check: checkDetected(accuses, votes[0]), explains: ['no-evidence'] });
}

/** After the `exposing` calls have shown that S4 equivocates, a forged commit in its name must not become evidence. */
export function forgedAfterConflictRows(situation: string, exposing: readonly Call[]): readonly Row<EvidenceState>[] {
  return Object.entries({ after: [realCommit, forgedCommit], before: [forgedCommit, realCommit] }).map(
    ([order, received]) =>
      replicaRow({
        name: `${situation}, and a forged commit in its name arrives ${order} its real one`,
        calls: [...exposing, ...received.map(observeCall)],
        check: checkOnlyValidEvidence(exposing.length),
        because:
          'Verify every vote, even if its signer has equivocated. Other replicas reject evidence with a forged vote.',
      }),
  );
}

interface ReportCase extends Case {
  readonly messages: readonly unknown[];
  readonly accuses: readonly NodeId[];
}

/** One of seven replicas gets the messages. Its report must then have evidence against exactly `accuses`. */
export function reportRow({ messages, accuses, ...row }: ReportCase): Row<EvidenceState> {
  const calls = [...messages.map(deliver), { call: 'report' }];
  return replicaRow({
    ...row,
    servers: sevenReplicas,
    calls,
    check: checkReported(accuses),
    reasons: { 'invalid-report': 'A report may hold only evidence: two conflicting votes of one signer.' },
  });
}

interface ForwardingCase extends Omit<Case, 'because'> {
  readonly messages: readonly unknown[];
  readonly forwards: { readonly against: NodeId; readonly to: readonly NodeId[] };
}

/** One of seven replicas gets the messages. It must send the evidence to the listed peers, which can't have it yet. */
export function forwardingRow({ messages, forwards: { against, to }, ...row }: ForwardingCase): Row<EvidenceState> {
  return replicaRow({
    ...row,
    servers: sevenReplicas,
    calls: [...messages.map(deliver), waitForTimers],
    check: checkForwarded(against, to),
    because: 'A replica passes evidence on to all peers, whether it has found or adopted it.',
  });
}

/** Gives the messages to the solution as S3, and returns the distinct messages that it sends to S2. */
export async function relayedByS3(messages: readonly unknown[]): Promise<readonly unknown[]> {
  const atS3 = await results<EvidenceState>({
    rule: pbftRules.detection,
    self: 'S3',
    servers: sevenReplicas,
    state: {},
    calls: [...messages.map(deliver), waitForTimers],
  });
  return [...new Map(messagesTo('S2', atS3).map((message) => [canonicalText(message), message])).values()];
}

interface VerifyCase extends Case {
  readonly evidence: { readonly first: unknown; readonly second: unknown };
  readonly returns: boolean;
}

/** Given the evidence and no state, verifyEvidence must return `returns`. */
export function verifyRow({ evidence, ...row }: VerifyCase): Row<EvidenceState> {
  return replicaRow({ ...row, calls: [{ call: 'verifyEvidence', with: evidence, stateless: true }] });
}

interface CertificateCase extends Case {
  readonly servers?: readonly NodeId[];
  /** The calls before isCertified. */
  readonly before?: readonly Call[];
  /** Defaults to `committed`. */
  readonly phase?: Candidate['phase'];
  readonly votes: readonly Ballot[];
  readonly returns: boolean;
}

/** Asked whether the votes certify request A at sequence number 1, isCertified must return `returns`. */
export function certificateRow({
  before = [],
  phase = 'committed',
  votes,
  returns,
  ...row
}: CertificateCase): Row<EvidenceState> {
  const candidate: Candidate = { phase, view: 0, seq: 1, digest: a.digest, votes };
  return replicaRow({
    ...row,
    calls: [...before, { call: 'isCertified', with: candidate }],
    check: checkCertified(phase, returns),
    explains: ['certificate-missed', 'false-certificate'],
  });
}
