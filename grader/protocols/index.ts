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

// Importing this module registers the protocols with the harness.
useProtocols(protocols);
