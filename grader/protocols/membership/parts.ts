import type { Context, NodeId } from '../../harness/node/node.ts';
import type { RequestVote } from '../raft/messages.ts';
import type { RaftParts } from '../raft/parts.ts';
import type { Index, Term } from '../raft/state.ts';
import type { Configuration, MembershipEntry, MembershipState } from './state.ts';

/** An administrator's request to the leader. Raft thesis Fig. 4.1. */
export interface ChangeRequest {
  readonly type: 'AddServer' | 'RemoveServer';
  readonly server: NodeId;
}

/** Every error except `unknown` promises that the request has no effect. */
export type ChangeReply =
  | { readonly ok: true }
  | { readonly ok: false; readonly error: 'not-ready' | 'busy' | 'invalid' | 'timeout' | 'unknown' };

interface MembershipLog {
  lastIndex(state: MembershipState): Index;
  /** Defined from `lastDiscardedIndex` to the last index. */
  termAt(state: MembershipState, index: Index): Term | undefined;
  /** Returns the entries from `index` to the end; empty if `index` was discarded. */
  entriesFrom(state: MembershipState, index: Index): MembershipEntry[];
  append(state: MembershipState, ...entries: readonly MembershipEntry[]): void;
}

/** The context of the membership functions. `peers` lists all other machines, whether or not they are members. */
export interface MembershipContext extends Context {
  readonly log: MembershipLog;
}

/** The membership elective: single-server changes. Raft thesis ch. 4. All functions are synchronous. */
export interface MembershipPart {
  /** Returns the configuration to use. Called at startup and whenever entries were added or deleted. */
  currentConfiguration(state: MembershipState, ctx: MembershipContext): Configuration;
  /** Returns the configuration to store with a snapshot of the entries through `lastApplied`. */
  snapshotConfiguration(state: MembershipState, ctx: MembershipContext): Configuration;
  /** Whether these distinct servers suffice to win an election or commit an entry. */
  isQuorum(state: MembershipState, servers: readonly NodeId[], ctx: MembershipContext): boolean;
  /** Whether to start an election now that the election timer has fired. */
  mayCampaign(state: MembershipState, ctx: MembershipContext): boolean;
  /** Whether to process a RequestVote. False denies the vote without adopting its term. */
  admitsVote(state: MembershipState, request: RequestVote, ctx: MembershipContext): boolean;
  /** Returns the servers to which the leader replicates its log. */
  replicationTargets(state: MembershipState, ctx: MembershipContext): readonly NodeId[];
  /** Handles a request at the leader. Returns the reply, or undefined to reply later. */
  onChangeRequest(state: MembershipState, request: ChangeRequest, ctx: MembershipContext): ChangeReply | undefined;
  /** Called at the leader after every event, with matchIndex and commitIndex up to date. */
  advanceChange(state: MembershipState, ctx: MembershipContext): void;
  /** Called when this server has lost or given up its leadership. */
  onSteppedDown(state: MembershipState, ctx: MembershipContext): void;
}

export interface MembershipParts extends Required<Omit<RaftParts, 'channel' | 'store'>> {
  readonly membership: MembershipPart;
}

export function isChangeRequest(message: unknown): message is ChangeRequest {
  const type = (message as Partial<ChangeRequest> | null | undefined)?.type;
  return type === 'AddServer' || type === 'RemoveServer';
}
