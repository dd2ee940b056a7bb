import type { Evidence, Mistake } from '#mistake';

const TEST = 'serves no read when another server may lead, however fast the clocks run';

/** Longer than any lease. A leader that no majority has acknowledged for this long can't be relying on one. */
const LEASE_MS_MAX = 400;

/** Whether a recently acknowledged leader answered a read immediately, without putting it in the log. */
const servesReadFromLease = ({ clients }: Evidence): boolean =>
  clients.reads.some(
    ({ test, isLogged, isAtOnce, wasLeader, confirmedMsAgo }) =>
      test === TEST && !isLogged && isAtOnce && wasLeader && confirmedMsAgo <= LEASE_MS_MAX,
  );

export const mistake: Mistake = {
  id: 'L10-LEASE-SKEW',
  title: 'the lease is still running when the others may already elect a new leader',
  symptom:
    'For a while after a majority has confirmed it, a leader serves reads by itself. Before that time is over, another leader is elected and takes a write. For some milliseconds both serve reads.',
  why: 'By the leader’s own clock the lease has not run out. But the others measure their election timeout by their own clocks, and they started before their answers arrived here.',
  fix: 'Start the lease when the round is sent, and let it last the shortest election timeout divided by clockDriftMax. No server may admit a RequestVote within its shortest election timeout of hearing a leader, or of its own start. After the lease, a read needs a new round of messages.',
  hints: [
    'The others may elect somebody when their election timeout is over: by their clocks, counted from when they heard you. Your lease runs by your clock, counted from when you heard them. Which of the two ends first if your clock is slow?',
    'A lease begins when the heartbeats are sent, not when they are acknowledged. It lasts the minimum election timeout divided by the bound on clock drift. Voters must disregard RequestVotes within a minimum election timeout of hearing from a leader (thesis §6.4.1, §4.2.3).',
    'Take ctx.now() before the first message of the round leaves, and add electionTimeoutMsMin / clockDriftMax. At each read, compare the sum with ctx.now(). In admitsVote, return false while ctx.now() - state.heardAtMs is below electionTimeoutMsMin.',
  ],
  source: 'Thesis §4.2.3, §6.4.1',
  affects: ['onRequest'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a leader that had been confirmed a moment ago answered a read at once, though another one had been elected',
      seen: servesReadFromLease,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'reads are answered by servers that nobody has confirmed at all',
      seen: ({ failed }) =>
        failed('answers no read from one server’s memory alone') ||
        failed('reads nothing stale from a server that is cut off'),
    },
  ],
};
