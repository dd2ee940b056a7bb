import type { Random } from '../../../harness/kernel/random.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import { taskWord } from '../../../grading/workbook/task-names.ts';
import type { QuizQuestion } from './question.ts';
import { PROTOCOL_WORDS, TOPIC_NAMES, TOPICS, type TopicName } from './quiz-topics.ts';
import { committedQuestion, preparedQuestion } from './topics/certificates.ts';
import { changeQuestion } from './topics/changes.ts';
import { commitmentQuestion } from './topics/commitment.ts';
import { electionQuestion } from './topics/elections.ts';
import { lockedValueQuestion, precommitQuestion, prevoteQuestion } from './topics/locks.ts';
import { logsQuestion } from './topics/logs.ts';
import { newViewQuestion } from './topics/new-view.ts';
import { chosenQuestion, paxosQuestion, proposalQuestion } from './topics/paxos.ts';
import { latencyQuestion, siteLossQuestion } from './topics/placement.ts';
import { byzantineFaultsQuestion, byzantineQuorumQuestion, crashQuestion } from './topics/quorum-sizes.ts';
import { readQuestion } from './topics/reads.ts';

/** One of a topic's generators, or one fixed question. */
export interface Variant {
  readonly topic: TopicName;
  readonly protocol?: string;
  /** The tasks that teach it, as `taskWord` names them, and any other words that select it. */
  readonly subjects: readonly string[];
  /** How often one quiz may use it. Required if it has few different questions. */
  readonly limit?: number;
  /** The name of the fixed question's `CodeChange`. */
  readonly change?: string;
  /** `turn` counts its earlier questions in the quiz. */
  readonly draw: (random: Random, turn: number) => QuizQuestion;
}

const GENERATED: readonly Variant[] = [
  { topic: 'elections', protocol: 'Raft', subjects: ['5'], draw: electionQuestion },
  { topic: 'commitment', protocol: 'Raft', subjects: ['3', '6', '8'], draw: commitmentQuestion },
  { topic: 'logs', protocol: 'Raft', subjects: ['1', '2'], draw: logsQuestion },
  { topic: 'reads', subjects: ['10'], draw: readQuestion },
  ...[proposalQuestion, chosenQuestion].map((questionAbout): Variant => ({
    topic: 'paxos',
    protocol: 'Paxos',
    subjects: ['11', '12', '13'],
    draw: (random) => paxosQuestion(random, questionAbout),
  })),
  { topic: 'quorums', protocol: 'Raft', subjects: ['3', 'production'], limit: 16, draw: crashQuestion },
  { topic: 'quorums', protocol: 'Raft', subjects: ['3', 'production', 'latency'], draw: latencyQuestion },
  siteLossVariant('Raft', ['3', 'production']),
  siteLossVariant('Multi-Paxos', ['14']),
  siteLossVariant('Tendermint', ['20']),
  { topic: 'quorums', protocol: 'PBFT', subjects: ['17', '19'], limit: 8, draw: byzantineFaultsQuestion },
  { topic: 'quorums', protocol: 'PBFT', subjects: ['19'], limit: 8, draw: byzantineQuorumQuestion },
  { topic: 'certificates', protocol: 'PBFT', subjects: ['17'], draw: preparedQuestion },
  { topic: 'certificates', protocol: 'PBFT', subjects: ['17'], draw: committedQuestion },
  { topic: 'certificates', protocol: 'PBFT', subjects: ['view-change'], draw: newViewQuestion },
  { topic: 'locks', protocol: 'Tendermint', subjects: ['20'], draw: precommitQuestion },
  { topic: 'locks', protocol: 'Tendermint', subjects: ['20'], draw: lockedValueQuestion },
  { topic: 'locks', protocol: 'Tendermint', subjects: ['20'], draw: prevoteQuestion },
];

function siteLossVariant(protocol: string, subjects: readonly string[]): Variant {
  return { topic: 'quorums', protocol, subjects, limit: 30, draw: (random) => siteLossQuestion(random, protocol) };
}

function changeVariant(change: CodeChange): Variant {
  const { protocol, task, name } = change;
  return {
    topic: 'changes',
    protocol,
    subjects: [taskWord(task)],
    limit: 1,
    change: name,
    draw: () => changeQuestion(change),
  };
}

/** Words add up, except that protocols and tasks narrow `changes` and `quorums` if no other topic is named. */
export function selectVariants(words: readonly string[], changes: readonly CodeChange[]): readonly Variant[] {
  const isNamed = (word: string): boolean => words.includes(word);
  const topics = TOPIC_NAMES.filter((name) => ['all', ...TOPICS[name].words].some(isNamed));
  const hasTopic = ({ topic }: Variant): boolean => topics.includes(topic);
  const hasSubject = ({ protocol = '', subjects }: Variant): boolean =>
    [...(PROTOCOL_WORDS[protocol] ?? []), ...subjects].some(isNamed);
  const union = [...GENERATED, ...changes.map(changeVariant)].filter((one) => hasTopic(one) || hasSubject(one));
  const narrowed = union.filter((one) => hasTopic(one) && hasSubject(one));
  return narrowed.length > 0 && topics.every((name) => name === 'changes' || name === 'quorums') ? narrowed : union;
}
