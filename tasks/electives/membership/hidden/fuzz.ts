// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { configurationAt, drawCluster, drawCounter, drawList, drawSubset } from '#harness/suite';
import { membershipRules, membershipSpace, property, shuffled, swarm } from '#harness/suite';
import type { FuzzTarget, Random } from '#harness/suite';
import type { NodeId } from '#tasks/electives/membership';
import { allServers, emptyConfiguration, ids, stateOf, type StoredLog } from './calls.ts';
import { LeaderHistory } from './leader-calls.ts';
import { campaignRow, currentRow, historyRow, quorumRow, snapshotRow, voteRow, type MembershipRow } from './rows.ts';
import { sizes } from './sizes.ts';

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

function drawCurrentRow(random: Random): MembershipRow {
  const stored = drawStoredLog(random);
  const state = stateOf(stored);
  const lastIndex = stored.discarded + stored.entries.length;
  const latest = configurationAt(state);
  const truncated = {
    index: random.between(stored.discarded + 1, lastIndex + 1),
    servers: drawChangedMembers(random, latest.servers),
  };
  return currentRow({
    name: 'a generated log',
    ...stored,
    previous: random.pick([stored.base, latest, emptyConfiguration, truncated]),
  });
}

const drawSnapshotRow = (random: Random): MembershipRow =>
  snapshotRow({ name: 'a generated log', ...drawStoredLog(random) });

const drawCampaignRow = (random: Random): MembershipRow =>
  campaignRow({ name: 'a generated log', ...drawStoredLog(random) });

function drawQuorumRow(random: Random): MembershipRow {
  const { servers, self, peers } = drawCluster(random);
  const members = shuffled([self, ...drawSubset(random, peers)], random);
  const supporters = drawSubset(random, servers);
  return quorumRow({
    role: supporters.includes('S1') && random.chance(0.5) ? 'candidate' : 'leader',
    members,
    supporters,
  });
}

function drawVoteRow(random: Random): MembershipRow {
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

/** Sometimes adds a change request. Call this only where the leader must reject every change request. */
function drawRejectedRequest(random: Random, history: LeaderHistory): void {
  if (random.chance(0.3)) history[random.pick(['add', 'remove'] as const)](random.pick(allServers.slice(0, 6)));
}

/** Draws a catch-up, which may fail or stay unfinished. Returns false if it stays unfinished. */
function drawCatchUp(random: Random, history: LeaderHistory): boolean {
  const backlog = random.pick([2, 3, 10]);
  history.commands(backlog).add(random.pick(allServers.filter((id) => !history.members.includes(id)).slice(0, 2)));
  drawRejectedRequest(random, history);
  const isSlow = random.chance(0.3);
  if (isSlow) history.slowRound(backlog);
  const ending = random.pick([
    'catchUp',
    'catchUp',
    'keepUp',
    isSlow ? 'staySlow' : 'stall',
    'stall',
    undefined,
  ] as const);
  if (ending) history[ending]();
  return ending !== undefined;
}

/** Draws one change. The leader has no change in progress before or afterwards, but may have removed itself. */
function drawChange(random: Random, history: LeaderHistory): void {
  const membersBefore = history.members;
  let isFinished = true;
  if (random.chance(0.5)) isFinished = drawCatchUp(random, history);
  else history.remove(random.pick(membersBefore.toReversed()));
  if (history.members !== membersBefore && history.members.length > 1) {
    drawRejectedRequest(random, history);
    if (random.chance(0.3)) history.wait(random.pick([400, 60_000]));
    if (random.chance(0.3)) history.commands(1);
  }
  if (!isFinished || random.chance(0.25)) drawRejectedRequest(random, history.depose().elect());
  history.commit();
  if (history.members.includes('S1') && random.chance(0.3)) history.compact();
}

function drawHistoryRow(random: Random): MembershipRow {
  const history = new LeaderHistory(drawCluster(random, 1, 7).servers).commit();
  drawList(random, 4, () => history.members.includes('S1') && drawChange(random, history));
  return historyRow({
    name: 'a generated series of changes',
    history,
    because: 'A leader carries out one change at a time, and replies to each request once.',
  });
}

export const anyLog = property({ rule: membershipRules.latest, row: drawCurrentRow, weight: 2 });
export const anySnapshot = property({ rule: membershipRules.snapshot, row: drawSnapshotRow, weight: 2 });
export const anyQuorum = property({ rule: membershipRules.quorum, row: drawQuorumRow, weight: 2 });
export const anyCampaign = property({ rule: membershipRules.removedServer, row: drawCampaignRow, weight: 2 });
export const anyVote = property({ rule: membershipRules.disruption, row: drawVoteRow, weight: 2 });
export const anyChanges = property({ rule: membershipRules.oneChange, row: drawHistoryRow, weight: 4 });

export const targets: readonly FuzzTarget[] = [
  swarm(membershipSpace, { converges: true, outlasts: true, sizes: [sizes] }),
  anyLog,
  anySnapshot,
  anyQuorum,
  anyCampaign,
  anyVote,
  anyChanges,
];
