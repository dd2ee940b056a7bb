import type { Choice } from '../../../../harness/cluster/schedule.ts';
import type { ClusterState } from './cluster-state.ts';
import type { OutsideClient } from '../../cluster/ring.tsx';

/** Takes a run from one pause to the next: an action, if any, and then time until a condition holds. */
export interface Move {
  readonly choice?: Extract<Choice, { readonly node: string }>;
  readonly until: (cluster: ClusterState) => boolean;
}

export interface OfferedMove extends Move {
  /** The button's text. */
  readonly label: string;
  /** Shown while the move plays, so it must be true throughout. */
  readonly meanwhile: string;
}

/** What the guide says during a pause. The last beat offers no move. */
export interface Beat {
  readonly text: string;
  readonly next?: OfferedMove;
}

/** A guided run of the reference Raft. Each function gets the cluster as the move before it has left it. */
export interface Scene {
  readonly title: string;
  readonly serverCount: number;
  /** Returns the client to draw at any moment of the guided run. */
  readonly client?: (cluster: ClusterState) => OutsideClient | undefined;
  /** The moves that are made before the reader sees the cluster. */
  readonly opening: readonly ((cluster: ClusterState) => Move)[];
  /** `first` is the cluster at the first beat. */
  readonly beats: readonly ((cluster: ClusterState, first: ClusterState) => Beat)[];
}
