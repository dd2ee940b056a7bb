import { digest, drawSubset, initialCheckpoint, isEqual, primaryOf } from '#harness/suite';
import { replicasOf, requestOf, shuffled, signedBy } from '#harness/suite';
import type { Random } from '#harness/suite';
import type { Assignment, NewView, NodeId, PbftPrepare, PreparedCertificate } from '#tasks/electives/view-change';
import type { Signed, StableCheckpoint, ViewChange, ViewPrePrepare } from '#tasks/electives/view-change';

type Request = Assignment['request'];

/** The first requests of three clients. */
export const [A, B, C] = [requestOf('C1', 1), requestOf('C2', 1), requestOf('C3', 1)];

function requestName(request: unknown): string {
  if (request === null || request === undefined) return String(request);
  return Object.entries({ A, B, C }).find(([, known]) => isEqual(known, request))?.[0] ?? 'an unknown request';
}

/** Changes a message and signs it again. */
export const changeAndSign = <T extends object>(
  message: Signed<T>,
  change: Partial<NoInfer<T>>,
  signer = message.signer,
): Signed<T> => signedBy(signer, { ...message, ...change });

export const forged = <T extends object>(message: Signed<T>): Signed<T> => ({ ...message, signature: 'forged' });

/** Builds valid messages for a cluster of 3f + 1 replicas. */
export class Cluster {
  readonly f: number;
  readonly quorum: number;
  readonly servers: readonly NodeId[];

  constructor(f: number) {
    this.f = f;
    this.quorum = 2 * f + 1;
    this.servers = replicasOf(3 * f + 1);
  }

  primary(view: number): NodeId {
    return primaryOf(view, this.servers.length);
  }

  /** The primary of `view` and its 2f successors. */
  quorumOf(view: number): NodeId[] {
    return Array.from({ length: this.quorum }, (_, i) => this.primary(view + i));
  }

  prePrepare(view: number, seq: number, request: Request): Signed<ViewPrePrepare> {
    return signedBy(this.primary(view), { type: 'pre-prepare', view, seq, request, digest: digest(request) });
  }

  prepare({ view, seq, digest: requestDigest }: ViewPrePrepare, replica: NodeId): Signed<PbftPrepare> {
    return signedBy(replica, { type: 'prepare', view, seq, digest: requestDigest, replica });
  }

  certificate(view: number, seq: number, request: Request, prepareCount = 2 * this.f): PreparedCertificate {
    const prePrepare = this.prePrepare(view, seq, request);
    return {
      prePrepare,
      prepares: Array.from({ length: prepareCount }, (_, i) =>
        this.prepare(prePrepare, this.primary(view + this.servers.length - 1 - i)),
      ),
    };
  }

  checkpoint(seq: number): StableCheckpoint {
    if (seq === 0) return initialCheckpoint();
    const { service } = initialCheckpoint();
    return {
      seq,
      service,
      proof: this.quorumOf(0).map((id) => signedBy(id, { type: 'checkpoint', seq, digest: digest(service) })),
    };
  }

  viewChange(
    from: NodeId,
    view: number,
    prepared: readonly PreparedCertificate[] = [],
    checkpointSeq = 0,
  ): Signed<ViewChange> {
    return signedBy(from, { type: 'view-change', view, checkpoint: this.checkpoint(checkpointSeq), prepared });
  }

  newView(view: number, viewChanges: readonly Signed<ViewChange>[], plan = expectedPlan(viewChanges)): Signed<NewView> {
    const prePrepares = plan.map(({ seq, request }) => this.prePrepare(view, seq, request));
    return signedBy(this.primary(view), { type: 'new-view', view, viewChanges, prePrepares });
  }

  /** Draws the VIEW-CHANGEs of a quorum. The last message has a certificate above every checkpoint. */
  drawViewChanges(random: Random, view: number): Signed<ViewChange>[] {
    const base = random.pick([0, 4, 96]);
    const requests = shuffled([A, B, C, null], random);
    const certificate = (seq: number): PreparedCertificate => {
      const preparedView = random.between(Math.max(0, view - 3), view - 1);
      return this.certificate(
        preparedView,
        seq,
        requests[(seq + preparedView) % 4] ?? (preparedView === 0 ? A : null),
        random.pick([2, 3]) * this.f,
      );
    };
    return this.quorumOf(view).map((id, i) => {
      const checkpointSeq = base + random.pick([0, 4]);
      const offsets = [...drawSubset(random, [1, 4, 5, 7]), ...(i === 2 * this.f ? [6] : [])];
      const seqs = offsets.map((offset) => base + offset).filter((seq) => seq > checkpointSeq);
      return this.viewChange(id, view, shuffled(seqs, random).map(certificate), checkpointSeq);
    });
  }
}

export const [four, seven] = [new Cluster(1), new Cluster(2)];

/** `certificate(view, seq, request)` builds a prepared certificate in the cluster of four. */
export const certificate = four.certificate.bind(four);

/** Returns the VIEW-CHANGEs of S3, S4 and S1 for view 2, each with its own certificates and checkpoint. */
export const quorumWith = (
  prepared: readonly (readonly PreparedCertificate[])[],
  checkpoints: readonly number[] = [],
) => four.quorumOf(2).map((id, i) => four.viewChange(id, 2, prepared[i], checkpoints[i]));

/** Returns what a correct primary proposes after these VIEW-CHANGEs. */
export function expectedPlan(viewChanges: readonly ViewChange[]): Assignment[] {
  const newestFirst = viewChanges
    .flatMap(({ prepared }) => prepared.map(({ prePrepare }) => prePrepare))
    .sort((a, b) => b.view - a.view);
  const first = 1 + Math.max(0, ...viewChanges.map(({ checkpoint }) => checkpoint.seq));
  const length = Math.max(0, ...newestFirst.map(({ seq }) => seq - first + 1));
  return Array.from({ length }, (_, i) => ({
    seq: first + i,
    request: newestFirst.find(({ seq }) => seq === first + i)?.request ?? null,
  }));
}

export const formatPlan = (plan: readonly (Partial<Assignment> | null)[]): string =>
  `[${plan.map((assignment) => `${assignment?.seq}: ${requestName(assignment?.request)}`).join(', ')}]`;

export const formatCertificates = (prepared: readonly PreparedCertificate[]): string =>
  `[${prepared.map(({ prePrepare: { seq, request, view } }) => `${seq}: ${requestName(request)} in view ${view}`).join(', ')}]`;

export const formatViewChange = ({ signer, view, checkpoint, prepared }: Signed<ViewChange>): string =>
  `${signer} for view ${view}: checkpoint ${checkpoint.seq}, prepared ${formatCertificates(prepared)}`;
