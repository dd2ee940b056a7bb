import { connect, note, wait, type Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver.ts';
import { scripted } from './scenario.ts';

/** What happens between a voter's first vote and the other candidate's request. */
type Interlude = (driver: Driver, winner: NodeId, voter: NodeId) => Steps;

/**
 * Two of three servers run for the same term. One request is delayed until the other candidate has won. `late` says whose
 * old messages arrive then; the winner's include its heartbeats, which end the rival's candidacy.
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
