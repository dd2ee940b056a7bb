import { configurationAt, replicasOf } from '#harness/suite';
import type { Configuration, Index, MembershipEntry, MembershipState, NodeId } from '#tasks/electives/membership';

/** `ids(1, 2)` is `['S1', 'S2']`. */
export const ids = (...numbers: readonly number[]): NodeId[] => numbers.map((number) => `S${number}`);

export const allServers = replicasOf(12);

export const formatSet = (servers: readonly NodeId[]): string => `{${servers.join(' ')}}`;

/** A log of term 1. An item of `entries` is a configuration's members, or null for an ordinary command. */
export interface StoredLog {
  readonly base: Configuration;
  readonly discarded?: Index;
  readonly entries?: readonly (readonly NodeId[] | null)[];
  readonly committed?: Index;
  readonly applied?: Index;
}

export const initialConfiguration = (servers: readonly NodeId[]): Configuration => ({ index: 0, servers });

/** The value of `state.configuration` after a restart. */
export const emptyConfiguration: Configuration = initialConfiguration([]);

export function stateOf({
  base,
  discarded = 0,
  entries = [],
  committed = discarded,
  applied = committed,
}: StoredLog): Partial<MembershipState> & Parameters<typeof configurationAt>[0] {
  const log = entries.map((servers): MembershipEntry => ({
    term: 1,
    command: servers ? { op: 'configure', servers } : { op: 'put', key: 'x', value: 1 },
  }));
  const stored = { baseConfiguration: base, lastDiscardedIndex: discarded, log };
  return {
    ...stored,
    ...(discarded > 0 && { snapshot: { lastIncludedIndex: discarded, lastIncludedTerm: 1, data: null } }),
    currentTerm: 2,
    commitIndex: committed,
    lastApplied: applied,
    configuration: configurationAt(stored),
  };
}

export const formatConfiguration = ({ index, servers }: Configuration): string =>
  `${formatSet(servers)} with index ${index}`;

export function describeLog({
  base,
  discarded = 0,
  entries = [],
  committed = discarded,
  applied = committed,
}: StoredLog): string[] {
  const listed = entries.map((servers, i) => `${discarded + i + 1}: ${servers ? formatSet(servers) : 'put'}`);
  return [
    `baseConfiguration ${formatConfiguration(base)}, lastDiscardedIndex ${discarded}`,
    `log [${listed.join(', ')}], commitIndex ${committed}, lastApplied ${applied}`,
  ];
}
