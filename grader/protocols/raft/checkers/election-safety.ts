import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RequestVote, RequestVoteReply } from '../messages.ts';
import type { Term } from '../state.ts';
import type { RaftTypes } from '../trace-types.ts';

export type LeadersByTerm = Readonly<Record<Term, NodeId>>;

/** Checks that at most one leader is elected per term. */
export const electionSafety = defineChecker<RaftTypes, LeadersByTerm>({
  id: 'ES',
  name: 'Election Safety',
  statement: 'At most one leader is elected in each term',
  source: 'Raft §5.2, Fig. 3',
  initial: {},
  onStep: (leaders, { node, after }) =>
    after.role === 'leader' ? recordLeader(leaders, node, after.currentTerm) : leaders,
});

const wrongRole = wrong.state('role');

export function recordLeader(
  leaders: LeadersByTerm,
  node: NodeId,
  term: Term,
  roleFact = wrongRole,
): LeadersByTerm | Broken {
  const other = leaders[term];
  if (other === node) return leaders;
  if (other === undefined) return { ...leaders, [term]: node };
  return new Broken({
    summary: `${other} and ${node} are both leaders in term ${term}`,
    expected: `one leader in term ${term}`,
    got: `${other} and ${node}`,
    nodes: [other, node],
    wrong: { ...roleFact, node },
  });
}

interface Vote {
  readonly for: NodeId;
  /** Whether this is the self-vote of a candidate that has not won. Such a vote binds it only until it crashes. */
  readonly isTentative: boolean;
}

/** The votes observed so far, by server and term. */
type Votes = Readonly<Record<NodeId, Readonly<Record<Term, Vote>>>>;

/** Checks that each server votes for at most one candidate per term. Running for election counts as a self-vote. */
export const oneVote = defineChecker<RaftTypes, Votes>({
  id: 'ONE-VOTE',
  name: 'A server votes for at most one candidate in each term',
  source: 'Raft §5.2',
  initial: {},
  // Only the candidate counts its self-vote, so losing that vote in a crash before winning is safe.
  onCrash: (votes, { node }) => dropTentativeVotes(votes, node),
  onStep: (votes, { node, after }) =>
    after.role === 'leader' ? recordVote(votes, node, after.currentTerm, { for: node, isTentative: false }) : votes,
  onSend: (votes, { message }, node) =>
    isRequestVote(message) ? recordVote(votes, node, message.term, { for: node, isTentative: true }) : votes,
  onReply: (votes, { request, reply }, node) =>
    isRequestVote(request) && (reply as RequestVoteReply).voteGranted
      ? recordVote(votes, node, request.term, { for: request.candidateId, isTentative: false })
      : votes,
});

function recordVote(votes: Votes, node: NodeId, term: Term, vote: Vote): Votes | Broken {
  const earlier = votes[node]?.[term];
  if (earlier && earlier.for !== vote.for) return doubleVoteViolation(node, term, earlier.for, vote.for);
  if (earlier && (vote.isTentative || !earlier.isTentative)) return votes;
  return { ...votes, [node]: { ...votes[node], [term]: vote } };
}

function dropTentativeVotes(votes: Votes, node: NodeId): Votes {
  const all = Object.entries(votes[node] ?? {});
  const remaining = all.filter(([, vote]) => !vote.isTentative);
  return remaining.length === all.length ? votes : { ...votes, [node]: Object.fromEntries(remaining) };
}

/** Excludes PreVote requests, which are not binding. */
function isRequestVote(message: RaftTypes['message']): message is RequestVote {
  return message.type === 'RequestVote' && message.preVote !== true;
}

function doubleVoteViolation(node: NodeId, term: Term, first: NodeId, second: NodeId): Broken {
  const nameOf = (candidate: NodeId): string => (candidate === node ? 'itself' : candidate);
  return new Broken({
    summary: `${node} votes for ${nameOf(first)} and for ${nameOf(second)} in term ${term}`,
    got: `votes of ${node} in term ${term}: ${first} and ${second}`,
    expected: `only the vote for ${first} in term ${term}`,
    nodes: [node, second],
    wrong: second === node ? wrong.state('votedFor') : wrong.action('reply', { voteGranted: true }, 'voteGranted'),
  });
}
