import {
  ballotsIn,
  type Candidate,
  type Evidence,
  type EvidenceContext,
  type EvidenceNotice,
  type EvidenceState,
  type Gossip,
  type NodeId,
  type Outgoing,
  type PbftBallot,
  type PbftMessage,
  type Signed,
} from '#harness';

/** What is kept in `state.evidence`. */
interface Pool {
  /** By signer, kind and place, the ballot that was heard first. */
  heard?: Record<string, Signed<PbftBallot>>;
  /** By culprit, the first evidence against it. */
  found?: Record<NodeId, Evidence>;
}

/**
 * This replica has received a ballot: by itself, embedded in another message, or passed on by anybody. Returns evidence
 * if it contradicts an earlier ballot; null if not.
 */
export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
  if (!ctx.verify(ballot)) return null;
  const heard = (poolOf(state).heard ??= {});
  const first = (heard[wordOf(ballot)] ??= ballot);
  return first.digest === ballot.digest ? null : { first, second: ballot };
}

/**
 * Whether evidence proves its signer faulty. It gets no state, because somebody who knows nothing
 * else must be able to check it.
 */
export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
  return wordOf(first) === wordOf(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
}

/** Every message of another replica comes here first, before PBFT sees it. */
export function onMessage(
  state: EvidenceState,
  message: Signed<PbftMessage> | Gossip | EvidenceNotice,
  ctx: EvidenceContext,
): void {
  for (const ballot of ballotsIn(message)) {
    const evidence = observe(state, ballot, ctx);
    if (evidence !== null) accuse(state, evidence, ctx);
  }
}

/** This replica is about to sign a prepare or a commit. Returns the ballots of others to embed in it, or an empty list. */
export function toEmbed(
  _state: EvidenceState,
  { ballot, accepted }: Outgoing,
  _ctx: EvidenceContext,
): readonly Signed<PbftBallot>[] {
  return ballot.type === 'prepare' ? [accepted] : [];
}

/**
 * Whether a digest is prepared or committed for a view and sequence number, given all votes for that
 * view and number. PBFT asks this.
 */
export function isCertified(state: EvidenceState, { digest, votes }: Candidate, _ctx: EvidenceContext): boolean {
  const voters = new Set(votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer));
  return voters.size >= state.config.quorum;
}

/** All the evidence that this replica has. */
export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
  return Object.values(poolOf(state).found ?? {});
}

/** All are told of it, once. */
function accuse(state: EvidenceState, evidence: Evidence, ctx: EvidenceContext): void {
  const found = (poolOf(state).found ??= {});
  const culprit = evidence.first.signer;
  if (found[culprit]) return;
  found[culprit] = evidence;
  const notice: EvidenceNotice = { type: 'evidence', evidence };
  for (const peer of ctx.peers) ctx.send(peer, notice);
}

/** Where a correct replica has one word and no other. */
function wordOf({ signer, type, view, seq }: Signed<PbftBallot>): string {
  return `${signer} ${type} ${view} ${seq}`;
}

function poolOf(state: EvidenceState): Pool {
  return state.evidence;
}
