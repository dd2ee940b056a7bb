// Elective: The whole of Raft. The statement is in README.md beside this file; `npx grade whole-raft` grades it.

import { notWritten, type Context, type NodeId } from '#harness';
import type { ServerEvent, Status } from '#tasks/electives/whole-raft';

/** A server's state. It must be plain data. */
interface State {
  // Add your fields.
}

/** Step 1. Returns the state of a server that has never run. After a restart, the disk's fields replace these. */
export function fresh(_id: NodeId, _peers: readonly NodeId[]): State {
  return notWritten('fresh');
}

/** Steps 1 to 5. Handles one event. For a `message` or `client` event, a returned value is the reply. */
export function step(state: State, event: ServerEvent, ctx: Context): unknown {
  return notWritten('step');
}

/** Steps 1 and 2. Reports the server's term, whether it leads that term, and the index of its last applied entry. */
export function status(state: State): Status {
  return notWritten('status');
}

/** Step 3. Returns the names of the top-level fields that `ctx.persist()` writes. Only they survive a crash. */
export function durableFields(): readonly string[] {
  return notWritten('durableFields');
}
