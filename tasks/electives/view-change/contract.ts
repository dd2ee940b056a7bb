/**
 * The contract of the view-change elective. Read-only: what view-change.ts must export, and the types it works with.
 * The types themselves are documented in #harness.
 */
import type { ViewChangePart } from '#harness';

export type {
  Assignment,
  NewView,
  NodeId,
  PbftPrepare,
  PbftRequest,
  PreparedCertificate,
  Signed,
  StableCheckpoint,
  ViewChange,
  ViewChangeContext,
  ViewChangePart,
  ViewChangeState,
  ViewPrePrepare,
} from '#harness';

/** `view-change.ts` exports these seven functions. None may be async. */
export type Exports = ViewChangePart;
