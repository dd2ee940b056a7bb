import { connect, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import type { Reaction } from './driver.ts';
import { ANSWER_MS, CONTACT_MS, fastCluster } from './gate.ts';
import { scripted } from './scenario.ts';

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
