// Runs in which a vote, or a request for one, is delayed. Only the checkers decide whether an election was valid.

import { connect, hold, note, release, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, fastCluster, Gate, scripted, TIMEOUT_MS, type Envelope } from './scenarios.ts';

/** What happens between a voter's first vote and the other candidate's request. */
type Interlude = (driver: Driver, winner: NodeId, voter: NodeId) => Steps;

/**
 * Two of three servers run for the same term. One request is delayed until the other candidate has won. `late` says
 * whose old messages arrive then; the winner's include its heartbeats, which end the rival's candidacy.
 */
export function twoCandidates(
  name: string,
  tag: string,
  interlude: Interlude,
  late: 'all' | 'rival' = 'all',
): Scenario {
  return scripted(name, { tags: [tag], disk: { writeMsMin: 2, writeMsMax: 4 } }, function* (d) {
    yield* d.keepDuplicates();
    const rival = yield* d.waitForSender((server) => d.status(server).term > 0, 3000);
    d.assume('an election began', rival);
    if (rival === undefined) return;
    const { term } = d.status(rival);
    yield note(`${rival}'s request for votes is delayed`);
    yield connect(d.except(rival));
    const hasJoined = (server: NodeId): boolean => server !== rival && d.status(server).term === term;
    const winner = yield* d.waitForSender(hasJoined, 1000);
    const voter = yield* d.waitForSender((server) => server !== winner && hasJoined(server), 200);
    d.assume('a second candidate got an answer in the same term', winner && voter);
    if (winner === undefined || voter === undefined) return;
    yield* interlude(d, winner, voter);
    d.assume('the rival was still in that term', d.status(rival).term === term);
    yield connect([rival, voter], [rival, winner]);
    yield* d.deliverHeld('oldest-first', late === 'rival' ? rival : undefined);
    yield wait(150);
  });
}

/** Runs until the candidate has won, and keeps its first heartbeat from the voter. */
export function* waitForWin(driver: Driver, winner: NodeId, voter: NodeId): Steps {
  yield* driver.allowOnly([voter, winner]);
  driver.assume('the first candidate won', yield* driver.waitFor(() => driver.status(winner).isLeader, 100));
}

/** The voter has saved the term before it votes, so only the vote itself can cause another write. */
export const voterKnowsTerm = scripted(
  'a server learns of a term, votes in it later and restarts, and then a second candidate asks',
  { tags: ['restart-after-vote'] },
  function* (d) {
    const voter = yield* d.requireStableLeader();
    const [winner, rival] = d.except(voter) as [NodeId, NodeId];
    const term = d.status(voter).term + 1;
    const areRunning = (): boolean => d.status(winner).term === term && d.status(rival).term === term;
    yield* d.keepDuplicates([winner, rival], [voter]);
    yield connect();
    const areRivals = yield* d.waitFor(areRunning, 1500);
    d.assume('both followers ran for the next term', areRivals || d.usesPreVote);
    if (!areRivals) return;
    yield wait(13);
    yield connect([voter, winner]);
    d.assume('the voter learned of the term', yield* d.waitFor(() => d.status(voter).term === term, 120));
    yield wait(15);
    yield* d.deliverHeld('oldest-first', winner);
    yield* waitForWin(d, winner, voter);
    yield* d.reboot([voter]);
    d.assume('the rival was still in that term', d.status(rival).term === term);
    yield connect([voter, rival]);
    yield* d.deliverHeld('oldest-first');
    yield wait(100);
  },
);

/** The replies to the first candidate are held back until it begins its next election, or for `delayMsMax`. */
export const lateVotes = (name: string, delayMsMax: number): Scenario =>
  scripted(name, { tags: ['late-votes'] }, function* (d) {
    const candidate = yield* d.waitFor(() => d.servers.find((server) => d.status(server).term > 0), 3000);
    d.assume('an election began', candidate);
    if (candidate === undefined) return;
    const voters: readonly NodeId[] = d.except(candidate);
    const { term } = d.status(candidate);
    yield note(`the replies to ${candidate} are delayed`);
    yield* hold(voters, [candidate]);
    yield wait(50);
    yield* d.inject('pause', voters);
    const hasRetried = yield* d.waitFor(() => d.status(candidate).term > term, delayMsMax);
    d.assume('the candidate began its next election', hasRetried || d.usesPreVote);
    yield release;
    yield wait(100);
  });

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

/** Each candidate has voted for itself when the other one asks. */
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
