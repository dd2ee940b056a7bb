import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { withOverrides } from '../../harness/node/context-overrides.ts';
import { isClient, type Context, type NodeEvent, type NodeProgram } from '../../harness/node/node.ts';
import { copyOf } from '../../harness/node/plain.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { dispatch, finishStep, notifyOnApply } from '../raft/assemble.ts';
import { defaultApplyChannel } from '../raft/default-parts.ts';
import { muteLeader } from '../raft/mute-leader.ts';
import type { RaftContext, WholeParts } from '../raft/parts.ts';
import { freshRaftState, raftDurableFields, type RaftState, type Command } from '../raft/state.ts';
import { freshClient, stepClient, type LockClient } from './client.ts';
import type { ClientMessage, LockEntry } from './messages.ts';
import type { LockServicePart, LockServiceParts, StorageState } from './parts.ts';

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

/** The offset between consecutive servers' clocks. It exposes code that compares readings from different servers. */
const CLOCK_OFFSET_MS = 100_000;

/** Builds a Raft server, with no-ops and snapshots, whose state machine is the lock service. */
function assembleReplica({
  lockService,
  ...raft
}: LockServiceParts): Required<Pick<NodeProgram<RaftState>, 'step' | 'afterStep'>> {
  const parts: WholeParts = {
    ...raft,
    leader: muteLeader(raft.leader),
    channel: defaultApplyChannel,
    machine: { ...raft.machine, applyCommitted: (state, ctx) => applyCommitted(state, ctx, lockService) },
    snapshots: {
      ...raft.snapshots,
      onInstallSnapshot(state, message, ctx) {
        const { snapshot } = state;
        const reply = raft.snapshots.onInstallSnapshot(state, message, ctx);
        if (state.snapshot !== snapshot) state.own = {};
        return reply;
      },
    },
  };

  const contextOf = (state: RaftState, context: Context): RaftContext => {
    // The last server is the storage server.
    const ctx = Object.assign(context, {
      log: raft.snapshots.log,
      peers: context.peers.slice(0, -1),
    }) as unknown as RaftContext;
    notifyOnApply(state, ctx, parts);
    return ctx;
  };

  return {
    step: (state, event, context) => {
      const ctx = contextOf(state, context);
      if (event.kind === 'timer' && event.name === 'heartbeat' && state.role === 'leader')
        appendExpiries(state, ctx, lockService);
      const isRequest = event.kind === 'message' && event.message.type === 'LockRequest';
      return dispatch(
        state,
        isRequest ? ({ kind: 'client', message: event.message } satisfies NodeEvent) : event,
        ctx,
        parts,
      );
    },
    afterStep: (state, before, context) => finishStep(state, before, contextOf(state, context), parts),
  };
}

function withLocalClock(ctx: Context): Context {
  return withOverrides(ctx, { now: () => ctx.now() + Number(ctx.id.slice(1)) * CLOCK_OFFSET_MS });
}

function applyCommitted(state: RaftState, ctx: RaftContext, lockService: LockServicePart): void {
  if (state.lastApplied >= state.commitIndex) return;
  for (const entry of ctx.log
    .entriesFrom(state, state.lastApplied + 1)
    .slice(0, state.commitIndex - state.lastApplied)) {
    const index = ++state.lastApplied;
    const result =
      entry.command.op === 'noop'
        ? { ok: true }
        : lockService.applyEntry(state, copyOf({ index, ...entry }) as unknown as LockEntry, withLocalClock(ctx));
    ctx.apply(index, entry, result);
  }
}

/** Appends the expiries that are not already waiting to be applied. The heartbeat then replicates them. */
function appendExpiries(state: RaftState, ctx: RaftContext, lockService: LockServicePart): void {
  const expiries: unknown = lockService.findExpired(state, withLocalClock(ctx));
  if (!Array.isArray(expiries) || !expiries.every((one) => isRecord(one) && one['op'] === 'expire'))
    throw new TypeError(`findExpired must return an array of expire commands, but returned ${inlineValue(expiries)}`);
  for (const command of copyOf(expiries as Command[])) {
    if (ctx.log.entriesFrom(state, state.lastApplied + 1).some((entry) => isEqual(entry.command, command))) continue;
    ctx.log.append(state, { term: state.currentTerm, command });
    void ctx.persist();
  }
}
