// A replica logs ballots, and at once gossips new pre-prepares and the ballots of equivocating signers. It stores no
// evidence: `report` searches the log for conflicts.
import {
  ballotsIn,
  type Candidate,
  type Evidence,
  type EvidenceContext,
  type EvidenceNotice,
  type EvidenceState,
  type Gossip,
  type NodeId,
  type PbftBallot,
  type PbftMessage,
  type Signed,
} from '#harness';

type Ballot = Signed<PbftBallot>;

/** Each signer's ballots. For each type and slot, the log keeps the first ballot of at most two digests. */
type Log = Record<NodeId, Ballot[]>;

function logOf(state: EvidenceState): Log {
  return state.evidence as Log;
}

/** Logs a ballot if it is valid and new. Returns whether it was logged. */
function addToLog(log: Log, ballot: Ballot, ctx: EvidenceContext): boolean {
  const known = (log[ballot.signer] ?? []).filter((other) => relationOf(other, ballot) !== 'unrelated');
  if (known.length > 1 || known.some(({ digest }) => digest === ballot.digest) || !ctx.verify(ballot)) return false;
  (log[ballot.signer] ??= []).push(ballot);
  return true;
}

function relationOf(a: Ballot, b: Ballot): 'conflict' | 'duplicate' | 'unrelated' {
  if (a.signer !== b.signer || a.type !== b.type || a.view !== b.view || a.seq !== b.seq) return 'unrelated';
  return a.digest === b.digest ? 'duplicate' : 'conflict';
}

function findEquivocation(ballots: readonly Ballot[]): Evidence | null {
  for (const [i, second] of ballots.entries()) {
    const first = ballots.slice(0, i).find((other) => relationOf(other, second) === 'conflict');
    if (first) return { first, second };
  }
  return null;
}

export function observe(state: EvidenceState, ballot: Ballot, ctx: EvidenceContext): Evidence | null {
  const log = logOf(state);
  return addToLog(log, ballot, ctx)
    ? findEquivocation((log[ballot.signer] ?? []).filter((other) => relationOf(other, ballot) !== 'unrelated'))
    : null;
}

export function verifyEvidence(evidence: Evidence, ctx: EvidenceContext): boolean {
  return (
    relationOf(evidence.first, evidence.second) === 'conflict' &&
    ctx.verify(evidence.first) &&
    ctx.verify(evidence.second)
  );
}

export async function onMessage(
  state: EvidenceState,
  message: Signed<PbftMessage> | Gossip | EvidenceNotice,
  ctx: EvidenceContext,
): Promise<void> {
  const log = logOf(state);
  const fresh = ballotsIn(message).filter((ballot) => addToLog(log, ballot, ctx));
  const hasConflict = (ballot: Ballot): boolean =>
    (log[ballot.signer] ?? []).some((other) => relationOf(other, ballot) === 'conflict');
  // Forward a signer's prepares and commits only if that signer has equivocated.
  const ballots = fresh.flatMap((ballot) =>
    hasConflict(ballot) ? (log[ballot.signer] ?? []) : ballot.type === 'pre-prepare' ? [ballot] : [],
  );
  if (ballots.length > 0) for (const peer of ctx.peers) ctx.send(peer, { type: 'gossip', ballots });
  await Promise.resolve();
}

export function toEmbed(): readonly Ballot[] {
  return [];
}

export function isCertified(state: EvidenceState, candidate: Candidate): boolean {
  const voters = candidate.votes.flatMap((vote) => (vote.digest === candidate.digest ? [vote.signer] : []));
  return [...new Set(voters)].length >= state.config.quorum;
}

export function report(state: EvidenceState): readonly Evidence[] {
  return Object.values(logOf(state)).flatMap((ballots) => findEquivocation(ballots) ?? []);
}
