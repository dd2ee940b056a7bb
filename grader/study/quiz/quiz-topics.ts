import { UsageError } from '../../support/usage-error.ts';
import { correctTypo } from '../words.ts';

export const TOPIC_NAMES = ['elections', 'commitment', 'logs', 'reads', 'paxos', 'changes', 'quorums'] as const;
export type TopicName = (typeof TOPIC_NAMES)[number];

/** `aliases` are the other words and the task numbers that select a topic. */
export const TOPICS: Readonly<Record<TopicName, { readonly title: string; readonly aliases: readonly string[] }>> = {
  elections: { title: 'Who can be elected?', aliases: ['raft', 'election', 'voting', '5'] },
  commitment: { title: 'Which entries are safe?', aliases: ['raft', 'commit', '3'] },
  logs: { title: 'Can these logs occur?', aliases: ['raft', 'log', '1', '2'] },
  reads: { title: 'What may a read return?', aliases: ['read', 'linearizability', 'histories', '10'] },
  paxos: { title: 'What can Paxos choose?', aliases: ['acceptors', '11', '12', '13'] },
  changes: { title: 'What does a change break?', aliases: ['change', 'safety', 'liveness'] },
  quorums: { title: 'Quorums, sites and latency', aliases: ['quorum', 'byzantine', 'latency', 'production', '19'] },
};

/** Returns the topics that the words select, or all for an empty text. Throws a UsageError for an unknown word. */
export function selectTopics(text: string): readonly TopicName[] {
  const wordsFor = (name: TopicName): readonly string[] => [name, 'all', ...TOPICS[name].aliases];
  const known = TOPIC_NAMES.flatMap(wordsFor);
  const words = (text.match(/[^\s,]+/g) ?? ['all']).map((typed) => {
    const word = typed.toLowerCase().replace(/^(?:task-?)?0*(\d+)$/, '$1');
    if (known.includes(word)) return word;
    const suggestion = correctTypo(word, known);
    const advice = suggestion === null ? `The topics are: ${TOPIC_NAMES.join(', ')}.` : `Did you mean "${suggestion}"?`;
    throw new UsageError(`There is no quiz about "${typed}". ${advice}`);
  });
  return TOPIC_NAMES.filter((name) => words.some((word) => wordsFor(name).includes(word)));
}
