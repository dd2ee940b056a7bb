import { short } from '../../harness/kernel/abridged-text.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Index } from '../raft/state.ts';
import type { Configuration, MembershipState } from './state.ts';

type StoredLog = Readonly<Pick<MembershipState, 'log' | 'lastDiscardedIndex' | 'baseConfiguration'>>;

/** Returns the last configuration at or before `index`, which defaults to the end of the log. */
export function configurationAt(
  { log, lastDiscardedIndex, baseConfiguration }: StoredLog,
  index: Index = Infinity,
): Configuration {
  for (let i = Math.min(log.length, index - lastDiscardedIndex) - 1; i >= 0; i--) {
    const command = log[i]?.command;
    if (command?.op === 'configure') return { index: lastDiscardedIndex + i + 1, servers: command.servers };
  }
  return baseConfiguration;
}

/** Whether `actual` is an array of exactly the expected servers, in any order. */
export function isSameMembership(actual: unknown, expected: readonly NodeId[]): boolean {
  return Array.isArray(actual) && actual.length === expected.length && expected.every((id) => actual.includes(id));
}

export function formatMembers(servers: readonly NodeId[]): string {
  return Array.isArray(servers) ? `{${servers.toSorted().join(' ')}}` : short(servers);
}

export function formatConfiguration({ index, servers }: Configuration): string {
  return `${formatMembers(servers)} (${index === 0 ? 'initial' : `entry ${index}`})`;
}
