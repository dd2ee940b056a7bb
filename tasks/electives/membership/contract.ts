/**
 * The contract of the membership elective. Read-only: what membership.ts must export, and the types it works with.
 * The types themselves are documented in #harness.
 */
import type { MembershipPart } from '#harness';

export type {
  ChangeReply,
  ChangeRequest,
  Configuration,
  Index,
  MembershipContext,
  MembershipEntry,
  MembershipPart,
  MembershipState,
  NodeId,
  RequestVote,
  Term,
} from '#harness';

/** `membership.ts` exports these nine functions. None may be async. */
export type Exports = MembershipPart;
