import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ARRIVAL-ONLY',
  step: 2,
  title: 'a rule is checked only when one type of message arrives',
  symptom:
    'The validator has all the messages that it needs, but is stuck. The proposal arrived after its prevotes, or votes arrived before their round began. The code never checked the rule again.',
  why: 'It is natural to count prevotes only in onPrevote. But each rule has several conditions, and any of them may be the last to become true.',
  fix: 'Store every message, then try every rule, and repeat for as long as one of them applies.',
  hints: [
    'Messages arrive in any order, such as three prevotes before their proposal. Does your code keep the early ones? Which function notices when a rule finally applies?',
    'Each rule of Algorithm 1 applies as soon as its conditions hold. Check the rules whenever the messages or the state change (Buchman, Kwon & Milosevic 2018, §3.1).',
    'Let all handlers do the same two things: store the message under its round, and call one function that tries all rules until nothing changes. Store votes and proposals of later rounds, too.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, §3.1',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the validator votes or decides late, or never, when messages arrive out of order',
      seen: ({ rows }) =>
        [
          ...rows({ test: 'applies each rule regardless of which message arrives last' }),
          ...rows({ tag: 'out-of-order' }),
        ].some(
          ({ kind, details: { value } }) =>
            kind === 'no-vote' || kind === 'no-decision' || (kind === 'wrong-vote' && value === 'nil'),
        ) && rows({ tag: 'earlier-round-precommits' }).length === 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the validator also stalls when messages arrive in the usual order',
      seen: ({ rows }) =>
        rows({
          test: 'requires more than two thirds of the voting power for a quorum',
          kind: ['no-vote', 'no-decision'],
        }).length > 0,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the validator does not react to the votes of a later round',
      seen: ({ rows }) => rows({ kind: 'round-too-low' }).length > 0,
    },
  ],
};
