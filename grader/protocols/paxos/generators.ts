import { shuffled, type Random } from '../../harness/kernel/random.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { orderOf } from './ballots.ts';
import type { Ballot } from './state.ts';

/** Draws a smallest majority of the acceptors, in any order. */
export function drawPromisers(random: Random, acceptors: readonly NodeId[]): NodeId[] {
  return shuffled(acceptors, random).slice(0, Math.floor(acceptors.length / 2) + 1);
}

/** Draws the ballot of message `i` from an ascending list. Later messages tend to be higher, but any may be stale. */
export function drawRisingBallot(random: Random, ballots: readonly Ballot[], i: number): Ballot {
  const newest = Math.min(ballots.length - 1, 1 + (i >> 1));
  return ballots[newest - random.between(0, random.chance(0.3) ? newest : 1)] as Ballot;
}

/** Returns the vote with the highest ballot, whose value a proposer must adopt (P2c). */
export function highestVote<Vote extends { readonly n: Ballot }>(
  votes: readonly (Vote | undefined)[],
): Vote | undefined {
  return votes.filter((vote) => vote !== undefined).sort((a, b) => orderOf(b.n, a.n))[0];
}
