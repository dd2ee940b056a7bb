import type { Milliseconds, NodeId } from '../../harness/node/node.ts';
import {
  freshRaftState,
  raftDurableFields,
  type Command,
  type Index,
  type RaftState,
  type Term,
} from '../raft/state.ts';
import type { RaftTypes } from '../raft/trace-types.ts';

/** The servers that count towards a majority. Raft thesis §4.1. */
export interface Configuration {
  /** The index of the entry that introduced it; 0 for the cluster's initial configuration. */
  readonly index: Index;
  /** The members, in any order. */
  readonly servers: readonly NodeId[];
}

/** A log entry. A `configure` command lists all members of a new configuration. */
export interface MembershipEntry {
  readonly term: Term;
  readonly command: Command | { readonly op: 'configure'; readonly servers: readonly NodeId[] };
}

/** The state of a Raft server whose cluster can change. */
export interface MembershipState extends Omit<RaftState, 'log'> {
  /** The entries after the snapshot: `log[0]` is entry `lastDiscardedIndex + 1`. */
  log: MembershipEntry[];
  /** The local time of the last message from a leader. After a start, it lies an election timeout in the past. */
  heardAtMs: Milliseconds;
  /** Persistent: the configuration stored with the snapshot, or the initial one if there is no snapshot. */
  baseConfiguration: Configuration;
  /** Volatile: the last result of `currentConfiguration`. It has no members until the first call after a restart. */
  configuration: Configuration;
}

export const membershipDurableFields = [...raftDurableFields, 'baseConfiguration'] as const;

/** Unless a scenario says otherwise, all servers are initial members. */
export function freshMembershipState(id: NodeId, peers: readonly NodeId[]): MembershipState {
  return {
    baseConfiguration: { index: 0, servers: [id, ...peers].sort() },
    configuration: { index: 0, servers: [] },
    ...freshRaftState(),
  };
}

/** A server's state, typed for both the membership part and Raft's parts. Raft's parts treat commands as opaque, so they accept `configure` entries. */
export type ServerState = MembershipState & RaftState;

export interface MembershipTypes extends RaftTypes {
  readonly state: Readonly<ServerState>;
  readonly disk: RaftTypes['disk'] & Pick<ServerState, 'baseConfiguration' | 'log'>;
}
