import { formatList } from '../../../../base/text/grammar.ts';
import type { DiagramIndex } from '../../../../explain/diagram/diagram-index.ts';
import { gridAt, type GridEntry } from '../../../../explain/diagram/grid-model.ts';
import type { Choice } from '../../../../harness/cluster/schedule.ts';
import { frameAt } from '../../cluster/frame.ts';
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

/** What the cluster view shows of a Raft server. */
export interface Server {
  readonly id: string;
  /** `follower`, `candidate`, `leader` or `down`. */
  readonly role: string;
  /** Such as `term 2`. */
  readonly term: string;
  readonly timeoutLeftMs: number;
  readonly isCutOff: boolean;
  readonly log: readonly GridEntry[];
  /** How many of its messages are on their way. */
  readonly messageCount: number;
}

/** What the cluster view shows after one row. A scene's conditions and texts depend on nothing else. */
export interface ClusterState {
  readonly servers: readonly Server[];
  /** The servers that act as leaders, the latest term first. */
  readonly leaders: readonly Server[];
}

export function clusterStateAt(index: DiagramIndex, row: number): ClusterState {
  const timeMs = index.diagram.rows[row]?.at ?? 0;
  const { nodes, messages, cutLinks } = frameAt(index, { row, fraction: 0, timeMs, stepwiseUntil: 0 });
  const { rows } = gridAt(index, row);
  const servers = nodes.map(({ id, role, eraName, timeout }, node): Server => ({
    id,
    role,
    term: eraName,
    timeoutLeftMs: timeout?.leftMs ?? Infinity,
    isCutOff: cutLinks.filter(([from]) => from === node).length === nodes.length - 1,
    log: rows[node]?.entries.filter((entry) => entry !== undefined) ?? [],
    messageCount: messages.filter(({ arrow }) => arrow.sender === node).length,
  }));
  const eraOf = ({ term }: Server): number => index.diagram.eras.indexOf(term);
  return { servers, leaders: servers.filter(({ role }) => role === 'leader').sort((a, b) => eraOf(b) - eraOf(a)) };
}

/** Whether the server's entry at this index is on its disk. */
export function hasStored(server: Server, index: number): boolean {
  return hasCommitted(server, index) || server.log[index - 1]?.status === 'uncommitted';
}

export function hasCommitted(server: Server, index: number): boolean {
  return server.log[index - 1]?.status === 'committed';
}

/** Returns the first server that matches. Throws if there is none, because a scene's conditions guarantee one. */
export function findServer(servers: readonly Server[], isMatch: (server: Server) => boolean = () => true): Server {
  const server = servers.find(isMatch);
  if (!server) throw new Error('The scene names a server that the run lacks.');
  return server;
}

export function leaderOf({ leaders }: ClusterState): Server {
  return findServer(leaders);
}

/** Returns a list such as `S1, S2 and S4`. */
export function namesOf(servers: readonly Server[]): string {
  return formatList(servers.map(({ id }) => id));
}
