/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 5,
    edits: [
      { find: 'const names = [...metricNames, ...proxyNames.map((name) => `proxies.${name}` as const)];', replace: '' },
      { find: "names.map((name) => claimOf(name, reports.raft, reports['multi-paxos']))", replace: '[]' },
      { find: 'proxies: proxiesOf(traces)', replace: 'proxies: { messageTypes: 0, durableFields: 0, handlers: 0 }' },
    ],
  },
  {
    step: 3,
    edits: [
      {
        find: 'return { steady: measureSteadyPhase(trace, adapter), change: measureLeaderChange(trace, adapter) };',
        replace: `const change = {
    uncommitted: 0,
    messages: 0,
    entriesCarried: 0,
    entriesInElections: 0,
    entriesRestamped: 0,
    electionsTried: 0,
    msToNewCommit: 0,
  };
  return { steady: measureSteadyPhase(trace, adapter), change };`,
      },
    ],
  },
];

export const doNothing = [
  {
    'raft.kindOf': "return 'replication';",
    'multiPaxos.kindOf': "return 'replication';",
    'raft.entriesIn': 'return [];',
    'multiPaxos.entriesIn': 'return [];',
    runComparison: `const figure = { samples: [0], by: 'mean', value: 0, spread: [0, 0] };
  const metrics = Object.fromEntries(metricNames.map((name) => [name, figure]));
  const report = { runs: [{ ...conditions, seed: 1 }], metrics, proxies: { messageTypes: 0, durableFields: 0, handlers: 0 } };
  const claims = metricNames.map((metric) => ({ metric, raftIs: 'same', text: 'A tie.', isProxy: false }));
  return { stacks: { raft: report, 'multi-paxos': report }, claims };`,
  },
];
