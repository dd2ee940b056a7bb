// Elective: PBFT's view change. The statement is in README.md beside this file; `npx grade view-change` grades it.

import {
  notWritten,
  type Assignment,
  type NewView,
  type Signed,
  type ViewChange,
  type ViewChangeContext,
  type ViewChangeState,
} from '#harness';

/** Returns this replica's signed VIEW-CHANGE for `view`. */
export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
  return notWritten('makeViewChange');
}

/** Whether a VIEW-CHANGE proves all of its claims. */
export function isValidViewChange(
  state: ViewChangeState,
  message: Signed<ViewChange>,
  ctx: ViewChangeContext,
): boolean {
  return notWritten('isValidViewChange');
}

/** Returns what a view that starts from these valid messages must propose, by ascending sequence number. */
export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
  return notWritten('planNewView');
}

/** Whether a NEW-VIEW is one that a correct primary could have sent. */
export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
  return notWritten('isValidNewView');
}

/** Called when the timer expires, in normal status or during a view change. */
export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
  return notWritten('onTimeout');
}

/** Handles a VIEW-CHANGE, which has not been checked. */
export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
  return notWritten('onViewChange');
}

/** Handles a NEW-VIEW, which has not been checked. */
export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
  return notWritten('onNewView');
}
