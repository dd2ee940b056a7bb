// Task 4: State machine
//
// Follow the lesson's steps, and grade after each one. contract.ts lists the
// types that you can import, and says which functions may be async.

import {
  notWritten,
  type ApplyResult,
  type Command,
  type Index,
  type Machine,
  type Plain,
  type RaftContext,
  type RaftState,
} from '#harness';

type Store = { values: Map<string, Plain> };

/**
 * Steps 1 and 5. Called each time the server starts. Returns an empty store,
 * such as `{ values: new Map() }`, which becomes `state.machine`. Its type is
 * {@link Store}.
 */
export function newMachine(): Machine {
  return notWritten('newMachine'); // Replace this line.
}

/**
 * Steps 1 and 5. Runs one command on `machine` and returns the result, also for
 * a command that fails. You call it in step 2.
 */
export function applyCommand(
  machine: Machine,
  entry: { readonly index: Index; readonly command: Command },
): ApplyResult {
  return notWritten('applyCommand'); // Replace this line.
}

/**
 * Steps 2 and 4. Called on every server whenever there may be something new to
 * apply. Applies entries to `state.machine`, raises `lastApplied`, and reports
 * each result with `ctx.apply`.
 */
export function applyCommitted(state: RaftState, ctx: RaftContext): void {
  return notWritten('applyCommitted'); // Replace this line.
}

/**
 * Step 3. The grader calls it to compare servers. Returns a string that
 * describes the store. Two stores must have the same digest if and only if they
 * have the same keys and values.
 */
export function digest(machine: Machine): string {
  return notWritten('digest'); // Replace this line.
}
