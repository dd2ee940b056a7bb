import { useProtocols } from '../harness/protocol/registry.ts';
import { validateProtocol, type Protocol } from '../harness/protocol/protocol.ts';
import * as all from './all.ts';

/**
 * The union of the protocols' exact types. Mistake diagnosis derives from it the types of the facts that each protocol
 * extracts from traces.
 */
export type DeclaredProtocol = (typeof all)[keyof typeof all];

function sortKey({ factories }: Protocol): string {
  const ids = factories.flatMap(({ tasks }) => Object.values(tasks)).join();
  return `${ids.startsWith('task-') ? 0 : 1} ${ids}`;
}

/** The exports of `all.ts` that come with the workbook. Any other is a course's. */
const SHIPPED: readonly string[] = [
  'comparison',
  'faults',
  'lockService',
  'membership',
  'multiPaxos',
  'paxos',
  'pbft',
  'raft',
  'tendermint',
  'viewChange',
  'viewstamped',
  'wholeRaft',
];

const exported: readonly [string, Protocol][] = Object.entries(all);
const problems = exported.flatMap(([name, protocol]) => validateProtocol(protocol, name));
if (problems.length > 0) throw new Error(['A protocol in grader/protocols/all.ts is invalid.', ...problems].join('\n'));

const sorted = exported.toSorted(([, a], [, b]) => (sortKey(a) < sortKey(b) ? -1 : 1));

/** All protocols in task order with electives last, so that a protocol comes after those it builds on. */
export const protocols = sorted.map(([, protocol]) => protocol);
export const shippedProtocols = sorted.flatMap(([name, protocol]) => (SHIPPED.includes(name) ? [protocol] : []));

useProtocols(protocols, shippedProtocols);

// Importing a lookup from here also registers the protocols. Code that must not load them all, like the harness and the
// home page's cluster, imports it from the registry instead.
export {
  checkersNamed,
  isComparableWithReference,
  isWholeNodeTask,
  knownCheckers,
  nodeFactoryOf,
  playableTasks,
  requireOwnPart,
  taskOf,
} from '../harness/protocol/registry.ts';
