// Elective: Membership change. The statement is in README.md beside this file; `npx grade membership` grades it.

import {
  notWritten,
  type ChangeReply,
  type ChangeRequest,
  type Configuration,
  type MembershipContext,
  type MembershipState,
  type NodeId,
  type RequestVote,
} from '#harness';

/** Returns the configuration to use. Called at startup and whenever entries were added or deleted. */
export function currentConfiguration(state: MembershipState, ctx: MembershipContext): Configuration {
  return notWritten('currentConfiguration');
}

/** Returns the configuration to store with a snapshot of the entries through `lastApplied`. */
export function snapshotConfiguration(state: MembershipState, _ctx: MembershipContext): Configuration {
  return notWritten('snapshotConfiguration');
}

/** Whether these distinct servers suffice to win an election or commit an entry. */
export function isQuorum(state: MembershipState, servers: readonly NodeId[], _ctx: MembershipContext): boolean {
  return notWritten('isQuorum');
}

/** Whether to start an election now that the election timer has fired. */
export function mayCampaign(state: MembershipState, ctx: MembershipContext): boolean {
  return notWritten('mayCampaign');
}

/** Whether to process a RequestVote. False denies the vote without adopting its term. */
export function admitsVote(state: MembershipState, _request: RequestVote, ctx: MembershipContext): boolean {
  return notWritten('admitsVote');
}

/** Returns the servers to which the leader replicates its log. */
export function replicationTargets(state: MembershipState, _ctx: MembershipContext): readonly NodeId[] {
  return notWritten('replicationTargets');
}

/** Handles a request at the leader. Returns a refusal, or undefined to reply later. */
export function onChangeRequest(
  state: MembershipState,
  request: ChangeRequest,
  ctx: MembershipContext,
): ChangeReply | undefined {
  return notWritten('onChangeRequest');
}

/** Called at the leader after every event, with matchIndex and commitIndex up to date. */
export function advanceChange(state: MembershipState, ctx: MembershipContext): void {
  return notWritten('advanceChange');
}

/** Called when this server has lost or given up its leadership. */
export function onSteppedDown(state: MembershipState, ctx: MembershipContext): void {
  return notWritten('onSteppedDown');
}
