import { isEqual } from '../harness/kernel/plain.ts';
import { randomFor, shuffled, type Random } from '../harness/kernel/random.ts';
import type { CodeChange } from '../workbook/code-change.ts';
import { identityOf, type NumberedQuestion, type QuizQuestion } from '../study/quiz/question.ts';
import { changeQuestion } from '../study/quiz/topics/changes.ts';
import { commitmentQuestion } from '../study/quiz/topics/commitment.ts';
import { electionQuestion } from '../study/quiz/topics/elections.ts';
import { logsQuestion } from '../study/quiz/topics/logs.ts';
import { chosenQuestion, paxosQuestion, proposalQuestion } from '../study/quiz/topics/paxos.ts';
import { latencyQuestion, siteLossQuestion } from '../study/quiz/topics/placement.ts';
import { byzantineFaultsQuestion, byzantineQuorumQuestion, crashQuestion } from '../study/quiz/topics/quorum-sizes.ts';
import { readQuestion } from '../study/quiz/topics/reads.ts';

// The quizzes of seed version 1. Instructors keep seeds, so neither the words nor the order of the draws may change.

export const RELEASED_TOPICS = ['elections', 'commitment', 'logs', 'reads', 'paxos', 'changes', 'quorums'] as const;
type ReleasedTopic = (typeof RELEASED_TOPICS)[number];

const ALIASES: Readonly<Record<ReleasedTopic, readonly string[]>> = {
  elections: ['raft', 'election', 'voting', '5'],
  commitment: ['raft', 'commit', '3'],
  logs: ['raft', 'log', '1', '2'],
  reads: ['read', 'linearizability', 'histories', '10'],
  paxos: ['acceptors', '11', '12', '13'],
  changes: ['change', 'safety', 'liveness'],
  quorums: ['quorum', 'byzantine', 'latency', 'production', '19'],
};

const TRAP_SHARE = 0.7;
const TRAP_ATTEMPTS = 30;

const CHANGE_ASSUMPTIONS =
  'Messages can be lost, delayed, duplicated and reordered, and servers can crash and restart with their disks. Answer "safety" if something wrong can happen, such as a lost commit or two decisions. Otherwise, answer "liveness" if the cluster can stay stuck although the network has recovered and enough servers for the original protocol are running, and "nothing" if it is at worst slower.';

type Draw = (random: Random) => QuizQuestion;

const QUORUM_DRAWS: readonly Draw[] = [
  crashQuestion,
  (random) => siteLossQuestion(random, random.chance(0.3) ? 'Tendermint' : 'Raft'),
  latencyQuestion,
  byzantineFaultsQuestion,
  byzantineQuorumQuestion,
];

/** Returns a topic's next question, or undefined if it has no more. */
type QuestionSource = () => QuizQuestion | undefined;

const SOURCES: Readonly<Record<ReleasedTopic, (random: Random, changes: readonly CodeChange[]) => QuestionSource>> = {
  elections: (random) => () => preferTraps(random, electionQuestion),
  commitment: (random) => () => preferTraps(random, commitmentQuestion),
  logs: (random) => () => ({ ...logsQuestion(random), misconceptions: [] }),
  reads: (random) => () => preferTraps(random, readQuestion),
  paxos: (random) => () => {
    const questionAbout = random.chance(0.65) ? proposalQuestion : chosenQuestion;
    return preferTraps(random, () => paxosQuestion(random, questionAbout));
  },
  changes: (random, changes) => {
    const remaining = shuffled(changes, random).map(releasedChangeQuestion);
    return () => remaining.pop();
  },
  quorums: (random) => {
    let turn = random.next();
    return () => preferTraps(random, QUORUM_DRAWS[turn++ % QUORUM_DRAWS.length] ?? crashQuestion);
  },
};

/** Returns undefined if version 1 refused one of the words. */
export function releasedTopics(words: readonly string[]): readonly ReleasedTopic[] | undefined {
  const selects = (word: string, topic: ReleasedTopic): boolean => [topic, 'all', ...ALIASES[topic]].includes(word);
  if (!words.every((word) => RELEASED_TOPICS.some((topic) => selects(word, topic)))) return undefined;
  return RELEASED_TOPICS.filter((topic) => words.some((word) => selects(word, topic)));
}

export function* releasedQuestions(
  topics: readonly ReleasedTopic[],
  seed: number,
  count: number,
  changes: readonly CodeChange[],
): Generator<NumberedQuestion, undefined> {
  const sources = shuffled(topics, randomFor(seed, 'quiz')).map((topic) => ({
    topic,
    next: SOURCES[topic](randomFor(seed, `quiz ${topic}`), changes),
  }));
  const asked = new Set<string>();
  for (;;) {
    for (const { topic, next } of sources) {
      if (asked.size === count) return;
      const question = next();
      if (!question || asked.has(identityOf(question))) continue;
      asked.add(identityOf(question));
      yield { number: asked.size, topic, ...question };
    }
  }
}

function releasedChangeQuestion(change: CodeChange): QuizQuestion {
  const { emphasized: _emphasized, definitions: _definitions, setting, ...question } = changeQuestion(change);
  const opening = `An implementation of ${change.protocol} is changed in one way, and otherwise follows its paper.`;
  return { ...question, setting: [setting.with(0, opening).join(' ')], assumptions: CHANGE_ASSUMPTIONS };
}

/** Usually prefers a question that one randomly chosen misconception gets wrong. */
function preferTraps(random: Random, draw: Draw): QuizQuestion {
  let question = draw(random);
  if (!random.chance(TRAP_SHARE)) return question;
  const target = random.between(0, question.misconceptions.length - 1);
  for (let i = 0; i < TRAP_ATTEMPTS && isEqual(question.misconceptions[target]?.answer, question.key); i++)
    question = draw(random);
  return question;
}
