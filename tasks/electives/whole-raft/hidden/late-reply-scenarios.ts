// Runs in which a follower acknowledges entries, and its leader then loses them and leads again. The acknowledgement
// says nothing about the entries that now have these indices.

import { connect, hold, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { ELECTION_MS, type Reaction } from './driver-scenarios.ts';
import { ANSWER_MS, CONTACT_MS, fastCluster, scripted, withoutRetries } from './scenarios.ts';

/** Whether the leader returns depends on its timeouts. `overwrittenAcknowledgements` states that situation. */
export const repliesOfEarlierTerm = scripted(
  'replies from an earlier term arrive when the same server leads again',
  { ...withoutRetries, servers: 5, tags: ['replies-of-earlier-term'] },
  function* (d) {
    const leader = yield* d.requireStableLeader();
    const [partner, witness, ...rest] = d.except(leader) as [NodeId, NodeId, NodeId, NodeId];
    const majority = [witness, ...rest];
    yield connect([leader, partner], majority);
    yield* d.keepDuplicates([partner], [leader]);
    yield* d.submit(leader, 8);
    const second = yield* d.requireStableLeader(majority);
    yield* d.inject('pause', [partner]);
    yield* d.submit(second);
    d.assume('the second leader applied an entry', yield* d.waitForApply(second, 500));
    yield connect([leader, ...majority]);
    yield* d.requireCaughtUp([leader, ...majority]);
    if (!(yield* d.promote(leader, [leader, ...majority]))) return;
    yield connect([leader, partner, witness]);
    yield* d.submit(leader);
    yield wait(60);
    yield* d.deliverHeld('oldest-first');
    yield wait(100);
    yield connect([partner, ...rest]);
    yield* d.inject('pause', [leader]);
    yield* d.inject('resume', [partner]);
    yield* d.requireWrites('C1');
  },
);

/** A `late` reply arrives in the new term. A `prompt` one arrives in the old term, and the leader must forget it. */
export const overwrittenAcknowledgements = (replies: 'late' | 'prompt'): Scenario =>
  scripted(
    replies === 'late'
      ? 'a follower acknowledges entries, and its replies arrive when the leader has lost them and leads again'
      : 'a follower acknowledges entries, and the leader loses them and leads again',
    { servers: 5, tags: ['replies-of-earlier-term'] },
    function* (d) {
      const leader = yield* d.requireCommit(d.servers, 1);
      const [partner, ...majority] = d.except(leader) as [NodeId, ...NodeId[]];
      yield* d.requireCaughtUp();
      yield connect([leader, partner], majority);
      if (replies === 'late') yield* hold([partner], [leader]);
      const startMs = d.run.now();
      yield* d.submit(leader, 8);
      const second = yield* d.requireCommit(majority, 2);
      d.assume('the leader reached the follower', d.hasHeard(partner, leader, startMs));
      yield* d.inject('pause', [partner]);
      yield connect(d.except(partner));
      yield* d.requireCaughtUp(d.except(partner));
      const [witness, voter] = d.except(leader, partner, second) as [NodeId, NodeId];
      if (!d.assume('the first leader was elected again', yield* d.elect(leader, [witness, voter]))) return;
      const { lastApplied } = d.status(leader);
      yield connect([leader, partner, witness]);
      yield* d.submit(leader);
      yield* d.deliverHeld('oldest-first');
      if (!(yield* d.waitFor(() => d.status(leader).lastApplied > lastApplied, 300))) return;
      const rest = d.except(leader, witness);
      yield connect(rest);
      yield* d.inject('resume', [partner]);
      yield* d.requireCommit(rest, 3);
    },
  );

/**
 * The replies flow until the follower has many entries, so this also works with one entry per message. The leader's
 * nextIndex for it then lies beyond the log with which it leads again.
 */
export const outdatedProgress = scripted(
  "a leader loses entries that a follower has acknowledged, leads again, and must repair that follower's log",
  { ...fastCluster, servers: 5, tags: ['replies-of-earlier-term'] },
  function* (d) {
    const leader = yield* d.requireCommit(d.servers, 1);
    const [partner, ...majority] = d.except(leader) as [NodeId, ...NodeId[]];
    yield connect([leader, partner], majority);
    yield* d.submit(leader, 8);
    yield wait(CONTACT_MS / 2);
    yield* hold([partner], [leader]);
    const second = yield* d.requireCommit(majority, 2);
    yield* d.inject('pause', [partner]);
    yield connect(d.except(partner));
    const hasCaughtUp = (): boolean => d.status(leader).lastApplied >= d.status(second).lastApplied;
    yield* d.waitFor(hasCaughtUp, ELECTION_MS);
    const [witness, voter] = d.except(leader, partner, second) as [NodeId, NodeId];
    if (!d.assume('the first leader was elected again', yield* d.elect(leader, [witness, voter]))) return;
    yield connect([leader, partner, witness]);
    yield* d.submit(leader);
    yield* d.deliverHeld('oldest-first');
    yield wait(2 * ANSWER_MS);
    yield* d.inject('resume', [partner]);
    yield* d.requireCaughtUp([leader, partner, witness]);
  },
);

type Selector = NonNullable<Extract<Reaction, { do: 'withhold' }>['selects']>;

/** More than the entries that replace them, so that the last one's index ends up in the leader's new term. */
const LOST_ENTRIES = 8;

/**
 * A follower's acknowledgement waits for a write or a timer until its leader has lost the entries and leads again.
 * The generated `outlastingRuns` can't reach this. It takes five servers, because a majority must overwrite the entries
 * without these two. The follower must also learn the new term without getting the new entries.
 */
export function outlastedAcknowledgement(held: 'write' | 'timer'): Scenario {
  const name = `a follower gets entries, and its ${held === 'write' ? 'write is' : 'timers are'} delayed until the leader has lost them and leads again`;
  return scripted(name, { ...fastCluster, servers: 5 }, function* (d) {
    const leader = yield* d.requireCommit(d.servers, 1);
    const [follower, ...majority] = d.except(leader) as [NodeId, ...NodeId[]];
    const kind = held === 'write' ? 'written' : 'timer';
    const selects: Selector = (pending) => pending.kind === kind && pending.node.id === follower;
    yield* d.requireCaughtUp();
    yield connect(majority);
    // A leader with one message in flight then sends all of these together.
    yield* d.submit(leader, LOST_ENTRIES);
    yield wait(ANSWER_MS);
    yield { do: 'withhold', selects };
    yield connect([leader, follower], majority);
    const startMs = d.run.now();
    yield* d.waitFor(() => d.hasHeard(follower, leader, startMs + 1), CONTACT_MS);
    yield wait(ANSWER_MS);
    yield connect(majority);
    yield* d.inject('pause', [follower]);
    const second = yield* d.requireCommit(majority, 2);
    yield connect(d.except(follower));
    yield* d.requireCaughtUp(d.except(follower));
    const [witness, voter] = d.except(leader, follower, second) as [NodeId, NodeId];
    if (!d.assume('the first leader was elected again', yield* d.elect(leader, [witness, voter]))) return;
    yield note(`${follower} learns of the new term, but gets none of the next entries`);
    yield connect([leader, witness, voter], [leader, follower]);
    yield* d.inject('resume', [follower]);
    const hasAdopted = yield* d.waitFor(() => d.status(follower).term === d.status(leader).term, CONTACT_MS);
    // A server that handles its messages in a timer adopts nothing meanwhile.
    d.assume('the follower adopted the new term', hasAdopted || held === 'timer');
    yield* d.allowOnly([leader, witness], [witness, leader], [follower, leader]);
    yield* d.submit(leader, LOST_ENTRIES);
    yield wait(2 * ANSWER_MS);
    yield { do: 'withhold', selects: undefined };
    yield wait(2 * ANSWER_MS);
  });
}
