import { frozenCopy, isRecord, thawedCopy } from '../../harness/kernel/plain.ts';
import { isClient, type NodeProgram } from '../../harness/node/node.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import type { NodeFactory, LoadedModule } from '../../harness/protocol/node-factory.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { electiveBaseParts, isRaftTimer } from '../raft/factory.ts';
import { raftView } from '../raft/view.ts';
import { assembleLockService, freshStorage, storageDurableFields } from './assemble.ts';
import { increment } from './client.ts';
import type { LockEntry } from './messages.ts';
import type { LockServiceParts } from './parts.ts';
import { lockInvariants, lockRules } from './rules.ts';

export const lockServiceFactory: NodeFactory = defineFactory<LockServiceParts>({
  tasks: { lockService: 'lock-service' },
  partsWith: (part) => [...electiveBaseParts, part],
  // Each pair shares a data format.
  together: [
    ['applyEntry', 'findExpired'],
    ['onRead', 'onWrite'],
  ],
  returnRules: { lockService: { synchronous: ['applyEntry', 'findExpired'] } },
  isNodeTimer: (name, node) => (isClient(node) ? name === 'retry' : isRaftTimer(name)),
  programOf: (parts) => assembleLockService(parts),
  benchOf: createFixture,
  view: {
    ...raftView,
    // Progress means that every client completes an increment.
    members: () => [],
    lastOperations: [frozenCopy(increment('a'))],
    isSuccess: (answer) => isRecord(answer) && answer['ok'] === true,
    doublesClients: true,
    liveness: lockRules.progress,
  },
  byHand: () => ({
    servers: 4,
    serversMin: 2,
    clients: 2,
    requests: () => [increment('a')],
    checkers: lockInvariants,
    findObstacle,
  }),
});

/** The last server is the storage, and the others replicate the locks. */
function findObstacle(cluster: LiveNodes): Obstacle | undefined {
  const storage = cluster.servers.at(-1) ?? '';
  return cluster.states.has(storage)
    ? findLostQuorum(cluster, cluster.servers.slice(0, -1))
    : { reason: `No increment can finish: ${storage} is the only storage server, and it is down.` };
}

/**
 * Builds the node for table tests, which has the state of both a replica and the storage server.
 *
 * Each solution chooses its own tokens, so a row's command gives the index of the granting entry as its `token`, and the
 * fixture substitutes the real one. The call `parts.restart` reloads the storage server from its disk.
 */
function createFixture(module: LoadedModule): NodeProgram<object> {
  const restart = (state: object, { disk }: { readonly disk: object }): void =>
    void Object.assign(state, freshStorage(), thawedCopy(disk));
  const program = fixtureProgram(
    module,
    { restart },
    {
      fresh: () => ({ machine: {}, granted: {}, ...freshStorage() }),
      durable: storageDurableFields,
      contextOf: (_state, context) => context,
    },
  );
  return {
    ...program,
    step: (state, event, context) => {
      const call = event.kind === 'client' ? (event.message as Call) : undefined;
      if (call?.call !== 'applyEntry') return program.step(state, event, context);
      const { granted } = state as { readonly granted: Record<number, unknown> };
      const { command, ...entry } = call.with as LockEntry;
      const resolved = { ...command, ...('token' in command && { token: granted[command.token] ?? 0 }) };
      const result = program.step(
        state,
        { kind: 'client', message: { ...call, with: { ...entry, command: resolved } } },
        context,
      );
      if (isRecord(result) && 'token' in result) granted[entry.index] = result['token'];
      return result;
    },
  };
}
