import type { Rule } from '../../harness/trace/checker.ts';

/** The rules that failure reports cite in task 15, which compares two stacks: Raft and Multi-Paxos. */
export const comparisonRules = {
  // How messages are classified.
  reading: {
    id: 'READING',
    name: "Both stacks' messages are classified by their purpose: election, replication or heartbeat",
    source: 'Raft §5.3; Paxos Made Simple §3',
  },
  contents: {
    id: 'READING',
    name: 'Messages, entries and election attempts are counted in the same way for both stacks',
    source: 'Raft §5.2, §5.3; Paxos Made Simple §3',
  },
  fairness: {
    id: 'FAIR-RUNS',
    name: 'Both stacks run under the same conditions, with the same seeds',
    source: 'Howard & Mortier 2020',
  },
  steady: {
    id: 'STEADY-COST',
    name: 'The cost of an entry is measured while the leader stays the same',
    source: 'Raft §5.3; Paxos Made Simple §3',
  },
  change: {
    id: 'CHANGE-COST',
    name: 'A leader change lasts until the new leader commits a new entry',
    source: 'Howard & Mortier 2020; thesis §6',
  },
  summary: { id: 'SUMMARY', name: 'A reported figure summarises all runs', source: 'Raft §9.3' },
  // A proxy metric, such as the number of message types, measures understandability only indirectly.
  proxies: { id: 'PROXIES', name: 'A proxy metric is labelled as a proxy', source: 'Raft §9.1; thesis ch. 7' },
  claims: { id: 'CLAIMS', name: 'A claim follows from the data', source: 'Raft §9.1, §9.3' },
} as const satisfies Record<string, Rule>;
