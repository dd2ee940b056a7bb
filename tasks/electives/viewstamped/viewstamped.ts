// Elective: Viewstamped Replication. The statement is in README.md beside this file; `npx grade viewstamped` grades it.

import {
  notWritten,
  type DoViewChange,
  type NodeId,
  type Received,
  type Recovery,
  type RecoveryResponse,
  type StartView,
  type StartViewChange,
  type VrContext,
  type VrState,
} from '#harness';

/** Called after 200 ms without an active primary, and right after a restart. */
export function onTimeout(state: VrState, ctx: VrContext): void {
  return notWritten('onTimeout');
}

/** Handles another replica's announcement that it has moved to a view. */
export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
  return notWritten('onStartViewChange');
}

/** Handles a log that was sent to this replica as the primary of `message.view`. */
export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
  return notWritten('onDoViewChange');
}

/** Handles a primary's log, which may be late or a duplicate. */
export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
  return notWritten('onStartView');
}

/** Called when `view` has started, and this replica has not entered it. */
export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
  return notWritten('onMissedView');
}

/** Handles the request of a replica that has restarted. */
export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
  return notWritten('onRecovery');
}

/** Handles a response to this or an earlier recovery. */
export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
  return notWritten('onRecoveryResponse');
}

/** Called when `replica` turns out to have restarted since it sent its earlier messages. */
export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
  return notWritten('onPeerRestarted');
}
