import {
  drawCluster,
  drawList,
  membershipRules,
  membershipSpace,
  property,
  swarm,
  type FuzzTarget,
  type Random,
  type Row,
} from '#harness/suite';
import type { MembershipState } from '#tasks/electives/membership';
import { LeaderHistory } from './leader-history.ts';
import {
  allServers,
  drawCampaignRow,
  drawCurrentRow,
  drawQuorumRow,
  drawSnapshotRow,
  drawVoteRow,
} from './query-rows.ts';
import { sizes } from './sizes.ts';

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

function drawHistory(random: Random): Row<MembershipState> {
  const history = new LeaderHistory(drawCluster(random, 1, 7).servers).commit();
  drawList(random, 4, () => history.members.includes('S1') && drawChange(random, history));
  return history.row(
    'a generated series of changes',
    'A leader carries out one change at a time, and replies to each request once.',
  );
}

export const anyLog = property({ rule: membershipRules.latest, row: drawCurrentRow, weight: 2 });
export const anySnapshot = property({ rule: membershipRules.snapshot, row: drawSnapshotRow, weight: 2 });
export const anyQuorum = property({ rule: membershipRules.quorum, row: drawQuorumRow, weight: 2 });
export const anyCampaign = property({ rule: membershipRules.removedServer, row: drawCampaignRow, weight: 2 });
export const anyVote = property({ rule: membershipRules.disruption, row: drawVoteRow, weight: 2 });
export const anyChanges = property({ rule: membershipRules.oneChange, row: drawHistory, weight: 4 });

export const targets: readonly FuzzTarget[] = [
  swarm(membershipSpace, { converges: true, outlasts: true, sizes: [sizes] }),
  anyLog,
  anySnapshot,
  anyQuorum,
  anyCampaign,
  anyVote,
  anyChanges,
];
