// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { drawCluster, drawEntryCount, drawIndex, drawLeaderships, drawList } from '#harness/suite';
import { inSteps, property, raftCoreSpace, raftRules, swarm } from '#harness/suite';
import type { ConfigurationSpace, FuzzTarget, Leadership, Random, Row, RowStep } from '#harness/suite';
import type { AppendEntries, RaftState } from '#tasks/task-02-log-matching';
import { appendFromLog } from './calls.ts';
import { checkReceiver } from './checks.ts';
import { sizes } from './sizes.ts';

/** Draws an AppendEntries from `leader`. Favours messages that start near the index where the two logs diverge. */
function drawAppendEntries(random: Random, leader: Leadership, followerLog: Leadership['log']): AppendEntries {
  const { term, leaderId, log, commitIndex } = leader;
  const lastMatchingIndex = log.findLastIndex((entry, i) => entry.term === followerLog[i]?.term) + 1;
  const prevLogIndex = drawIndex(
    random,
    0,
    random.pick([lastMatchingIndex, lastMatchingIndex, Math.min(lastMatchingIndex + 1, log.length), log.length]),
  );
  const count = random.chance(0.4) ? log.length : drawEntryCount(random);
  const leaderCommit = drawIndex(random, 0, commitIndex);
  return { ...appendFromLog(log, { term, prevLogIndex, count, leaderCommit }), leaderId };
}

/** Draws mostly new messages from successive leaders, and some late or duplicate ones. */
function drawMessages(random: Random, leaders: readonly Leadership[], initialLog: Leadership['log']): AppendEntries[] {
  const messages: AppendEntries[] = [];
  let likelyLog = initialLog;
  for (const [i, leader] of leaders.entries()) {
    drawList(random, 6, () => {
      const sender = random.chance(0.15) ? random.pick(leaders.slice(0, i + 1)) : leader;
      const isRepeated = messages.length > 0 && random.chance(0.2);
      const message = isRepeated ? random.pick(messages) : drawAppendEntries(random, sender, likelyLog);
      const { term, prevLogIndex, prevLogTerm, entries } = message;
      if (term === leader.term && entries.length > 0 && (likelyLog[prevLogIndex - 1]?.term ?? 0) === prevLogTerm)
        likelyLog = leader.log.slice(0, prevLogIndex + entries.length);
      messages.push(message);
    });
  }
  return messages.length > 0 ? messages : [drawAppendEntries(random, random.pick(leaders), initialLog)];
}

/**
 * Draws the initial state of `self`: a follower of `leader`, or the leader of the next term if no other server leads
 * that term.
 */
function drawState(
  random: Random,
  self: string,
  leader: Leadership,
  leaders: readonly Leadership[],
): Pick<RaftState, 'currentTerm' | 'log'> & Partial<RaftState> {
  const isLeader = leaders.every(({ term }) => term !== leader.term + 1) && random.chance(0.2);
  const log = leader.log.slice(0, drawIndex(random, isLeader ? leader.commitIndex : 0, leader.log.length));
  const commitIndex = drawIndex(random, 0, Math.min(log.length, leader.commitIndex));
  return isLeader
    ? { currentTerm: leader.term + 1, role: 'leader', votedFor: self, leaderId: self, log, commitIndex }
    : { currentTerm: leader.term, votedFor: random.pick([null, leader.leaderId, self]), log, commitIndex };
}

function drawReceiverRow(random: Random): Row {
  const { servers, self, peers } = drawCluster(random, 2);
  const leaders = drawLeaderships(random, peers);
  const state = drawState(random, self, random.pick(leaders.slice(0, 2)), leaders);
  let term = state.currentTerm;
  let sets: Partial<RaftState> | undefined;
  const steps = drawMessages(random, leaders, state.log).map((message, i): RowStep => {
    // Sometimes the server takes part in an election before the message arrives.
    if (random.chance(message.term > term ? 0.4 : 0.03)) {
      term = random.pick([Math.max(term + 1, message.term), term + 1]);
      const votedFor = random.pick([self, random.pick(peers)]);
      sets = { currentTerm: term, votedFor, role: votedFor === self ? 'candidate' : 'follower', leaderId: null };
    }
    const call = { call: 'onAppendEntries', with: message, atMs: 20 * i, ...(sets && { sets }) };
    // A real node records the leader after this call, so the next call starts with these fields set.
    sets = message.term >= term ? { leaderId: message.leaderId, heardAtMs: call.atMs } : undefined;
    term = Math.max(term, message.term);
    return { calls: [call], check: (outcome) => checkReceiver(message, outcome) };
  });
  return {
    name: `${self} receives AppendEntries in a cluster of ${servers.length}`,
    self,
    servers,
    state,
    ...inSteps(steps),
    because: 'The follower must run the same steps for every AppendEntries, regardless of earlier messages.',
  };
}

export const receiverCalls: FuzzTarget = property({ rule: raftRules.receiver, row: drawReceiverRow, weight: 30 });
export const space: ConfigurationSpace = raftCoreSpace(['DUR', 'TERM-DUR', 'MATCH-SOUND', 'REPLIES']);

export const targets: readonly FuzzTarget[] = [
  receiverCalls,
  swarm(space, { converges: true, outlasts: true, sizes: [sizes] }),
];
