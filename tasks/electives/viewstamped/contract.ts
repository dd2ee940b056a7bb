/**
 * The contract of the viewstamped elective. Read-only: what viewstamped.ts must export, and the types it works with.
 * The types themselves are documented in #harness.
 */
import type { VrPart } from '#harness';

export type {
  Command,
  DoViewChange,
  NodeId,
  Received,
  Recovery,
  RecoveryResponse,
  StartView,
  StartViewChange,
  VrContext,
  VrMessage,
  VrPart,
  VrState,
} from '#harness';

/** `viewstamped.ts` exports these eight functions. None may be async. */
export type Exports = VrPart;
