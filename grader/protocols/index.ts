import { useProtocols } from '../harness/protocol/registry.ts';
import { normalizeProtocol, type ProtocolDefinition } from '../harness/protocol/protocol.ts';
import * as all from './all.ts';

/**
 * The union of the protocols' exact types. Mistake diagnosis derives from it the types of the facts that each protocol
 * extracts from traces.
 */
export type DeclaredProtocol = (typeof all)[keyof typeof all];

function sortKey({ factories }: ProtocolDefinition): string {
  const ids = factories.flatMap(({ tasks }) => Object.values(tasks)).join();
  return `${ids.startsWith('task-') ? 0 : 1} ${ids}`;
}

/** All protocols in task order with electives last, so that a protocol comes after those it builds on. */
export const protocols = Object.values(all)
  .map(normalizeProtocol)
  .sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));

useProtocols(protocols);

// Importing a lookup from here also registers the protocols. Code that must not load them all, like the harness and the
// home page's cluster, imports it from the registry instead.
export {
  checkersNamed,
  isComparableWithReference,
  isWholeNodeTask,
  knownCheckers,
  nodeFactoryOf,
  playableTasks,
  taskOf,
} from '../harness/protocol/registry.ts';
