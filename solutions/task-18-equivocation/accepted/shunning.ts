// Prepares embed the pre-prepare, and commits embed prepares. Once a replica has evidence against a signer, it ignores
// that signer's ballots and doesn't count its votes.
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

type Ballot = Signed<PbftBallot>;

interface Store {
  /** Ballots by signer, then by type and slot, then by digest. */
  readonly words: Record<NodeId, Record<string, Record<string, Ballot>>>;
  readonly culprits: Record<NodeId, Evidence>;
}

export function observe(state: EvidenceState, ballot: Ballot, ctx: EvidenceContext): Evidence | null {
  const { words } = storeOf(state);
  const byDigest = ((words[ballot.signer] ??= {})[keyOf(ballot)] ??= {});
  if (!(ballot.digest in byDigest)) {
    if (!ctx.verify(ballot)) return null;
    byDigest[ballot.digest] = ballot;
  }
  const [first, second] = Object.values(byDigest);
  return first && second ? { first, second } : null;
}

export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
  const isSameKey = first.signer === second.signer && keyOf(first) === keyOf(second);
  return isSameKey && first.digest !== second.digest && ctx.verify(second) && ctx.verify(first);
}

export function onMessage(
  state: EvidenceState,
  message: Signed<PbftMessage> | Gossip | EvidenceNotice,
  ctx: EvidenceContext,
): void {
  const { culprits } = storeOf(state);
  for (const ballot of ballotsIn(message)) {
    if (ballot.signer in culprits) continue;
    const evidence = observe(state, ballot, ctx);
    if (evidence === null || !verifyEvidence(evidence, ctx)) continue;
    culprits[ballot.signer] = evidence;
    const notice: EvidenceNotice = { type: 'evidence', evidence };
    ctx.peers.forEach((peer) => ctx.send(peer, notice));
  }
}

export function toEmbed(state: EvidenceState, { ballot, accepted }: Outgoing): readonly Ballot[] {
  if (ballot.type === 'prepare') return [accepted];
  const { words } = storeOf(state);
  const key = keyOf({ ...ballot, type: 'prepare' });
  // Leave out prepares that embed ballots themselves.
  return Object.values(words)
    .flatMap((byKey) => Object.values(byKey[key] ?? {}))
    .filter((prepare) => prepare.type !== 'prepare' || prepare.embeds === undefined);
}

export function isCertified(state: EvidenceState, { digest, votes }: Candidate): boolean {
  const { culprits } = storeOf(state);
  const voters = new Set(
    votes
      .filter(({ signer }) => !(signer in culprits))
      .filter((vote) => vote.digest === digest)
      .map((vote) => vote.signer),
  );
  return voters.size >= state.config.quorum;
}

export function report(state: EvidenceState): readonly Evidence[] {
  return Object.values(storeOf(state).culprits);
}

function keyOf({ type, view, seq }: PbftBallot): string {
  return JSON.stringify([type, view, seq]);
}

function storeOf(state: EvidenceState): Store {
  return (state.evidence['kept'] ??= { words: {}, culprits: {} }) as Store;
}
