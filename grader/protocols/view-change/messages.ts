import { isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { isPbftMessage, type PbftPrepare, type PbftRequest, type PrePrepare } from '../pbft/messages.ts';

/** A pre-prepare whose request may be the null request. Its digest is `ctx.digest(request)` in either case. */
export interface ViewPrePrepare extends Omit<PrePrepare, 'request'> {
  readonly request: Signed<PbftRequest> | null;
}

/** The proof that a request prepared. Castro & Liskov 1999, §4.4. */
export interface PreparedCertificate {
  readonly prePrepare: Signed<ViewPrePrepare>;
  readonly prepares: readonly Signed<PbftPrepare>[];
}

/** The replicated state: the store, and each client's last executed request. */
export interface ServiceState {
  machine: Record<string, Plain>;
  sessions: Record<NodeId, { readonly timestamp: number; readonly result: Plain }>;
}

/** A replica's digest of its service state after executing `seq`. §4.3. */
export interface CheckpointVote {
  readonly type: 'checkpoint';
  readonly seq: number;
  readonly digest: string;
}

/** A checkpoint that 2f + 1 replicas have signed. It includes the state, which the paper transfers separately. */
export interface StableCheckpoint {
  readonly seq: number;
  readonly service: ServiceState;
  readonly proof: readonly Signed<CheckpointVote>[];
}

/** Announces that its signer has left all views below `view`. §4.4. */
export interface ViewChange {
  readonly type: 'view-change';
  readonly view: number;
  readonly checkpoint: StableCheckpoint;
  /** The paper's P, in any order. */
  readonly prepared: readonly PreparedCertificate[];
}

/** The message by which the primary of `view` starts that view. §4.4. */
export interface NewView {
  readonly type: 'new-view';
  readonly view: number;
  /** The paper's V. */
  readonly viewChanges: readonly Signed<ViewChange>[];
  /** The paper's O, by ascending sequence number. */
  readonly prePrepares: readonly Signed<ViewPrePrepare>[];
}

// These guards check only the shape of a message, not its signatures or claims.

function hasShape(
  value: unknown,
  type: string,
  ...integers: readonly string[]
): value is Readonly<Record<string, unknown>> {
  return (
    isRecord(value) &&
    value['type'] === type &&
    typeof value['signer'] === 'string' &&
    integers.every((field) => Number.isSafeInteger(value[field]))
  );
}

const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);

const isPrePrepare = (value: unknown): boolean =>
  hasShape(value, 'pre-prepare', 'view', 'seq') && (value['request'] === null || isPbftMessage(value));

const isCertificate = (value: unknown): boolean =>
  isRecord(value) &&
  isPrePrepare(value['prePrepare']) &&
  isListOf(value['prepares'], (one) => hasShape(one, 'prepare', 'view', 'seq'));

export function isCheckpointVote(value: unknown): value is Signed<CheckpointVote> {
  return hasShape(value, 'checkpoint', 'seq');
}

export function isViewChange(value: unknown): value is Signed<ViewChange> {
  if (!hasShape(value, 'view-change', 'view')) return false;
  const { checkpoint, prepared } = value;
  return isRecord(checkpoint) && isListOf(checkpoint['proof'], isCheckpointVote) && isListOf(prepared, isCertificate);
}

export function isNewView(value: unknown): value is Signed<NewView> {
  return (
    hasShape(value, 'new-view', 'view') &&
    isListOf(value['viewChanges'], isViewChange) &&
    isListOf(value['prePrepares'], isPrePrepare)
  );
}

export function isViewChangeOrNewView(message: unknown): message is Signed<ViewChange> | Signed<NewView> {
  return isViewChange(message) || isNewView(message);
}
