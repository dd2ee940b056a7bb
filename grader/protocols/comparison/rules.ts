import type { Rule } from '../../harness/trace/checker.ts';

/** The rules that failure reports cite in task 15, which compares two stacks: Raft and Multi-Paxos. */
export const comparisonRules = {
  // How messages are classified.
  reading: {
    id: 'READING',
    name: 'A message’s kind depends on what it carries, not on its name',
    source: 'Raft §5.3; Paxos Made Simple §3',
  },
  fairness: {
    id: 'FAIR-RUNS',
    name: 'Both stacks run under the same conditions, from the same seeds',
    source: 'Howard & Mortier 2020',
  },
  steady: {
    id: 'STEADY-COST',
    name: 'What an entry costs under one stable leader',
    source: 'Raft §5.3; Paxos Made Simple §3',
  },
  change: {
    id: 'CHANGE-COST',
    name: 'A change of leaders lasts until the new one has committed something new',
    source: 'Howard & Mortier 2020; thesis §6',
  },
  summary: { id: 'SUMMARY', name: 'A figure sums up all of the runs', source: 'Raft §9.3' },
  // A proxy metric, such as the number of message types, measures understandability only indirectly.
  proxies: { id: 'PROXIES', name: 'A proxy is called a proxy', source: 'Raft §9.1; thesis ch. 7' },
  claims: { id: 'CLAIMS', name: 'A claim follows from the data', source: 'Raft §9.1, §9.3' },
} as const satisfies Record<string, Rule>;
