import { isClient, type Context, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import { freshRaftState, raftDurableFields, type RaftState } from '../raft/state.ts';
import { freshClient, stepClient, type LockClient } from './client.ts';
import type { ClientMessage } from './messages.ts';
import type { LockServicePart, LockServiceParts, StorageState } from './parts.ts';
import { assembleReplica } from './replica.ts';

export const storageDurableFields = ['values', 'fences'] as const;

export const freshStorage = (): StorageState => ({ values: {}, fences: {}, own: {} });

/** Builds the program of all nodes: Raft replicas, then one storage server, and clients. */
export function assembleLockService(parts: LockServiceParts): NodeProgram<object> {
  const replica = assembleReplica(parts);
  return {
    fresh: (id, peers, incarnation) => {
      if (isClient(id)) return freshClient(incarnation);
      return id === `S${peers.length + 1}` ? freshStorage() : freshRaftState();
    },
    durable: [...raftDurableFields, ...storageDurableFields],
    step: (state, event, ctx) => {
      if (isClient(ctx.id)) return stepClient(state as LockClient, event, ctx);
      return 'role' in state
        ? replica.step(state as RaftState, event, ctx)
        : stepStorage(state as StorageState, event, ctx, parts.lockService);
    },
    afterStep: (state, before, ctx) =>
      'role' in state ? replica.afterStep(state as RaftState, before as RaftState, ctx) : undefined,
  };
}

function stepStorage(state: StorageState, event: NodeEvent, ctx: Context, part: LockServicePart): unknown {
  const message = event.kind === 'message' ? (event.message as ClientMessage) : undefined;
  if (message?.type === 'StorageRead') return part.onRead(state, message, ctx);
  return message?.type === 'StorageWrite' ? part.onWrite(state, message, ctx) : undefined;
}
