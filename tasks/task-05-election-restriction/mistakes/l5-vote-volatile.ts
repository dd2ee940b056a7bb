import type { Evidence, Mistake } from '#mistake';

const persistenceKinds = ['reply-before-write', 'own-vote-unwritten'];

/** Whether a test case failed because a vote, and not just a new term, was not on disk before the reply. */
const repliesBeforePersistingVote = ({ rows }: Evidence): boolean =>
  rows({ kind: 'reply-before-write', withoutTag: 'refusal-in-later-term' }).length > 0;

/** Whether all unit test cases pass, apart from those about persistence. */
const votesCorrectly = ({ rows }: Evidence): boolean =>
  rows({ withoutTag: 'during-write' }).every(({ kind }) => persistenceKinds.includes(kind));

export const mistake: Mistake = {
  id: 'L5-VOTE-VOLATILE',
  title: 'a vote is sent or counted before it is on disk',
  symptom:
    'A server votes, crashes and restarts. It then votes for another candidate in the same term, so that term can have two leaders.',
  why: "The code persists before it sets votedFor, or after it replies. Or it writes the new term but not the vote, or forgets that a candidate's vote for itself is a vote too.",
  hints: [
    'The server votes, for itself or for another server, and crashes right after its next message is sent. Is that vote on its disk?',
    "A server must write currentTerm and votedFor to disk before it replies to an RPC (Raft Fig. 2). A candidate's vote for itself must be persisted too (§5.2).",
    'On each path that sets votedFor, check and assign it with no await in between. Then call ctx.persist(). Only then send the reply or the vote requests.',
  ],
  fixes: {
    onRequestVote:
      'Record the vote in votedFor, then call ctx.persist(), and only then reply. Persist a new vote even if the term has not changed, and a new term even if you reject the candidate. Put no await between checking votedFor and setting it.',
    startElection:
      'Set currentTerm and votedFor, then call ctx.persist(), and only then send the vote requests. Your vote for yourself must survive a crash too.',
  },
  source: 'Raft §5.2, Fig. 2 (persistent state)',
  step: 2,
  affects: ['onRequestVote', 'startElection'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the server awaits a write before it records its vote, and grants a second vote meanwhile',
      seen: ({ rows }) => rows({ kind: 'vote-during-write' }).length > 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the candidate requests votes before it persists its own, or never persists it',
      seen: ({ rows }) => rows({ kind: 'own-vote-unwritten' }).length > 0,
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'a server forgot its vote in a crash',
      seen: ({ broke, rows, failedScenario }) =>
        broke('PERSIST-FIRST') && rows().length === 0 && !failedScenario('no-vote'),
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the server replies before it persists its vote, or never persists it',
      seen: (evidence) => votesCorrectly(evidence) && repliesBeforePersistingVote(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the server persists votes correctly, but not a higher term without a vote',
      seen: (evidence) =>
        evidence.rows({ kind: 'reply-before-write' }).length > 0 && !repliesBeforePersistingVote(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'unit tests unrelated to persistence also fail',
      seen: (evidence) => !votesCorrectly(evidence) && evidence.rows({ kind: 'own-vote-unwritten' }).length === 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a server sent its vote before it was on disk',
      seen: (evidence) =>
        votesCorrectly(evidence) &&
        evidence.broke('DUR') &&
        evidence.votes.granted.some(({ wasUnwritten }) => wasUnwritten),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server won before its own vote was on disk, and the run had two votes or two leaders in one term',
      seen: (evidence) =>
        votesCorrectly(evidence) &&
        (evidence.broke('ES') || evidence.broke('ONE-VOTE')) &&
        evidence.votes.wins.some(({ wasUnwritten, votes, servers }) => wasUnwritten && 2 * votes > servers),
    },
    {
      kind: 'rule',
      weight: 2,
      says: 'a server sent a message before the state that it confirms was on disk',
      seen: ({ broke }) => broke('DUR'),
    },
  ],
};
