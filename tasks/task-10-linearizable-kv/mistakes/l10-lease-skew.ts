import type { Evidence, Mistake } from '#mistake';

/** Longer than any lease. A leader that no majority has acknowledged for this long can't be relying on one. */
const LEASE_MS_MAX = 400;

/** Whether a replaced but recently acknowledged leader served a read immediately, without putting it in the log. */
const servesReadFromLease = ({ clients }: Evidence): boolean =>
  clients.reads.some(
    ({ wasReplaced, isLogged, isAtOnce, wasLeader, confirmedMsAgo }) =>
      wasReplaced && !isLogged && isAtOnce && wasLeader && confirmedMsAgo <= LEASE_MS_MAX,
  );

export const mistake: Mistake = {
  id: 'L10-LEASE-SKEW',
  title: "a new leader can be elected during the lease: it ends too late, or admitsVote doesn't protect it",
  symptom:
    'After a majority confirms it, the leader serves reads locally until its lease expires. Before that, a new ' +
    'leader is elected and commits a write. For a few milliseconds, the old leader serves stale reads.',
  why:
    "By the leader's own clock, the lease has not expired. But the followers measure their election timeouts " +
    'with their own clocks. Their timers also started before their replies reached the leader. And unless ' +
    'admitsVote stops it, a follower votes for any candidate whose own timer has expired.',
  hints: [
    'When does your lease end at the latest, if your clock is slow? What keeps each follower from voting for another server until then?',
    'A lease begins when the heartbeats are sent, not when they are acknowledged. It lasts the minimum election ' +
      'timeout divided by the bound on clock drift. Voters must disregard RequestVotes within a minimum election ' +
      'timeout of hearing from a leader (Raft thesis §6.4.1, §4.2.3).',
    'No other server may be elected before the lease ends. Read ctx.now() before you send the first message of the round, and add electionTimeoutMsMin / clockDriftMax. At each read, compare that expiry time with ctx.now(). Export admitsVote, and return false from it while ctx.now() - state.heardAtMs is below electionTimeoutMsMin.',
  ],
  source: 'Thesis §4.2.3, §6.4.1',
  step: 6,
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a recently confirmed leader served a read locally, although a new leader had been elected',
      seen: servesReadFromLease,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'servers serve reads even when no majority has confirmed their leadership',
      seen: ({ failed }) =>
        failed('answers no request from local state alone') ||
        failed('never serves a stale read from a partitioned server'),
    },
  ],
};
