import type { Context, NodeEvent, NodeId } from '../../harness/node/node.ts';
import type { Index, Term } from '../raft/state.ts';

/** What a server reports about itself after every step. */
export interface Status {
  readonly term: Term;
  readonly isLeader: boolean;
  readonly lastApplied: Index;
}

/** The whole-raft elective. Its contract documents each function. */
export interface WholeRaftPart {
  fresh(id: NodeId, peers: readonly NodeId[]): object;
  step(state: object, event: NodeEvent, ctx: Context): unknown;
  status(state: object): Status;
  durableFields(): readonly string[];
}

export interface WholeRaftParts {
  readonly wholeRaft: WholeRaftPart;
}
