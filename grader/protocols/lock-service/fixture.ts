import { isRecord, thawedCopy } from '../../harness/kernel/plain.ts';
import type { NodeProgram } from '../../harness/node/node.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { freshStorage, storageDurableFields } from './assemble.ts';
import type { LockEntry } from './messages.ts';

/**
 * Builds the node for table tests, which has the state of both a replica and the storage server.
 *
 * Each solution chooses its own tokens, so a row's command gives the index of the granting entry as its `token`, and the
 * fixture substitutes the real one. The call `parts.restart` reloads the storage server from its disk.
 */
export function createFixture(module: LoadedModule): NodeProgram<object> {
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
