import { isEqual } from '../../harness/kernel/plain.ts';
import { copyOf } from '../../harness/node/plain.ts';
import type { Signed, SigningContext } from '../../harness/node/signing.ts';
import type { CheckpointVote, StableCheckpoint } from './messages.ts';
import { initialCheckpoint, type Replica } from './state.ts';

// Checkpoints and garbage collection. Castro & Liskov 1999, §4.3.

/** Small, so that short runs take checkpoints. */
const CHECKPOINT_INTERVAL = 4;

export const highWatermark = ({ checkpoint }: Replica): number => checkpoint.seq + 3 * CHECKPOINT_INTERVAL;

export function isStable({ config }: Replica, checkpoint: StableCheckpoint, ctx: SigningContext): boolean {
  const { seq, service, proof } = checkpoint;
  if (seq === 0) return isEqual(checkpoint, initialCheckpoint());
  const digest = ctx.digest(service);
  const votes = proof.filter((vote) => vote.seq === seq && vote.digest === digest && ctx.verify(vote));
  return new Set(votes.map(({ signer }) => signer)).size >= config.quorum;
}

export function takeCheckpointIfDue(state: Replica, ctx: SigningContext): void {
  const { lastExecuted: seq, machine, sessions } = state;
  if (seq % CHECKPOINT_INTERVAL !== 0) return;
  const service = copyOf({ machine, sessions });
  state.unstable[seq] = { service, votes: state.unstable[seq]?.votes ?? {} };
  const vote = ctx.sign({ type: 'checkpoint' as const, seq, digest: ctx.digest(service) });
  for (const peer of ctx.peers) ctx.send(peer, vote);
  countCheckpointVote(state, vote, ctx);
}

export function countCheckpointVote(state: Replica, vote: Signed<CheckpointVote>, ctx: SigningContext): void {
  const { seq, signer } = vote;
  if (seq <= state.checkpoint.seq || !ctx.verify(vote)) return;
  const { service, votes } = (state.unstable[seq] ??= { service: null, votes: {} });
  votes[signer] ??= vote;
  const proof = sortedValues(votes).filter(({ digest }) => digest === votes[ctx.id]?.digest);
  if (service && proof.length >= state.config.quorum) adoptCheckpoint(state, { seq, service, proof });
}

/** Moves to a later stable checkpoint, and installs its state if this replica lags behind it. */
export function adoptCheckpoint(state: Replica, checkpoint: StableCheckpoint): void {
  const { seq, service } = checkpoint;
  state.checkpoint = checkpoint;
  if (seq > state.lastExecuted) Object.assign(state, copyOf(service), { lastExecuted: seq });
  state.prepared = state.prepared.filter(({ prePrepare }) => prePrepare.seq > seq);
  state.slots = Object.fromEntries(Object.entries(state.slots).filter(([, slot]) => slot.seq > seq));
  state.unstable = Object.fromEntries(Object.entries(state.unstable).filter(([other]) => Number(other) > seq));
}

/** Returns the values in key order, so that behaviour doesn't depend on the order of insertion. */
export function sortedValues<T>(record: Readonly<Record<string, T>>): T[] {
  return Object.keys(record)
    .sort()
    .map((key) => record[key] as T);
}
