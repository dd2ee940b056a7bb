import type { Random } from '../../../../harness/kernel/random.ts';
import { plural } from '../../../../base/text/grammar.ts';
import type { QuizQuestion, Study } from '../question.ts';
import { majorityOf } from '../sampling.ts';

const THRESHOLD_LESSON = 'task-19-fault-threshold';
const MAJORITY_STUDY: Study = {
  lesson: 'task-03-commitment',
  card: 'you-need-to-tolerate-the-loss-of-two-servers-why-five-and-not-four',
  puzzle: 'half-is-enough',
};
const LEARNER_STUDY: Study = { lesson: 'production', card: 'replacing-a-failed-server' };

/** How many crashes does this cluster survive? */
export function crashQuestion(random: Random): QuizQuestion {
  const [voters, learners] = [random.between(2, 10), random.between(0, 3)];
  const quorum = majorityOf(voters);
  const spareIfLearnersVote = voters + learners - majorityOf(voters + learners);
  const learnersText =
    learners === 0 ? '' : ` and ${plural(learners, 'learner')}. A learner receives the log, but does not vote`;
  return {
    setting: [
      `A Raft cluster has ${voters} voting servers${learnersText}. The network works, and the membership does not change.`,
    ],
    figures: [],
    prompt: 'How many voting servers can be down at once while the cluster still commits writes?',
    form: { kind: 'number', max: voters },
    key: [String(voters - quorum)],
    witnesses: [
      {
        text: `A quorum is more than half of the ${voters} voters, which is ${quorum}. That leaves ${voters - quorum} to spare.`,
      },
    ],
    misconceptions: [
      {
        answer: [String(Math.floor(voters / 2))],
        text: 'Exactly half is not a quorum, because two halves could commit different entries.',
        study: MAJORITY_STUDY,
      },
      {
        answer: [String(spareIfLearnersVote)],
        text: 'Your answer fits a cluster in which learners vote. They count towards no quorum.',
      },
    ],
    study: spareIfLearnersVote === voters - quorum ? MAJORITY_STUDY : LEARNER_STUDY,
  };
}

/** How many Byzantine replicas does this cluster survive? */
export function byzantineFaultsQuestion(random: Random): QuizQuestion {
  const replicas = random.between(3, 16);
  const faults = Math.floor((replicas - 1) / 3);
  const tooMany = faults + 1;
  return {
    setting: [
      `A protocol such as PBFT runs on ${replicas} replicas with equal votes. It must be safe however long messages are delayed, and make progress when they arrive in time. There is no trusted hardware.`,
    ],
    figures: [],
    prompt: 'How many Byzantine replicas can it tolerate at most?',
    form: { kind: 'number', max: replicas },
    key: [String(faults)],
    witnesses: [
      {
        text: `Tolerating f takes 3f + 1 replicas: ${3 * faults + 1} for f = ${faults}, and ${3 * tooMany + 1} for f = ${tooMany}.`,
      },
      {
        text: `If ${tooMany} may stay silent, a quorum can be at most ${replicas - tooMany}. Two such quorums may share only ${plural(replicas - 2 * tooMany, 'replica')}, so they need not share a correct one.`,
      },
    ],
    misconceptions: [
      {
        answer: [String(replicas - majorityOf(replicas))],
        text: 'Your answer fits 2f + 1, which is the bound for crashes. A Byzantine replica can also vote for both sides.',
      },
      {
        answer: [String(Math.floor(replicas / 3))],
        text: 'Exactly a third is one too many: 3f replicas are not enough.',
      },
    ],
    study: { lesson: THRESHOLD_LESSON, card: 'derive-n-3f-1-in-two-inequalities' },
  };
}

/** How large is a Byzantine quorum? */
export function byzantineQuorumQuestion(random: Random): QuizQuestion {
  const faults = random.between(1, 3);
  const replicas = 3 * faults + random.between(1, 5);
  const quorum = majorityOf(replicas + faults);
  const overlap = 2 * quorum - replicas;
  return {
    setting: [
      `Up to ${faults} of ${replicas} replicas may be Byzantine. A value is decided when a quorum votes for it. A correct replica votes for only one value.`,
    ],
    figures: [],
    prompt: 'What is the smallest quorum size with which two different values can never both be decided?',
    form: { kind: 'number', max: replicas },
    key: [String(quorum)],
    witnesses: [
      {
        text: `Two quorums of ${quorum} share at least ${quorum} + ${quorum} - ${replicas} = ${overlap} replicas. At most ${faults} can be Byzantine, so one is correct.`,
      },
      {
        text: `Two quorums of ${quorum - 1} may share as few as ${overlap - 2}, so they need not share a correct replica.`,
      },
    ],
    misconceptions: [
      {
        answer: [String(2 * faults + 1)],
        text: 'Your answer is 2f + 1, which is safe only with exactly 3f + 1 replicas.',
      },
      {
        answer: [String(majorityOf(replicas))],
        text: 'Your answer is a simple majority. The replicas that two majorities share may all be Byzantine.',
      },
      {
        answer: [String(replicas - faults)],
        text: 'Your answer is n - f. That is safe, but it is the largest usable quorum, not the smallest.',
      },
    ],
    study: {
      lesson: THRESHOLD_LESSON,
      card: 'you-have-five-replicas-and-want-to-bear-one-liar-how-large-is-a-quorum',
      puzzle: 'half-a-quorum',
    },
  };
}
