import type { Random } from '../../../../harness/kernel/random.ts';
import {
  acceptorNames,
  highestProposal,
  latestProposals,
  QUORUM,
  quorumsOf,
  randomAcceptors,
  VALUES,
  type Acceptor,
  type Proposal,
} from '../acceptors.ts';
import type { QuizQuestion, Witness } from '../question.ts';
import { drawUntilFound } from '../sampling.ts';

const LESSON = 'task-12-paxos-accept';
const OWN_VALUE = 'W';
const NO_VALUE = 'none';

/** Given these acceptors, what may be proposed, and what is chosen? */
export function paxosQuestion(
  random: Random,
  questionAbout: (acceptors: readonly Acceptor[]) => QuizQuestion,
): QuizQuestion {
  return drawUntilFound(() => {
    const acceptors = randomAcceptors(random);
    if (valuesOf(latestProposals(acceptors)).length < 2) return undefined;
    const question = questionAbout(acceptors);
    // Most random runs choose nothing.
    return question.key.includes(NO_VALUE) && random.chance(0.7) ? undefined : question;
  });
}

export function proposalQuestion(acceptors: readonly Acceptor[]): QuizQuestion {
  const reported = valuesOf(latestProposals(acceptors));
  const options = [OWN_VALUE, ...reported];
  const quorumFor = (value: string): readonly Acceptor[] | undefined =>
    quorumsOf(acceptors).find((quorum) => (highestProposal(quorum)?.value ?? OWN_VALUE) === value);
  const rows = acceptors.map(({ name, accepted }) => {
    const latest = accepted.at(-1);
    return latest ? [name, String(latest.ballot), latest.value] : [name, '-', '-'];
  });
  return {
    setting: [
      'The table shows the last proposal, if any, that each of five acceptors has accepted in single-decree Paxos. The earlier proposers have stopped, and no message is in flight.',
      `A new proposer, whose own value is ${OWN_VALUE}, starts a ballot that is higher than all before. It continues as soon as any three acceptors have promised.`,
    ],
    figures: [{ kind: 'table', columns: ['acceptor', 'ballot', 'value'], rows }],
    prompt: 'Which values could it propose, and so get chosen?',
    form: { kind: 'several', options },
    key: options.filter(quorumFor),
    witnesses: options.map((option): Witness => {
      const quorum = quorumFor(option);
      const text = quorum
        ? `is possible: ${describePromises(quorum)}`
        : `is impossible: ${explainExclusion(acceptors, option)}`;
      return { option, text: `${option} ${text}.` };
    }),
    misconceptions: [
      {
        answer: [highestProposal(acceptors)?.value ?? OWN_VALUE],
        text: 'You chose only the value with the highest ballot of all. The proposer hears from three acceptors, and may never see that ballot.',
      },
      {
        answer: reported,
        text: 'You chose the values in the table. The three promises decide: the proposer takes the value with the highest ballot among them, or its own if they report none.',
      },
    ],
    guesses: [options],
    study: { lesson: LESSON, card: 'which-value-may-a-proposer-propose-and-why-that-one', puzzle: 'own-value' },
  };
}

function describePromises(quorum: readonly Acceptor[]): string {
  const highest = highestProposal(quorum);
  const report = highest
    ? `the highest ballot that they report is ${highest.ballot}, with ${highest.value}`
    : 'none of them reports a value';
  return `if ${acceptorNames(quorum)} promise, ${report}`;
}

function explainExclusion(acceptors: readonly Acceptor[], value: string): string {
  const ballot = Math.max(0, ...latestProposals(acceptors).flatMap((one) => (one.value === value ? one.ballot : [])));
  const higher = acceptors.filter(({ accepted }) => accepted.some((one) => one.ballot > ballot));
  if (higher.length === acceptors.length) return 'every acceptor reports an accepted value';
  const report = ballot === 0 ? 'an accepted value' : `another value with a ballot above ${ballot}`;
  return `any three acceptors include one of ${acceptorNames(higher)}, and each of those reports ${report}`;
}

export function chosenQuestion(acceptors: readonly Acceptor[]): QuizQuestion {
  const proposals = [...new Set(acceptors.flatMap(({ accepted }) => accepted))].sort((a, b) => a.ballot - b.ballot);
  const acceptorsOf = (proposal: Proposal): readonly Acceptor[] =>
    acceptors.filter(({ accepted }) => accepted.includes(proposal));
  const firstOnQuorum = (holds: (accepted: readonly Proposal[], proposal: Proposal) => boolean): Proposal | undefined =>
    proposals.find((proposal) => acceptors.filter(({ accepted }) => holds(accepted, proposal)).length >= QUORUM);
  const chosen = firstOnQuorum((accepted, proposal) => accepted.includes(proposal));
  const rows = acceptors.map(({ name, accepted }) => [
    name,
    accepted.map(({ ballot, value }) => `(${ballot}, ${value})`).join(' ') || '-',
  ]);
  const tallies = proposals.map((one) => `ballot ${one.ballot} by ${acceptorNames(acceptorsOf(one))}`);
  const text = chosen
    ? `${acceptorNames(acceptorsOf(chosen))} accepted ${chosen.value} in the same ballot, ${chosen.ballot}. They are a majority, so ${chosen.value} is chosen, even if no server knows it.`
    : `No ballot was accepted by three acceptors: ${tallies.join('; ')}.`;
  return {
    setting: [
      'The table shows every proposal that each of five acceptors has ever accepted in single-decree Paxos, oldest first. A quorum is three acceptors.',
    ],
    figures: [{ kind: 'table', columns: ['acceptor', 'accepted (ballot, value)'], rows }],
    prompt: 'Which value has been chosen so far?',
    form: { kind: 'one', options: [...valuesOf(proposals), NO_VALUE] },
    key: [chosen?.value ?? NO_VALUE],
    witnesses: [{ text }],
    misconceptions: [
      {
        answer: [
          firstOnQuorum((accepted, { value }) => accepted.some((one) => one.value === value))?.value ?? NO_VALUE,
        ],
        text: 'A majority has accepted that value, but in different ballots. A value is chosen only when a majority accepts it in one ballot.',
      },
      {
        answer: [firstOnQuorum((accepted, proposal) => accepted.at(-1) === proposal)?.value ?? NO_VALUE],
        text: 'Your answer fits the last proposals alone. A value stays chosen when some of its acceptors move on to a higher ballot.',
      },
    ],
    study: { lesson: LESSON, card: 'two-of-three-acceptors-hold-the-value-v-is-v-chosen' },
  };
}

function valuesOf(proposals: readonly Proposal[]): readonly string[] {
  return VALUES.filter((value) => proposals.some((one) => one.value === value));
}
