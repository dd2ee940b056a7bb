import {
  canonicalText,
  configurationAt,
  drawCluster,
  drawCounter,
  drawList,
  drawSubset,
  isSameMembership,
  replicasOf,
  shuffled,
  wrong,
  type Random,
  type Row,
} from '#harness/suite';
import type {
  Configuration,
  Index,
  MembershipEntry,
  MembershipState,
  NodeId,
  RequestVote,
} from '#tasks/electives/membership';

// Rows for the functions that return a value without changing the state.

type QueryRow = Row<MembershipState>;

/** `ids(1, 2)` is `['S1', 'S2']`. */
export const ids = (...numbers: readonly number[]): NodeId[] => numbers.map((number) => `S${number}`);

export const allServers = replicasOf(12);

export const formatSet = (servers: readonly NodeId[]): string => `{${servers.join(' ')}}`;

/** A log of term 1. An item of `entries` is a configuration's members, or null for an ordinary command. */
interface StoredLog {
  readonly base: Configuration;
  readonly discarded?: Index;
  readonly entries?: readonly (readonly NodeId[] | null)[];
  readonly committed?: Index;
  readonly applied?: Index;
}

export const initialConfiguration = (servers: readonly NodeId[]): Configuration => ({ index: 0, servers });

function stateOf({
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

const formatConfiguration = ({ index, servers }: Configuration): string => `${formatSet(servers)} with index ${index}`;

function describeLog({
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

/** Checks a returned configuration. If it is wrong, the problem's details say which of the `alternatives` it equals. */
function returnsConfiguration(
  expected: Configuration,
  alternatives: Readonly<Record<string, Configuration>>,
): NonNullable<QueryRow['check']> {
  return ([outcome]) => {
    const result = outcome?.result as Partial<Configuration> | null | undefined;
    const matches = ({ index, servers }: Configuration): boolean =>
      result?.index === index && isSameMembership(result.servers, servers);
    if (matches(expected)) return undefined;
    const details = Object.fromEntries(Object.entries(alternatives).map(([name, other]) => [name, matches(other)]));
    return {
      kind: 'configuration',
      message: `it returned ${canonicalText(result)}; expected ${formatConfiguration(expected)}`,
      details: {
        ...details,
        hasRightServers: isSameMembership(result?.servers, expected.servers),
      },
      wrong: wrong.result(isSameMembership(result?.servers, expected.servers) ? 'index' : 'servers'),
    };
  };
}

/** The value of `state.configuration` after a restart. */
export const emptyConfiguration: Configuration = initialConfiguration([]);

export function currentRow(name: string, stored: StoredLog, previous = stored.base): QueryRow {
  const state = stateOf(stored);
  const expected = configurationAt(state);
  return {
    name,
    tags: [
      'current',
      expected.index === stored.base.index ? 'in-base' : 'in-log',
      ...(previous.index > expected.index ? ['truncated'] : []),
    ],
    servers: allServers,
    state: { ...state, configuration: previous },
    calls: [{ call: 'currentConfiguration' }],
    shown: [
      ...describeLog(stored),
      `state.configuration is still ${formatConfiguration(previous)}`,
      'currentConfiguration(state, ctx)',
    ],
    check: returnsConfiguration(expected, {
      isPrevious: previous,
      isCommitted: configurationAt(state, state.commitIndex),
    }),
    because:
      'Use the last configuration in the log, even if it is not committed. If the log has no configuration, use baseConfiguration.',
  };
}

export function snapshotRow(name: string, stored: StoredLog): QueryRow {
  const state = stateOf(stored);
  return {
    name,
    tags: ['snapshot'],
    servers: allServers,
    state,
    calls: [{ call: 'snapshotConfiguration' }],
    shown: [...describeLog(stored), 'snapshotConfiguration(state, ctx)'],
    check: returnsConfiguration(configurationAt(state, state.lastApplied), {
      isLatest: configurationAt(state),
      isBase: stored.base,
    }),
    because:
      'A snapshot replaces exactly the entries through lastApplied, so it stores the configuration as of that entry.',
  };
}

/** Builds a row that calls `isQuorum` on S1, whose configuration has just changed to `members`. */
export function quorumRow(
  members: readonly NodeId[],
  supporters: readonly NodeId[],
  role: 'leader' | 'candidate' = 'leader',
): QueryRow {
  const count = supporters.filter((id) => members.includes(id)).length;
  const nonMember = allServers.find((id) => !members.includes(id));
  const previousMembers = nonMember === undefined ? members.slice(0, -1) : [...members, nonMember];
  return {
    name: `${formatSet(supporters)}, when the members are ${formatSet(members)}`,
    tags: ['quorum', count < supporters.length ? 'with-non-members' : 'only-members'],
    servers: allServers,
    state: {
      ...stateOf({ base: initialConfiguration(previousMembers), entries: [null, members], committed: 1 }),
      role,
    },
    calls: [{ call: 'isQuorum', with: supporters }],
    shown: [
      `S1 is ${role}; its configuration ${formatSet(members)} is not committed yet`,
      `isQuorum(state, [${supporters.join(', ')}], ctx)`,
    ],
    returns: 2 * count > members.length,
    because: `This set has ${count} of the ${members.length} members, and a quorum needs more than half.`,
  };
}

export function campaignRow(name: string, stored: StoredLog): QueryRow {
  const state = stateOf(stored);
  const { index, servers } = configurationAt(state);
  const isMember = servers.includes('S1');
  const isCommitted = index <= (state.commitIndex ?? 0);
  return {
    name,
    tags: ['campaign', isMember ? 'member' : isCommitted ? 'removed' : 'being-removed'],
    servers: allServers,
    state,
    calls: [{ call: 'mayCampaign' }],
    shown: [...describeLog(stored), 'mayCampaign(state, ctx) at S1'],
    returns: isMember || !isCommitted,
    because:
      'A member may always campaign. A non-member may campaign only while its latest configuration is uncommitted, because the cluster may still need it as leader.',
  };
}

const ELECTION_TIMEOUT_MS_MIN = 150;

interface VoteCase {
  readonly sinceLeaderContactMs: number;
  readonly candidate: NodeId;
  readonly role?: MembershipState['role'];
  readonly members?: readonly NodeId[];
  readonly term?: number;
}

export function voteRow({
  sinceLeaderContactMs,
  candidate,
  role = 'follower',
  members = ids(1, 2, 3),
  term = 3,
}: VoteCase): QueryRow {
  const request: RequestVote = { type: 'RequestVote', term, candidateId: candidate, lastLogIndex: 4, lastLogTerm: 2 };
  const isLeaderActive = role === 'leader' || sinceLeaderContactMs < ELECTION_TIMEOUT_MS_MIN;
  const leaderId = { leader: 'S1', follower: 'S2', candidate: null }[role];
  return {
    name: `${candidate} requests a vote from a ${role} that last heard from another leader ${sinceLeaderContactMs} ms ago`,
    tags: [
      'vote',
      role,
      isLeaderActive ? 'leader-active' : 'leader-silent',
      members.includes(candidate) && members.includes('S1') ? 'between-members' : 'non-member',
    ],
    servers: allServers,
    state: { ...stateOf({ base: initialConfiguration(members), entries: [null] }), role, leaderId, heardAtMs: 1000 },
    calls: [{ call: 'admitsVote', with: request, atMs: 1000 + sinceLeaderContactMs }],
    shown: [
      `S1 is ${role} in term 2, with the configuration ${formatSet(members)}`,
      `heardAtMs is 1000, and ctx.now() is ${1000 + sinceLeaderContactMs}`,
      `admitsVote(state, RequestVote of ${candidate} for term ${term}, ctx)`,
    ],
    returns: !isLeaderActive,
    because: isLeaderActive
      ? "The cluster has an active leader. Adopting the candidate's higher term would force that leader to step down."
      : "The leader may have failed, and this server's configuration may be out of date.",
  };
}

/** Returns `members` with one server added or removed. */
function drawChangedMembers(random: Random, members: readonly NodeId[]): NodeId[] {
  const server = random.pick(allServers.slice(0, 5).filter((id) => members.length > 1 || id !== members[0]));
  return members.includes(server) ? members.filter((id) => id !== server) : [...members, server];
}

function drawStoredLog(random: Random): Required<StoredLog> {
  const discarded = drawCounter(random) % 1000;
  let members = drawCluster(random, 1, 5).servers;
  const base = { index: random.pick([0, discarded, discarded >> 1]), servers: members };
  const entries = [
    null,
    ...drawList(random, 8, () => (random.chance(0.4) ? (members = drawChangedMembers(random, members)) : null)),
  ];
  if (discarded > 0 && entries.length > 1 && random.chance(0.5)) entries.shift();
  const committed = discarded + random.between(1, entries.length);
  return { base, discarded, entries, committed, applied: random.pick([committed, discarded + 1]) };
}

export function drawCurrentRow(random: Random): QueryRow {
  const stored = drawStoredLog(random);
  const state = stateOf(stored);
  const lastIndex = stored.discarded + stored.entries.length;
  const latest = configurationAt(state);
  const truncated = {
    index: random.between(stored.discarded + 1, lastIndex + 1),
    servers: drawChangedMembers(random, latest.servers),
  };
  return currentRow('a generated log', stored, random.pick([stored.base, latest, emptyConfiguration, truncated]));
}

export const drawSnapshotRow = (random: Random): QueryRow => snapshotRow('a generated log', drawStoredLog(random));

export const drawCampaignRow = (random: Random): QueryRow => campaignRow('a generated log', drawStoredLog(random));

export function drawQuorumRow(random: Random): QueryRow {
  const { servers, self, peers } = drawCluster(random);
  const members = shuffled([self, ...drawSubset(random, peers)], random);
  const supporters = drawSubset(random, servers);
  return quorumRow(members, supporters, supporters.includes('S1') && random.chance(0.5) ? 'candidate' : 'leader');
}

export function drawVoteRow(random: Random): QueryRow {
  const role = random.pick(['follower', 'follower', 'leader', 'candidate'] as const);
  return voteRow({
    role,
    // Avoid exactly 150 ms, where either result is correct.
    sinceLeaderContactMs: random.pick([151, 200, 299, 60_000, ...(role === 'follower' ? [0, 51, 149] : [])]),
    candidate: random.pick(ids(3, 4)),
    members: role === 'follower' ? random.pick([ids(1, 2, 3), ids(2, 3)]) : ids(1, 2, 3),
    term: 3 + drawCounter(random),
  });
}
