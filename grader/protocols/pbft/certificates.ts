import type { Signed } from '../../harness/node/signing.ts';
import type { Candidate, EvidenceContext, EvidenceState, PbftSlot } from './evidence.ts';
import type { Ballot, PbftRequest, PrePrepare } from './messages.ts';
import type { PbftContext } from './parts.ts';

/** Task 18's predicate for whether votes form a certificate. */
export type IsCertified = (state: EvidenceState, candidate: Candidate, ctx: EvidenceContext) => boolean;

type Vote = Exclude<Ballot, { type: 'pre-prepare' }>;

/** Returns the voting state of one sequence number in one view. */
export function getOrCreateSlot(
  state: EvidenceState,
  { view, seq }: { readonly view: number; readonly seq: number },
): PbftSlot {
  return (state.places[`${view}/${seq}`] ??= { accepted: null, votes: [], isPrepared: false });
}

/** Records another replica's vote if it is valid. Castro & Liskov 1999, §4.2. */
export function recordVote(state: EvidenceState, vote: Signed<Vote>, ctx: PbftContext): void {
  const { type, view, seq, replica, signer } = vote;
  const isOfInterest = view === state.view && seq > state.low && seq <= state.high && ctx.peers.includes(replica);
  if (isOfInterest && replica === signer && ctx.verify(vote) && !(type === 'prepare' && signer === ctx.primaryOf(view)))
    addVote(getOrCreateSlot(state, vote), vote);
}

/** Records this replica's own pre-prepare, prepare or commit, which counts towards certificates like any other. */
export function recordOwnBallot(state: EvidenceState, ballot: Signed<Ballot>, accepted: Signed<Ballot> | null): void {
  const slot = getOrCreateSlot(state, ballot);
  if (ballot.type === 'pre-prepare') slot.accepted = ballot;
  else {
    if (ballot.type === 'prepare') slot.accepted = accepted;
    addVote(slot, ballot);
  }
}

function addVote({ votes }: PbftSlot, vote: Signed<Ballot>): void {
  if (!votes.some(({ type, signer, digest }) => type === vote.type && signer === vote.signer && digest === vote.digest))
    votes.push(vote);
}

/** Broadcasts a commit if the slot has just become prepared, then executes committed requests in order. §4.2. */
export function advance(
  state: EvidenceState,
  position: { readonly view: number; readonly seq: number },
  ctx: PbftContext,
  isCertified: IsCertified,
): void {
  const slot = getOrCreateSlot(state, position);
  const { accepted } = slot;
  if (accepted === null) return;
  const { view, seq, digest } = accepted;
  const candidate = (phase: Candidate['phase'], votes: Candidate['votes']): Candidate => ({
    phase,
    view,
    seq,
    digest,
    votes,
  });
  if (
    !slot.isPrepared &&
    checkCertified(isCertified, state, candidate('prepared', [accepted, ...votesOf(slot, 'prepare')]), ctx)
  ) {
    slot.isPrepared = true;
    const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
    for (const peer of ctx.peers) ctx.send(peer, commit);
  }
  executeInOrder(state, ctx, isCertified);
}

function executeInOrder(state: EvidenceState, ctx: PbftContext, isCertified: IsCertified): void {
  for (;;) {
    const position = { view: state.view, seq: state.lastExecuted + 1 };
    const slot = state.places[`${position.view}/${position.seq}`];
    if (!slot?.isPrepared || slot.accepted === null) return;
    const { digest, request } = slot.accepted as Signed<PrePrepare>;
    if (
      !checkCertified(
        isCertified,
        state,
        { phase: 'committed', ...position, digest, votes: votesOf(slot, 'commit') },
        ctx,
      )
    )
      return;
    state.lastExecuted = position.seq;
    execute(state, request, position.seq, ctx);
  }
}

/** Throws on a non-boolean result, because a truthy value such as a promise would count as a certificate. */
function checkCertified(
  isCertified: IsCertified,
  state: EvidenceState,
  candidate: Candidate,
  ctx: PbftContext,
): boolean {
  const verdict: unknown = isCertified(state, candidate, ctx);
  if (typeof verdict !== 'boolean') throw new TypeError('isCertified must return true or false.');
  return verdict;
}

function votesOf({ votes }: PbftSlot, kind: Ballot['type']): readonly Signed<Ballot>[] {
  return votes.filter(({ type }) => type === kind);
}

/** Executes a request and replies. A duplicate request uses up its sequence number without effect. §4.1. */
function execute(state: EvidenceState, request: Signed<PbftRequest>, seq: number, ctx: PbftContext): void {
  const { client, timestamp } = request;
  const replies = state.replies;
  if (timestamp <= (replies[client]?.timestamp ?? 0)) return;
  const result = ctx.execute(seq, request);
  const reply = ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result });
  replies[client] = reply;
  ctx.send(client, reply);
}

/**
 * Returns true if the request is no newer than the client's last executed one. Resends the cached reply if it is that
 * request.
 */
export function handleDuplicateRequest(
  state: EvidenceState,
  { client, timestamp }: PbftRequest,
  ctx: PbftContext,
): boolean {
  const last = state.replies[client];
  if (last === undefined || timestamp > last.timestamp) return false;
  if (timestamp === last.timestamp) ctx.send(client, last);
  return true;
}
