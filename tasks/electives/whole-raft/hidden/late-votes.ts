import { note, wait } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver.ts';
import { ANSWER_MS, fastCluster, Gate, TIMEOUT_MS, type Envelope } from './gate.ts';
import { scripted } from './scenario.ts';

/** Runs in which a vote, or a request for one, is delayed. Only the checkers judge the elections. */

/** Delivers the candidate's next requests, and returns the voter's answers. The voter runs only meanwhile. */
function* collectAnswers(d: Driver, gate: Gate, candidate: NodeId, voter: NodeId): Steps<Envelope[]> {
  const requests = yield* gate.take(candidate, [voter], TIMEOUT_MS);
  yield* d.inject('resume', [voter]);
  yield wait(ANSWER_MS);
  // The voter may have begun a pre-vote of its own.
  yield* gate.take(voter, [candidate]);
  yield* gate.deliver(requests);
  yield* d.inject('pause', [voter]);
  return yield* gate.take(voter, [candidate]);
}

export const crossingRequests = scripted(
  'two candidates of one term ask each other for a vote',
  fastCluster,
  function* (d) {
    const gate = new Gate();
    const [first, second, absent] = d.servers as [NodeId, NodeId, NodeId];
    yield* d.inject('pause', [absent]);
    yield* gate.close();
    const areRivals = (): boolean => d.status(first).term > 0 && d.status(first).term === d.status(second).term;
    yield* d.waitFor(() => areRivals() || d.usesPreVote, TIMEOUT_MS);
    d.assume('both ran for the same term', areRivals() || d.usesPreVote);
    yield wait(ANSWER_MS);
    yield* gate.admit(() => true);
    yield* gate.deliver([...(yield* gate.take(first, [second])), ...(yield* gate.take(second, [first]))]);
  },
);

/** With pre-vote, a candidate that gets no answers stays in its term. So here it misses only the vote itself. */
export const voteAfterSecondPreVote = scripted(
  'a vote arrives when the candidate has won another pre-vote, and runs for the next term',
  { ...fastCluster, tags: ['late-votes'] },
  function* (d) {
    const gate = new Gate();
    const [candidate, voter] = d.servers as [NodeId, NodeId];
    yield* d.inject('pause', d.except(candidate));
    yield* gate.close();
    const permissions = yield* collectAnswers(d, gate, candidate, voter);
    if (!d.usesPreVote) return;
    yield* gate.deliver(permissions);
    const votes = yield* collectAnswers(d, gate, candidate, voter);
    const { term } = d.status(candidate);
    yield* gate.deliver(yield* collectAnswers(d, gate, candidate, voter));
    d.assume('the candidate began its next election', d.status(candidate).term > term);
    yield* gate.deliver(votes);
  },
);

/** Refusing an outdated candidate takes the voters to a term in which their votes are still free. */
export const requestOfEarlierTerm = scripted(
  'two servers vote and move on to a later term, and then a second candidate of the earlier term asks them',
  { ...fastCluster, servers: 5 },
  function* (d) {
    const gate = new Gate();
    const [outdated, ...group] = d.servers as [NodeId, ...NodeId[]];
    yield* gate.admit((from, to) => from !== outdated && to !== outdated);
    const old = yield* d.requireCommit(group, 0);
    // With pre-vote, the outdated server never raises its term.
    if (d.usesPreVote) return;
    const [winner, rival, other] = d.except(outdated, old) as [NodeId, NodeId, NodeId];
    const voters = [old, other];
    const term = d.status(old).term + 1;
    yield* d.waitFor(() => d.status(outdated).term > term, TIMEOUT_MS);
    yield* d.requireCaughtUp(group);
    yield* gate.admit((from, to) => from === old && to === other);
    yield* d.inject('pause', [rival]);
    yield* d.waitFor(() => d.status(winner).term >= term, TIMEOUT_MS);
    yield wait(ANSWER_MS);
    yield* gate.admit((_from, to) => to === winner);
    yield* gate.deliver(yield* gate.take(winner, voters));
    if (!d.assume('the first candidate won', d.status(winner).isLeader && d.status(winner).term === term)) return;
    yield note(`${outdated} is in a later term, and asks for votes`);
    yield* gate.close();
    yield* gate.deliver((yield* gate.take(outdated, voters)).slice(-voters.length));
    yield* gate.link(rival, voters, (to) => to === rival || d.status(rival).term === term);
    yield* d.inject('resume', [rival]);
    yield* d.waitFor(() => d.status(rival).term >= term, TIMEOUT_MS);
    yield wait(2 * ANSWER_MS);
  },
);
