import { configurationAt, inSteps, type Row } from '#harness/suite';
import type { Configuration, MembershipState, NodeId, RequestVote } from '#tasks/electives/membership';
import { allServers, describeLog, formatConfiguration, formatSet } from './calls.ts';
import { ids, initialConfiguration, stateOf } from './calls.ts';
import type { StoredLog } from './calls.ts';
import { returnsConfiguration, sharedReasons, stageSteps } from './checks.ts';
import { LeaderHistory } from './leader-calls.ts';

export type MembershipRow = Row<MembershipState>;

interface LogCase extends StoredLog {
  readonly name: string;
}

interface CurrentCase extends LogCase {
  /** What `state.configuration` still holds. Defaults to `base`. */
  readonly previous?: Configuration;
}

/** currentConfiguration must return the log's last configuration, or else `base`, whatever `previous` is. */
export function currentRow({ name, base, previous = base, ...log }: CurrentCase): MembershipRow {
  const stored = { base, ...log };
  const state = stateOf(stored);
  const expected = configurationAt(state);
  return {
    name,
    tags: [
      'current',
      expected.index === base.index ? 'in-base' : 'in-log',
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

/** snapshotConfiguration must return the last configuration among the applied entries, or else `base`. */
export function snapshotRow({ name, ...stored }: LogCase): MembershipRow {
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

interface QuorumCase {
  readonly role?: 'leader' | 'candidate';
  /** The configuration to which S1 has just changed. */
  readonly members: readonly NodeId[];
  readonly supporters: readonly NodeId[];
}

/** isQuorum must return whether the supporters include more than half of the members. */
export function quorumRow({ role = 'leader', members, supporters }: QuorumCase): MembershipRow {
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

/** mayCampaign must return true, unless the latest configuration is committed and excludes S1. */
export function campaignRow({ name, ...stored }: LogCase): MembershipRow {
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

/** admitsVote must return false exactly if S1 leads, or has heard from a leader within the last 150 ms. */
export function voteRow({
  sinceLeaderContactMs,
  candidate,
  role = 'follower',
  members = ids(1, 2, 3),
  term = 3,
}: VoteCase): MembershipRow {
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

interface HistoryCase extends Pick<Row, 'name' | 'because'> {
  readonly history: LeaderHistory;
}

/** At each event, the leader must append, reply and step down as `LeaderHistory` expects, and do nothing else. */
export function historyRow({ name, history: { initialMembers, stages }, because }: HistoryCase): MembershipRow {
  return {
    name,
    tags: ['history'],
    servers: allServers,
    state: {
      baseConfiguration: initialConfiguration(initialMembers),
      configuration: initialConfiguration(initialMembers),
    },
    ...inSteps(stageSteps(stages)),
    shown: [
      `the members are ${formatSet(initialMembers)}; advanceChange runs after each event`,
      ...stages.map(({ text }, i) => `${i + 1}. ${text}`),
    ],
    because,
    reasons: sharedReasons,
  };
}
