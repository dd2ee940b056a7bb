import type { Checklist } from '#mistake';

const firstRules = 'detects violations of PROMISE-MONO and ONE-VALUE';
const proposals = 'detects a proposal that is not justified by a majority of promises';
const twoChoices = 'detects two chosen values, even when votes were overwritten';
const perBallot = 'counts votes separately for each ballot';
const unusual = 'tells unusual histories from those that break a rule';
const explaining = 'reports which acceptors forced the proposer to use each value';
const recorded = 'accepts a recorded history until an unsafe proposal is added';
const edited = 'rejects recorded histories that were edited to break a rule';
const twoBallots = 'finds protocol bugs that need at most two ballots';
const threeBallots = 'finds protocol bugs that need three ballots';
const correctProtocol = 'reports no counterexample for a correct protocol';
const realNodes = 'reports the Paxos nodes of tasks 11 and 12 as safe';

export const checklist: Checklist = [
  {
    step: 5,
    title:
      "the counterexample's `events` are not the whole path of model events from `start`, including the one that breaks the rule",
    affects: ['explore'],
    tests: [twoBallots, threeBallots, realNodes],
  },
  {
    step: 5,
    title: 'a step is skipped because it leaves the state unchanged, although it adds events to the history',
    affects: ['explore'],
    tests: [twoBallots, threeBallots],
  },
  {
    step: 5,
    title: 'only one event of `happened` is added to the history or checked, although a step can have several',
    affects: ['explore'],
    tests: [twoBallots, threeBallots, correctProtocol],
  },
  {
    step: 5,
    title: 'visits share one history or path array, so the events of one run appear in another',
    affects: ['explore'],
    tests: [twoBallots, threeBallots, correctProtocol, realNodes],
  },
  {
    step: 5,
    title:
      '`statesWithChoice` uses another rule than step 2: it needs votes from a majority under one ballot, anywhere in the history',
    affects: ['explore', 'checkTrace'],
    tests: [correctProtocol, realNodes],
  },
  {
    step: 4,
    title: 'promises that come after the proposal, or that are for another ballot, are considered too',
    affects: ['explain'],
    tests: [explaining],
  },
  {
    step: 4,
    title:
      '`forcedBy` lists only one acceptor, or all that reported a vote, instead of each one that reported the highest `acceptedN`',
    affects: ['explain'],
    tests: [explaining],
  },
  {
    step: 4,
    title: 'the case in which no promise reports a vote is not handled, so `explain` throws or `forcedBy` is not empty',
    affects: ['explain'],
    tests: [explaining],
  },
  {
    step: 4,
    title: 'a ballot is explained again when its proposal is repeated',
    affects: ['explain'],
    tests: [explaining],
  },
  {
    step: 4,
    title: 'the explanations are ordered by ballot, instead of by their position in the history',
    affects: ['explain'],
    tests: [explaining],
  },
  {
    step: 3,
    title:
      'a proposal is judged by just one set of promises, such as all of them, although it is valid if any majority allows it',
    affects: ['checkTrace'],
    tests: [proposals, unusual, recorded, correctProtocol, realNodes],
  },
  {
    step: 3,
    title: 'a repeated promise from one acceptor counts twice towards the majority',
    affects: ['checkTrace'],
    tests: [proposals, edited],
  },
  {
    step: 3,
    title: 'promises for another ballot, or promises that come after the proposal, count for it',
    affects: ['checkTrace'],
    tests: [proposals, unusual, recorded, edited],
  },
  {
    step: 3,
    title:
      'a reported value is allowed without checking that a majority reports no vote or a ballot of at most its `acceptedN`',
    affects: ['checkTrace'],
    tests: [proposals, edited, threeBallots],
  },
  {
    step: 3,
    title:
      'a promise counts as reporting no vote because its `acceptedV` is falsy, although its `acceptedN` is not `null`',
    affects: ['checkTrace'],
    tests: [proposals, unusual],
  },
  {
    step: 2,
    title: 'the witness for `AGREE` lacks the votes of one of the two majorities',
    affects: ['checkTrace'],
    tests: [twoChoices, perBallot, edited],
  },
  {
    step: 2,
    title: 'exactly half of the acceptors counts as a majority, or the majority is taken only of those that voted',
    affects: ['checkTrace', 'explore'],
    tests: [twoChoices, perBallot, correctProtocol],
  },
  {
    step: 2,
    title: '`AGREE` is reported when the same value is chosen again, or when another value has votes but no majority',
    affects: ['checkTrace'],
    tests: [twoChoices, perBallot, unusual, recorded],
  },
  {
    step: 2,
    title: 'chosen values are compared as strings, or a chosen `0` or `null` counts as no choice',
    affects: ['checkTrace'],
    tests: [twoChoices, perBallot],
  },
  {
    step: 2,
    title: 'a second choice is noticed only if its ballot is higher than that of the first choice',
    affects: ['checkTrace'],
    tests: [twoChoices],
  },
  {
    step: 1,
    title: "a vote is compared only with its acceptor's last promise, instead of the highest one",
    affects: ['checkTrace'],
    tests: [firstRules, edited, twoBallots],
  },
  {
    step: 1,
    title: "`step` or the witness is not an index in `events`, or the witness includes another acceptor's promise",
    affects: ['checkTrace'],
    tests: [firstRules, edited],
  },
  {
    step: 1,
    title: 'a ballot whose first proposal is `0`, `false` or `null` counts as having no proposal yet',
    affects: ['checkTrace'],
    tests: [firstRules],
  },
  {
    step: 1,
    title: 'a vote for exactly the promised ballot is reported, although only a lower one breaks `PROMISE-MONO`',
    affects: ['checkTrace'],
    tests: [firstRules, unusual, recorded],
  },
  {
    step: 1,
    title: 'the violation is returned from inside a `forEach` callback, so `checkTrace` never returns it',
    affects: ['checkTrace'],
    tests: [firstRules],
  },
];
