import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ARRIVAL-ONLY',
  title: 'a rule is only tried when its last message is of the expected kind',
  symptom:
    'All messages are there, and the validator is stuck. The proposal came after its prevotes, or votes came for a round that had not begun, and the code never tried the rule again.',
  why: 'Handlers invite this mistake: you count prevotes where prevotes arrive. But each rule of the algorithm needs several things at once, and any of them may come last.',
  fix: 'Store every message, then try every rule, and repeat for as long as one of them applies. Do the same after a timeout and at the start of a round.',
  hints: [
    'Three prevotes arrive, and then the proposal. Which of your functions notices that it’s time to precommit?',
    'Algorithm 1’s rules read “upon … while …”: try each of them whenever the messages or the state have changed (Buchman, Kwon & Milosevic 2018, §3.1).',
    'Let all handlers do the same two things: store the message under its round, and call one function that tries all rules until nothing changes. Store votes and proposals of later rounds, too.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, §3.1',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it finds too late, or never, what came in another order',
      seen: ({ rows }) =>
        rows({ test: 'tries every rule, whatever comes last' }).some(
          ({ kind, details: { value } }) =>
            kind === 'no-vote' || kind === 'no-decision' || (kind === 'wrong-vote' && value === 'nil'),
        ) && rows({ test: 'decides in whichever round that was', tag: 'last-precommit-late' }).length === 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it also stalls when the messages arrive in the usual order',
      seen: ({ rows }) =>
        rows({ test: 'counts voting power, strictly more than two thirds', kind: ['no-vote', 'no-decision'] }).length >
        0,
    },
  ],
};
