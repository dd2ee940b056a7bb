import { UsageError } from '../../../base/usage-error.ts';
import { taskWord } from '../../../grading/workbook/task-names.ts';
import { correctTypo } from '../../../base/text/typos.ts';

export const TOPIC_NAMES = [
  'elections',
  'commitment',
  'logs',
  'reads',
  'paxos',
  'changes',
  'quorums',
  'certificates',
  'locks',
] as const;
export type TopicName = (typeof TOPIC_NAMES)[number];

/** `words` select the topic alone, and the first is the usual one. The word `paxos` selects the whole protocol. */
export const TOPICS: Readonly<
  Record<TopicName, { readonly title: string; readonly words: readonly [string, ...string[]] }>
> = {
  elections: { title: 'Who can be elected?', words: ['elections', 'election', 'voting'] },
  commitment: { title: 'Which entries are safe?', words: ['commitment', 'commit'] },
  logs: { title: 'Can these logs occur?', words: ['logs', 'log'] },
  reads: { title: 'What may a read return?', words: ['reads', 'read', 'linearizability', 'histories'] },
  paxos: { title: 'What can Paxos choose?', words: ['acceptors'] },
  changes: { title: 'What does a change break?', words: ['changes', 'change', 'safety', 'liveness'] },
  quorums: { title: 'Quorums, sites and latency', words: ['quorums', 'quorum'] },
  certificates: { title: 'What do PBFT’s messages prove?', words: ['certificates', 'certificate'] },
  locks: { title: 'How does Tendermint lock?', words: ['locks', 'lock'] },
};

/** The words that select each protocol, by its name. */
export const PROTOCOL_WORDS: Readonly<Record<string, readonly string[]>> = {
  'Raft': ['raft'],
  'Paxos': ['paxos'],
  'Multi-Paxos': ['multi-paxos', 'paxos'],
  'PBFT': ['pbft', 'bft', 'byzantine'],
  'Tendermint': ['tendermint', 'bft', 'byzantine'],
};

const TASK_WORDS = ['1', '2', '3', '5', '6', '8', '10', '11', '12', '13', '14', '17', '19', '20', 'view-change'];

export function hasQuiz(task: string): boolean {
  return TASK_WORDS.includes(taskWord(task));
}

/** The words that the help and the shell's completion offer. */
export const OFFERED_WORDS: readonly string[] = [
  ...TOPIC_NAMES.map((name) => TOPICS[name].words[0]),
  ...new Set(Object.values(PROTOCOL_WORDS).flat()),
];

export const KNOWN_WORDS: readonly string[] = [
  ...TOPIC_NAMES.flatMap((name) => TOPICS[name].words),
  ...Object.values(PROTOCOL_WORDS).flat(),
  ...TASK_WORDS,
  'latency',
  'production',
  'all',
];

/** Returns the text's words in their standard spelling, or `all` if it has none. Throws a UsageError for an unknown word. */
export function selectTopics(text: string): readonly string[] {
  const joined = text.replaceAll(/\b(multi|view|task) ?(paxos|change|\d+)\b/gi, '$1-$2');
  return (joined.match(/[^\s,]+/g) ?? ['all']).map((typed) => {
    const word = typed
      .toLowerCase()
      .replace(/^task-(\d+)[a-z-]*$/, '$1')
      .replace(/^0+(?=\d)/, '');
    if (KNOWN_WORDS.includes(word)) return word;
    const suggestion = correctTypo(word, KNOWN_WORDS);
    const advice =
      suggestion === null
        ? `The topics are: ${OFFERED_WORDS.join(', ')}. These tasks have questions: ${TASK_WORDS.join(', ')}.`
        : `Did you mean "${suggestion}"?`;
    throw new UsageError(`There is no quiz about "${typed}". ${advice}`);
  });
}
