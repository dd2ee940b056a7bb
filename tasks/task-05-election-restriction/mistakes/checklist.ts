import type { Checklist } from '#mistake';

const comparesLogs = 'compares logs by last term first, then by length';
const restriction = 'votes only for a candidate whose log is at least as up-to-date';
const oneVote = 'votes only for the first acceptable candidate of each term';
const higherTerm = 'adopts a higher term, and persists its term and vote before it replies';
const candidacy = 'becomes a candidate, persists its own vote, and asks every peer';
const countsVotes = "counts each server's vote once per term, and adopts a reply's higher term";
const equalLogs = 'elects a leader when all logs are equal';
const oneLeader = 'never elects two leaders in the same term';
const keepsVote = 'keeps its vote through crashes and slow disk writes';
const timerOnRejection = 'does not reset the election timer when it rejects a vote request';
const timerOnGrant = 'resets the election timer when it grants a vote';
const faults = 'recovers from crashes and repeated partitions without data loss';
const committedEntries = 'never elects a server that is missing a committed entry';
const messageOrders = 'elects at most one leader per term, regardless of message order';

export const checklist: Checklist = [
  {
    step: 1,
    title:
      'a request from a lower term can still get the vote, for example if `votedFor` is `null` or names that candidate',
    affects: ['onRequestVote'],
    tests: [oneVote, oneLeader, messageOrders],
  },
  {
    step: 1,
    title:
      '`votedFor` is not cleared when the term rises, or is checked before that, so a vote from an old term blocks the new one',
    affects: ['onRequestVote'],
    tests: [oneVote, equalLogs],
  },
  {
    step: 1,
    title: 'a repeated request is rejected, although `votedFor` already names the same candidate',
    affects: ['onRequestVote'],
  },
  {
    step: 1,
    title: 'the arguments of `isUpToDate` are swapped: the candidate comes first, and the voter second',
    affects: ['isUpToDate', 'onRequestVote'],
    tests: [restriction, oneVote, committedEntries],
  },
  {
    step: 1,
    title: "the reply has the request's term, or a term read before the update, instead of the final `currentTerm`",
    affects: ['onRequestVote'],
    tests: [oneVote, higherTerm],
  },
  {
    step: 2,
    title: '`ctx.persist()` is skipped on one path: a rejection that raised the term, or a vote that did not raise it',
    affects: ['onRequestVote'],
    tests: [higherTerm, keepsVote, faults],
  },
  {
    step: 2,
    title:
      '`ctx.persist()` is called before `currentTerm` and `votedFor` have both changed, so the write misses one of them',
    affects: ['onRequestVote', 'onVoteReply'],
    tests: [higherTerm, keepsVote, faults],
  },
  {
    step: 2,
    title: 'a candidate or leader adopts the higher term of a request, but keeps its `role`',
    affects: ['onRequestVote'],
    tests: [higherTerm, oneLeader, faults, messageOrders],
  },
  {
    step: 2,
    title: 'the term or `votedFor` is checked before an `await`, and not again before the vote is granted',
    affects: ['onRequestVote'],
    tests: [higherTerm, oneLeader, keepsVote, messageOrders],
  },
  {
    step: 3,
    title:
      "`votesGranted` is not reset to this server's own vote, so it lacks that vote or keeps votes from an earlier election",
    affects: ['startElection', 'onVoteReply'],
    tests: [candidacy, countsVotes, oneLeader, faults, messageOrders],
  },
  {
    step: 3,
    title:
      'the candidate does not set `votedFor` to its own name, or persists before it has set the new term and the vote',
    affects: ['startElection'],
    tests: [candidacy, oneLeader, keepsVote, messageOrders],
  },
  {
    step: 3,
    title: 'the RequestVote has a wrong field, such as the old `term`, or `currentTerm` as its `lastLogTerm`',
    affects: ['startElection'],
    tests: [candidacy, equalLogs, committedEntries],
  },
  {
    step: 3,
    title: 'the majority is computed from `ctx.peers.length`, which does not include this server',
    affects: ['startElection', 'onVoteReply'],
    tests: [candidacy, countsVotes, equalLogs, oneLeader, messageOrders],
  },
  {
    step: 3,
    title: 'not every peer is asked at once: the loop skips one, or awaits a reply before it asks the next',
    affects: ['startElection'],
    tests: [candidacy, countsVotes, equalLogs, faults],
  },
  {
    step: 4,
    title:
      'a reply is dropped because of the role, a rejection or an old request, before the check for a higher `reply.term`',
    affects: ['onVoteReply', 'startElection'],
    tests: [countsVotes, oneLeader, faults, messageOrders],
  },
  {
    step: 4,
    title: 'a late vote can make this server the leader although it is no longer a candidate',
    affects: ['onVoteReply', 'startElection'],
    tests: [countsVotes, oneLeader, keepsVote, faults, messageOrders],
  },
  {
    step: 4,
    title:
      'stepping down after a reply misses a part: adopting `reply.term`, clearing `votedFor` and `leaderId`, or persisting',
    affects: ['onVoteReply', 'startElection'],
    tests: [countsVotes, keepsVote, faults],
  },
  {
    step: 4,
    title:
      'the majority is checked before the new vote is added, or the vote is recorded under another name than `answer.from`',
    affects: ['onVoteReply', 'startElection'],
    tests: [countsVotes, equalLogs, oneLeader, messageOrders],
  },
  {
    step: 4,
    title: 'after an `await`, the code counts votes or adopts a term without checking the term and the role again',
    affects: ['onVoteReply', 'startElection'],
    tests: [countsVotes, oneLeader, keepsVote, faults, messageOrders],
  },
  {
    step: 5,
    title:
      "this server's own `lastLogTerm` is taken from `currentTerm` or from the wrong entry, instead of from its last entry",
    affects: ['onRequestVote', 'startElection'],
    tests: [restriction, faults, committedEntries],
  },
  {
    step: 5,
    title: 'the comparison of the last terms is reversed, or uses `>=` and so never reaches the lengths',
    affects: ['isUpToDate'],
    tests: [comparesLogs, restriction, faults, committedEntries],
  },
  {
    step: 5,
    title: "the end of this server's log is taken from `commitIndex`, although the uncommitted entries count too",
    affects: ['onRequestVote', 'startElection'],
    tests: [restriction, faults, committedEntries],
  },
  {
    step: 6,
    title:
      'the code that adopts a higher term always restarts the timer, even on a follower that then rejects the request',
    affects: ['onRequestVote', 'onVoteReply'],
    tests: [timerOnRejection, faults],
  },
  {
    step: 6,
    title: 'the timer restarts only for a vote that also raises the term, and not for a first vote in the current term',
    affects: ['onRequestVote'],
    tests: [timerOnGrant, faults],
  },
  {
    step: 6,
    title: '`resetElectionTimer` is called before the vote is decided, or under another condition than `voteGranted`',
    affects: ['onRequestVote'],
  },
  {
    step: 6,
    title: 'the election timer is set to a fixed delay, instead of the random one of `resetElectionTimer`',
    affects: ['onRequestVote', 'startElection'],
  },
];
