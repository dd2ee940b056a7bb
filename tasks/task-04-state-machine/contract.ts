/**
 * The contract of task 4: what state-machine.ts must export. Don't edit this file.
 * The steps are those of README.md. A function may be async only if its return type includes `Promise`.
 */
export interface Exports {
  /**
   * Steps 1 and 5. Called each time the server starts. Returns an empty store, such as `{ values: new Map() }`, which
   * becomes `state.machine`. Its type is {@link Store}.
   */
  newMachine(): Machine;

  /**
   * Steps 1 and 5. Runs one command on `machine` and returns the result, also for a command that fails. You call it in
   * step 2.
   */
  applyCommand(machine: Machine, entry: { readonly index: Index; readonly command: Command }): ApplyResult;

  /**
   * Step 3. The grader calls it to compare servers. Returns a string that describes the store. Two stores must have the
   * same digest if and only if they have the same keys and values.
   */
  digest(machine: Machine): string;

  /**
   * Steps 2 and 4. Called on every server whenever there may be something new to apply. Applies entries to
   * `state.machine`, raises `lastApplied`, and reports each result with `ctx.apply`.
   */
  applyCommitted(state: RaftState, ctx: RaftContext): void | Promise<void>;
}

// The starter has a copy of this type. Your store may have any other form.
type Store = { values: Map<string, Plain> };

// The types of this task. You can import them from the module #harness. Open the named file to see their fields.

// Declared in grader/protocols/raft/state.ts
export type {
  Command, // an operation for the state machine, such as a put
  Index, // a position in the log, from 1
  LogEntry,
  Machine, // the state machine's data
  RaftState,
} from '#harness';

// Declared in grader/protocols/raft/messages.ts
export type { AppendEntries } from '#harness';

// Declared in grader/protocols/raft/parts.ts
export type {
  ApplyResult, // the state machine's result for one command
  MachinePart, // equivalent to Exports
  RaftContext, // the type of `ctx`
} from '#harness';

// Declared in grader/harness/node/plain.ts
export type {
  Plain, // plain data: primitives, arrays, objects, Maps and Sets
} from '#harness';

// The signatures above use these types.
import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';
