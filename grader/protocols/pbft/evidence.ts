import type { Eventually } from '../../harness/node/eventually.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Signed, SigningContext } from '../../harness/node/signing.ts';
import { isBallot, isPbftMessage, type Ballot, type PbftMessage, type PbftReply } from './messages.ts';
import { freshReplica, type PbftState } from './state.ts';

/** Two ballots that their signer should not both have signed. What CometBFT calls DuplicateVoteEvidence. */
export interface Evidence {
  readonly first: Signed<Ballot>;
  readonly second: Signed<Ballot>;
}

/** One replica passes evidence on to another. This message needs no signature, because evidence proves itself. */
export interface EvidenceNotice {
  readonly type: 'evidence';
  readonly evidence: Evidence;
}

/** One replica tells another which ballots it has received. */
export interface Gossip {
  readonly type: 'gossip';
  readonly ballots: readonly Signed<Ballot>[];
}

/** A replica is about to sign a prepare or a commit. */
export interface Outgoing {
  readonly ballot: Exclude<Ballot, { type: 'pre-prepare' }>;
  /** The pre-prepare that it has accepted for this view and sequence number. */
  readonly accepted: Signed<Ballot>;
}

/** A digest that may be prepared or committed for a view and sequence number, and all votes for that view and number. */
export interface Candidate {
  readonly phase: 'prepared' | 'committed';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  /**
   * Votes for any digest, this replica's own among them; each signer appears once for each digest. For `prepared` these are the primary's
   * pre-prepare and the prepares of backups; for `committed`, the commits. All are signed by replicas, and verified.
   */
  readonly votes: readonly Signed<Ballot>[];
}

/** A replica that looks for equivocation. */
export interface EvidenceState extends PbftState {
  /** What this replica has received and found, in any plain shape that task 18 likes. */
  evidence: Record<string, unknown>;
  /** What `report` returned after the last event. */
  reported: readonly Evidence[];
  /** What this replica knows of each place, and has replied to each client last. */
  places: Record<string, Place>;
  replies: Record<NodeId, Signed<PbftReply>>;
}

/** What is known of a sequence number in a view, where certificates are another part's matter. */
export interface Place {
  /** The pre-prepare that PBFT has accepted, or made. */
  accepted: Signed<Ballot> | null;
  votes: Signed<Ballot>[];
  isPrepared: boolean;
}

export interface EvidenceContext extends SigningContext {
  /** The primary of a view. */
  primaryOf(view: number): NodeId;
  send(to: NodeId, message: Signed<PbftMessage> | Gossip | EvidenceNotice): void;
}

/** Task 18: which replicas have contradicted themselves, and what follows from that. Messages have the right shape, but anything in them may be a lie. */
export interface EvidencePart {
  /** This replica has received a ballot, from wherever. Returns evidence if it contradicts an earlier one. */
  observe(state: EvidenceState, ballot: Signed<Ballot>, ctx: EvidenceContext): Evidence | null;
  /** Whether evidence is valid. Anybody can check it, without any state. */
  verifyEvidence(evidence: Evidence, ctx: EvidenceContext): boolean;
  /** Any message from another replica, before PBFT sees it. */
  onMessage(
    state: EvidenceState,
    message: Signed<PbftMessage> | Gossip | EvidenceNotice,
    ctx: EvidenceContext,
  ): Eventually<void>;
  /** Ballots of others to embed in this message, as they have signed them; none if you spread them in another way. */
  toEmbed(state: EvidenceState, outgoing: Outgoing, ctx: EvidenceContext): readonly Signed<Ballot>[];
  /** Whether the digest counts as prepared, or as committed. */
  isCertified(state: EvidenceState, candidate: Candidate, ctx: EvidenceContext): boolean;
  /** All evidence that this replica has. Called after every event. */
  report(state: EvidenceState, ctx: EvidenceContext): readonly Evidence[];
  /** A timer of this part fired. Only needed if it sets timers. */
  onTimer?(state: EvidenceState, name: string, ctx: EvidenceContext): Eventually<void>;
}

export function freshWitness(n: number): EvidenceState {
  return { ...freshReplica(n), evidence: {}, reported: [], places: {}, replies: {} };
}

export function isEvidence(value: unknown): value is Evidence {
  if (typeof value !== 'object' || value === null) return false;
  const { first, second } = value as Readonly<Record<string, unknown>>;
  return isBallot(first) && isBallot(second);
}

/** Whether a message has a shape that `onMessage` can rely on. */
export function isHeard(message: unknown): message is Signed<PbftMessage> | Gossip | EvidenceNotice {
  if (typeof message !== 'object' || message === null) return false;
  const { type, ballots, evidence } = message as Readonly<Record<string, unknown>>;
  if (type === 'gossip') return Array.isArray(ballots) && ballots.every(isBallot);
  return type === 'evidence' ? isEvidence(evidence) : isPbftMessage(message);
}

/** All ballots in a message: the message itself if it is one, those embedded in it, and those passed on in it. None is verified. */
export function ballotsIn(message: Signed<PbftMessage> | Gossip | EvidenceNotice): readonly Signed<Ballot>[] {
  switch (message.type) {
    case 'gossip':
      return message.ballots.flatMap(ballotsIn);
    case 'evidence':
      return [message.evidence.first, message.evidence.second].flatMap(ballotsIn);
    case 'pre-prepare':
      return [message];
    case 'prepare':
    case 'commit':
      return [message, ...(message.embeds ?? []).flatMap(ballotsIn)];
    default:
      return [];
  }
}
