import type { NodeId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';

/** The nodes of a live run at one moment. */
export interface LiveNodes {
  readonly servers: readonly NodeId[];
  /** The states of the servers that are up. */
  readonly states: ReadonlyMap<NodeId, StateCopy>;
  /** Those servers, in groups that can reach each other, if only through others. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly clientStates: readonly StateCopy[];
}

/** A reason why not even correct code can make progress. */
export interface Obstacle {
  /** Whole sentences. */
  readonly reason: string;
  /** Set if restarting and reconnecting the servers won't remove it. */
  readonly isPermanent?: true;
  /** The id of an elective whose protocol overcomes it. */
  readonly elective?: string;
}

/** Returns an obstacle unless a quorum of the voters, by default a majority of all servers, is in one group. */
export function findLostQuorum(
  { servers, groups }: LiveNodes,
  voters: readonly NodeId[] = servers,
  quorum: number = Math.floor(voters.length / 2) + 1,
): Obstacle | undefined {
  const sizes = groups.map((group) => group.filter((id) => voters.includes(id)).length).filter((size) => size > 0);
  const largest = Math.max(0, ...sizes);
  if (largest >= quorum) return undefined;
  const up = largest === 0 ? 'none is up' : `only ${largest} ${largest === 1 ? 'is' : 'are'} up`;
  const left = sizes.length > 1 ? `the largest connected group has ${largest}` : up;
  return { reason: `Nothing new can be decided: a quorum is ${quorum} of ${voters.join(', ')}, but ${left}.` };
}
