import { checkFields, plainProblem, sentBy, wrong } from '#harness/suite';
import type { CallOutcome, Check, CheckResult, Problem, StepOutcome } from '#harness/suite';
import type { LogEnd, NodeId, RequestVote, RequestVoteReply, Term } from '#tasks/task-05-election-restriction';

/** Returns whether the candidate's log is at least as up-to-date as the voter's, and an explanation. */
export function expectedVote(candidate: LogEnd, voter: LogEnd): readonly [returns: boolean, because: string] {
  if (candidate.lastLogTerm !== voter.lastLogTerm) {
    const hasHigherTerm = candidate.lastLogTerm > voter.lastLogTerm;
    return [
      hasHigherTerm,
      `The last terms differ, so the lengths don't matter: the candidate's last term ${candidate.lastLogTerm} is ${hasHigherTerm ? 'later' : 'earlier'} than the voter's ${voter.lastLogTerm}.`,
    ];
  }
  if (candidate.lastLogIndex === voter.lastLogIndex)
    return [true, "Both logs have the same last index and term, so the candidate's log is at least as up-to-date."];
  const isLonger = candidate.lastLogIndex > voter.lastLogIndex;
  return [
    isLonger,
    `The last terms are equal, so the longer log is more up-to-date. Here the ${isLonger ? 'candidate' : 'voter'}'s log is longer.`,
  ];
}

/** Requires the last call's reply to carry `term`. */
export function repliesWithTerm(term: Term): Check {
  return (outcomes) => {
    const reply = outcomes.at(-1)?.result as RequestVoteReply | undefined;
    return reply?.term === term
      ? undefined
      : plainProblem(`the reply has term ${String(reply?.term)}; expected ${term}`, wrong.result('term'));
  };
}

/** Requires a follower of S3 to forget that leader once it has left term 3. */
export function clearsOldLeader(outcomes: readonly CallOutcome[]): CheckResult {
  const state = outcomes.at(-1)?.state;
  return state?.currentTerm !== 3 && state?.leaderId === 'S3'
    ? {
        kind: 'stale-leader',
        message: `leaderId is still S3 in term ${state.currentTerm}, but S3 was the leader of term 3`,
        wrong: wrong.state('leaderId'),
      }
    : undefined;
}

export function termNeverDecreases(outcomes: readonly CallOutcome[]): CheckResult {
  const terms = outcomes.map(({ state }) => state.currentTerm);
  const [highest, last = 0] = [Math.max(...terms), terms.at(-1)];
  return last < highest
    ? plainProblem(`currentTerm went back from ${highest} to ${last}`, wrong.state('currentTerm'))
    : undefined;
}

/** Lets the leader of term 3 either ignore a request for term 5, or adopt that term completely. */
export const staysLeaderOrStepsDown: Check = (outcomes) => {
  const { role, currentTerm, votedFor } = (outcomes.at(-1) as CallOutcome).state;
  const staysLeader = role === 'leader' && currentTerm === 3 && votedFor === 'S2';
  const stepsDown = role === 'follower' && currentTerm === 5 && votedFor === null;
  const roleOrVote = role === (currentTerm === 3 ? 'leader' : 'follower') ? 'votedFor' : 'role';
  return staysLeader || stepsDown
    ? repliesWithTerm(currentTerm)(outcomes)
    : plainProblem(
        `the server is a ${role} in term ${currentTerm} with votedFor ${votedFor}; expected either no change, or a follower in term 5 with votedFor null`,
        wrong.state(currentTerm === 3 || currentTerm === 5 ? roleOrVote : 'currentTerm'),
      );
};

/** Forbids two granted votes if the second request, which has `term`, is for term 5 like the first. */
export const grantsOneVotePerTerm =
  (term: Term): Check =>
  (outcomes) => {
    const replies = outcomes.flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'answer'));
    const votes = replies.filter(({ reply }) => (reply as RequestVoteReply | undefined)?.voteGranted);
    return term === 5 && new Set(votes.map(({ id }) => id)).size > 1
      ? {
          kind: 'vote-during-write',
          message: 'it granted both requests',
          wrong: wrong.action('reply', { voteGranted: true }, 'voteGranted'),
        }
      : undefined;
  };

