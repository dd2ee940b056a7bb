// A replica queues incoming ballots, and checks them in an audit that runs on a timer. It stores no evidence: `report`
// derives the evidence from the stored ballots.

import {
  ballotsIn,
  type Candidate,
  type Evidence,
  type EvidenceContext,
  type EvidenceNotice,
  type EvidenceState,
  type Gossip,
  type Outgoing,
  type PbftBallot,
  type PbftMessage,
  type Signed,
} from '#harness';

/** Ballots by type, slot and signer, and then by digest. An entry with two digests is evidence. */
type Ledger = Map<string, Map<string, Signed<PbftBallot>>>;
const ledger = (state: EvidenceState): Ledger => (state.evidence['ledger'] ??= new Map()) as Ledger;
const announced = (state: EvidenceState): Set<string> => (state.evidence['told'] ??= new Set()) as Set<string>;
const keyFor = ({ type, view, seq, signer }: Signed<PbftBallot>): string => [type, view, seq, signer].join(' ');

export function observe(state: EvidenceState, ballot: Signed<PbftBallot>, ctx: EvidenceContext): Evidence | null {
  if (!ctx.verify(ballot)) return null;
  const key = keyFor(ballot);
  const known = ledger(state).get(key) ?? new Map<string, Signed<PbftBallot>>();
  ledger(state).set(key, known);
  if (!known.has(ballot.digest)) known.set(ballot.digest, ballot);
  const other = [...known.values()].find(({ digest }) => digest !== ballot.digest);
  return other === undefined ? null : { first: other, second: ballot };
}

export function verifyEvidence({ first, second }: Evidence, ctx: EvidenceContext): boolean {
  return keyFor(first) === keyFor(second) && first.digest !== second.digest && ctx.verify(first) && ctx.verify(second);
}

/** Only queues the ballots. The next audit, at most five seconds later, checks them. */
export function onMessage(
  state: EvidenceState,
  message: Signed<PbftMessage> | Gossip | EvidenceNotice,
  ctx: EvidenceContext,
): void {
  const inbox = (state.evidence['inbox'] ??= []) as Signed<PbftBallot>[];
  if (inbox.length === 0) ctx.setTimer('audit', 5000);
  inbox.push(...ballotsIn(message));
}

export function onTimer(state: EvidenceState, _name: string, ctx: EvidenceContext): void {
  for (const ballot of (state.evidence['inbox'] as Signed<PbftBallot>[]).splice(0)) observe(state, ballot, ctx);
  for (const evidence of report(state, ctx)) {
    const key = keyFor(evidence.first);
    if (announced(state).has(key)) continue;
    announced(state).add(key);
    for (const peer of ctx.peers) ctx.send(peer, { type: 'evidence', evidence });
  }
}

/** Both prepares and commits embed the accepted pre-prepare. */
export function toEmbed(
  _state: EvidenceState,
  { accepted }: Outgoing,
  _ctx: EvidenceContext,
): readonly Signed<PbftBallot>[] {
  return [accepted];
}

/** Ignores the votes of accused replicas. The other replicas must form a full quorum. */
export function isCertified(state: EvidenceState, { digest, votes }: Candidate, ctx: EvidenceContext): boolean {
  const accused = new Set(report(state, ctx).map(({ first }) => first.signer));
  const voters = new Set(votes.filter((vote) => vote.digest === digest).map((vote) => vote.signer));
  return [...voters].filter((voter) => !accused.has(voter)).length >= state.config.quorum;
}

export function report(state: EvidenceState, _ctx: EvidenceContext): readonly Evidence[] {
  return [...ledger(state).values()].flatMap((known) => {
    const [first, second] = known.values();
    return first && second ? [{ first, second }] : [];
  });
}
