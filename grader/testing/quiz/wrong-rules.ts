import { isEqual } from '../../harness/kernel/plain.ts';
import type { Answer, QuizQuestion } from '../../learning/study/quiz/question.ts';
import type { TopicName } from '../../learning/study/quiz/quiz-topics.ts';
import {
  commonPrefixLength,
  lastTerm,
  serverName,
  serversWith,
  type Log,
} from '../../learning/study/quiz/raft/model.ts';
import { bestGuessRate, figureOf } from './sample-questions.ts';

/** Returns undefined for a question to which the rule doesn't apply. */
type WrongRule = (question: QuizQuestion) => Answer | undefined;

/** The wrong rules beyond those that a question lists as its misconceptions. */
const OTHER_RULES: Partial<Record<TopicName, Readonly<Record<string, WrongRule>>>> = {
  elections: {
    'the longest log wins': (question) => serversWithHighest(question, ({ length }) => length),
    'the highest last term wins': (question) => serversWithHighest(question, lastTerm),
  },
  commitment: {
    'the whole log is safe': (question) => [String(matchIndexes(question)[0])],
    'four copies are safe': (question) => [String(matchIndexes(question)[3])],
    'one below the majority': (question) => [String((matchIndexes(question)[2] ?? 0) - 1)],
  },
  logs: {
    'rising terms suffice': (question) => optionsWithout(question, /never decrease/),
    'Log Matching suffices': (question) => optionsWithout(question, /never decrease|Log Matching/),
  },
  reads: {
    'the last finished write': (question) => writesAround(question).finished,
    'that write, or any concurrent one': (question) => Object.values(writesAround(question)).flat().sort(),
  },
  paxos: {
    'the highest value': (question) => acceptedValues(question).sort().slice(-1),
    'the highest ballot': (question) => acceptedValues(question).slice(-1),
    'the most frequent value': (question) => {
      const values = acceptedValues(question);
      const countOf = (value: string): number => values.filter((one) => one === value).length;
      return values.toSorted((a, b) => countOf(a) - countOf(b)).slice(-1);
    },
  },
  locks: {
    'the lock is from round 1': (question) => proposedIn(question, 'locked on', [1]),
    'the lock is from round 2': (question) => proposedIn(question, 'locked on', [2]),
    'rounds 0 and 1 have quorums': (question) => proposedIn(question, 'precommit', [0, 1]),
  },
};

export interface RuleShare {
  readonly rule: string;
  /** Its right answers, as a share of the questions to which it applies, or of all for `paxos`. */
  readonly share: number;
}

/** Returns how well each wrong rule does, best first. */
export function wrongRuleShares(topic: TopicName, questions: readonly QuizQuestion[]): readonly RuleShare[] {
  const texts = new Set(questions.flatMap(({ misconceptions }) => misconceptions.map(({ text }) => text)));
  const listed = [...texts].map((text): [string, WrongRule] => [
    text,
    ({ misconceptions }) => misconceptions.find((one) => one.text === text)?.answer,
  ]);
  const shares = [...listed, ...Object.entries(OTHER_RULES[topic] ?? {})].map(([rule, answerTo]) => {
    // A history rarely refutes both wrong rules about a chosen value, so one of them answers half of those questions.
    const applicable = topic === 'paxos' ? questions : questions.filter(answerTo);
    return { rule, share: applicable.filter((one) => isEqual(answerTo(one), one.key)).length / applicable.length };
  });
  return [...shares, { rule: 'always the same answer', share: bestGuessRate(questions) }].sort(
    (a, b) => b.share - a.share,
  );
}

function serversWithHighest(question: QuizQuestion, measure: (log: Log) => number): Answer {
  const { logs } = figureOf(question, 'logs');
  return serversWith(logs, (log) => measure(log) === Math.max(...logs.map(measure))).map(serverName);
}

/** Returns how much of the asked server's log each server has, highest first. */
export function matchIndexes(question: QuizQuestion): readonly number[] {
  const { logs } = figureOf(question, 'logs');
  const asked = logs.find((_, server) => question.prompt.includes(serverName(server))) ?? [];
  return logs.map((log) => commonPrefixLength(asked, log)).sort((a, b) => b - a);
}

function optionsWithout({ witnesses }: QuizQuestion, refutation: RegExp): Answer {
  return witnesses.filter(({ text }) => !refutation.test(text)).flatMap(({ option }) => option ?? []);
}

function writesAround(question: QuizQuestion): Record<'finished' | 'concurrent', Answer> {
  const { operations } = figureOf(question, 'history');
  const { start = 0, end = 0 } = operations.find(({ isAsked }) => isAsked) ?? {};
  const written = (some: typeof operations): Answer =>
    some.flatMap(({ label }) => /writes (\d)/.exec(label)?.[1] ?? []);
  return {
    finished: ['0', ...written(operations.filter((one) => one.end < start).sort((a, b) => a.end - b.end))].slice(-1),
    concurrent: written(operations.filter((one) => one.end > start && one.start < end)),
  };
}

function proposedIn(question: QuizQuestion, promptWords: string, rounds: readonly number[]): Answer | undefined {
  const [, ...values] = figureOf(question, 'table').rows[0] ?? [];
  return question.prompt.includes(promptWords) ? values.filter((_, round) => rounds.includes(round)).sort() : undefined;
}

/** In the order of their ballots. */
function acceptedValues(question: QuizQuestion): string[] {
  const proposals = [
    ...figureOf(question, 'table')
      .rows.join()
      .matchAll(/(\d+), ?([XYZ])/g),
  ];
  return proposals.sort((a, b) => Number(a[1]) - Number(b[1])).flatMap((match) => match[2] ?? []);
}
