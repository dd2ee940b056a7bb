import { pbftMessages, putOp, requestOf, signedBy, type Call } from '#harness/suite';
import type { NodeId, PbftReply, PbftRequest, Plain, Signed } from '#tasks/task-17-pbft';

export const fourReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
export const sevenReplicas: readonly NodeId[] = [...fourReplicas, 'S5', 'S6', 'S7'];
/** f = 10, so a quorum is 21. */
export const thirtyOneReplicas: readonly NodeId[] = Array.from({ length: 31 }, (_, i) => `S${i + 1}`);

/** Two competing requests for sequence number 1 of view 0. */
export const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];

/** Builders of the pre-prepare, prepares and commits for those requests. */
export const [a, b] = [pbftMessages(requestA), pbftMessages(requestB)];

/** Two requests of one client. As strings, their timestamps would compare the other way round. */
export const [request9, request10] = [requestOf('C1', 9), requestOf('C1', 10)];

/** Like `a`, for another sequence number or view. */
export const messagesAt = (seq: number, view = 0) => pbftMessages(requestA, { seq, view });

export const bAtSeq2 = pbftMessages(requestB, { seq: 2 });

/** Changes the operation, and keeps the signature. */
export const tampered = (request: Signed<PbftRequest>): Signed<PbftRequest> => ({
  ...request,
  op: putOp('x', 'other'),
});

export const deliverRequest = (message: unknown): Call => ({ call: 'onRequest', with: message });
export const deliverPrePrepare = (message: unknown): Call => ({ call: 'onPrePrepare', with: message });
export const deliverPrepare = (message: unknown): Call => ({ call: 'onPrepare', with: message });
export const deliverCommit = (message: unknown): Call => ({ call: 'onCommit', with: message });

export const prePrepareA = deliverPrePrepare(a.prePrepare());

/** Delivers prepares for request A. Many rows include S1, because a solution may expect a prepare from the primary. */
export const preparesBy = (...replicas: readonly NodeId[]): readonly Call[] =>
  replicas.map((id) => deliverPrepare(a.prepare(id)));

/** Delivers commits for request A. */
export const commitsBy = (...replicas: readonly NodeId[]): readonly Call[] =>
  replicas.map((id) => deliverCommit(a.commit(id)));

/** Delivers prepares for request A from all of S2's peers. */
export const preparesByAllPeers = (view: number, seq: number): readonly Call[] =>
  ['S1', 'S3', 'S4'].map((id) => deliverPrepare(pbftMessages(requestA, { view, seq }).prepare(id)));

/** Delivers the pre-prepare of view 1, whose primary is S2, and then prepares from `replicas`. */
export const viewOneCalls = (...replicas: readonly NodeId[]): readonly Call[] => [
  deliverPrePrepare(messagesAt(1, 1).prePrepare('S2')),
  ...replicas.map((id) => deliverPrepare(messagesAt(1, 1).prepare(id))),
];

/** Returns calls that deliver votes for request A that name `replica`, but are signed by `signer`. */
export const impersonatedVotes = (signer: NodeId, replica: NodeId) => ({
  prepare: deliverPrepare(signedBy(signer, { ...a.prepare(replica) })),
  commit: deliverCommit(signedBy(signer, { ...a.commit(replica) })),
});

/** The replicas in whose names S7 forges votes. */
export const victims: readonly NodeId[] = ['S3', 'S4', 'S5', 'S6'];

/** Delivers all messages that S2 needs to prepare `request` at `seq`. S1 must be the view's primary. */
export function prepareCalls(request: Signed<PbftRequest>, seq: number, view = 0): readonly Call[] {
  const messages = pbftMessages(request, { seq, view });
  return [
    deliverPrePrepare(messages.prePrepare('S1')),
    ...['S1', 'S3'].map((id) => deliverPrepare(messages.prepare(id))),
  ];
}

/** Delivers all messages that S2 needs to commit `request` at `seq`. */
export function commitCalls(request: Signed<PbftRequest>, seq: number, view = 0): readonly Call[] {
  const messages = pbftMessages(request, { seq, view });
  return [...prepareCalls(request, seq, view), ...['S1', 'S3', 'S4'].map((id) => deliverCommit(messages.commit(id)))];
}

/**
 * Delivers the votes that commit sequence number 1 at the primary. A primary may delay further requests until then
 * (Castro & Liskov 1999, §4.2).
 */
export const backupVotes = (request: Signed<PbftRequest>): readonly Call[] =>
  ['S2', 'S3'].flatMap((id) => [
    deliverPrepare(pbftMessages(request).prepare(id)),
    deliverCommit(pbftMessages(request).commit(id)),
  ]);

/** A reply that `by` has signed. By default it is in the signer's own name, and for request 3 of C1. */
export type ReplySpec = Partial<PbftReply> & { readonly by: NodeId; readonly result: Plain };

export const deliverReply = ({ by: signer, ...fields }: ReplySpec): Call => ({
  call: 'onReply',
  with: signedBy(signer, { type: 'reply', view: 0, timestamp: 3, client: 'C1', replica: signer, ...fields }),
});

/** Delivers S2's reply, with its result changed to "ok" after signing. */
export const tamperedReply: Call = {
  call: 'onReply',
  with: { ...(deliverReply({ by: 'S2', result: 'no' }).with as object), result: 'ok' },
};