/** If the second call voted for S4, requires that vote to last as long as term 5. */
export const keepsVoteForS4: Check = (outcomes) => {
  const { currentTerm, votedFor } = (outcomes.at(-1) as CallOutcome).state;
  const hasVoted = outcomes[1]?.state.votedFor === 'S4';
  return hasVoted && currentTerm === 5 && votedFor !== 'S4'
    ? plainProblem(`it voted for S4 in term 5, and now votedFor is ${votedFor}`, wrong.state('votedFor'))
    : undefined;
};

export const persistsTerm7: Check = (outcomes) =>
  outcomes.at(-1)?.effects.some(({ kind }) => kind === 'persist')
    ? undefined
    : plainProblem('it did not write term 7 to disk', wrong.disk('currentTerm'));

/** Requires the first call to write to disk, and to do so before it sends anything. */
export function persistsOwnVote([outcome]: readonly CallOutcome[]): CheckResult {
  const first = outcome?.effects.find(({ kind }) => kind === 'persist' || kind === 'send');
  if (first?.kind === 'persist') return undefined;
  return {
    kind: 'own-vote-unwritten',
    message: first
      ? 'it asked for votes before it wrote its own vote to disk'
      : 'it did not write its own vote to disk',
    wrong: { ...wrong.disk('votedFor'), call: 1 },
  };
}

/** Requires the candidate to send `request` to every peer, and only after it has written to disk. */
export function checkRequests(
  { effects }: Pick<StepOutcome, 'effects'>,
  peers: readonly NodeId[],
  request: RequestVote,
): Problem | undefined {
  const sends = effects
    .filter((effect) => effect.kind === 'send')
    .filter(({ message }) => !(message as RequestVote).preVote);
  const skippedPeer = peers.find((peer) => !sends.some(({ to }) => to === peer));
  if (skippedPeer)
    return plainProblem(
      `it sent no RequestVote to ${skippedPeer}; a candidate asks every peer`,
      wrong.missing('send', { type: 'RequestVote', to: skippedPeer }),
    );
  if (sends[0] && effects.indexOf(sends[0]) < effects.findIndex(({ kind }) => kind === 'persist'))
    return plainProblem('it asked for votes before its own vote was on disk', wrong.disk('votedFor'));
  const reason = "a RequestVote carries the candidate's id, its term, and the index and term of its last entry";
  return sends
    .map((send) => checkFields(wrong.effect(send), send.message, request, reason, "the request's "))
    .find(Boolean);
}

export const requestsNoVotesAsFollower: Check = (outcomes) => {
  const { state } = outcomes.at(-1) as CallOutcome;
  const requestsVotes = sentBy<RequestVote>(outcomes.slice(-1)).some(
    ({ message }) => message.term === state.currentTerm,
  );
  return requestsVotes && state.role === 'follower'
    ? {
        kind: 'request-as-follower',
        message: `it requested votes for term ${state.currentTerm}, in which it is a follower`,
        details: { votedFor: state.votedFor },
        wrong: wrong.action('send', { type: 'RequestVote', term: state.currentTerm }),
      }
    : undefined;
};

export function doesNotLead(outcomes: readonly CallOutcome[]): CheckResult {
  const state = outcomes.at(-1)?.state;
  return state?.role === 'leader'
    ? {
        kind: 'leads-without-majority',
        message: `it leads term ${state.currentTerm} without votes from a majority`,
        wrong: wrong.state('role'),
      }
    : undefined;
}

export const asksForPreVotes = (outcome: Pick<CallOutcome, 'effects'>): boolean =>
  sentBy<RequestVote>([outcome]).some(({ message }) => message.preVote === true);
