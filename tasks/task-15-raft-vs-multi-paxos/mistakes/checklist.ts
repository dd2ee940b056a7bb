import type { Checklist } from '#mistake';

const raftKinds = 'classifies Raft messages by their purpose';
const paxosKinds = 'classifies Multi-Paxos messages by their purpose';
const attempts = 'extracts entries and election attempts from messages';
const steadyPhase = 'measures the cost of replication in the steady phase';
const leaderChange = 'measures a leader change until the first new entry is committed';
const sameConditions = 'runs Raft and Multi-Paxos with the same seeds and conditions';
const steadyRuns = 'reports the metrics of the steady phase in simulated runs';
const changeRuns = 'reports the metrics of the leader change in simulated runs';
const manyUncommitted = 'measures a leader change with many uncommitted entries';
const summary = "computes each metric's mean or median from all runs";
const supportedClaims = 'makes only claims that the measurements support';
const everySeed = 'claims a difference only if it holds for every seed';
const proxies = 'reports the complexity proxies and labels them as proxies';
const clusterSizes = 'measures different cluster sizes and numbers of uncommitted entries';

const kindFunctions = ['raft.kindOf', 'multiPaxos.kindOf', 'measure', 'runComparison'];
const attemptFunctions = ['raft.attemptIn', 'multiPaxos.attemptIn', 'measure', 'runComparison'];

export const checklist: Checklist = [
  {
    step: 1,
    title: 'an `AppendEntries` or a `decide` counts as replication even if it has no entries',
    affects: kindFunctions,
    tests: [raftKinds, paxosKinds],
  },
  {
    step: 1,
    title: 'a reply is classified by its own `entries`, instead of by the request that it answers',
    affects: kindFunctions,
    tests: [raftKinds, paxosKinds],
  },
  {
    step: 1,
    title: 'an `InstallSnapshot` or a `catchUp` counts as a heartbeat because the request has no entries',
    affects: kindFunctions,
    tests: [raftKinds, paxosKinds],
  },
  {
    step: 1,
    title:
      'a request type is missing or misspelled, so a `RequestVote`, `prepare` or `heartbeat` gets the default kind',
    affects: kindFunctions,
    tests: [raftKinds, paxosKinds],
  },
  {
    step: 2,
    title: '`attemptIn` returns a stamp for a pre-vote, which starts no election',
    affects: attemptFunctions,
    tests: [attempts],
  },
  {
    step: 2,
    title: "`attemptIn` returns a stamp for a reply, or for a request that doesn't ask to lead",
    affects: attemptFunctions,
    tests: [attempts],
  },
  {
    step: 2,
    title: '`entriesIn` returns no entries for a reply, although a promise or the reply to a `catchUp` can carry some',
    affects: ['raft.entriesIn', 'multiPaxos.entriesIn', 'measure', 'runComparison'],
    tests: [attempts],
  },
  {
    step: 2,
    title: 'a stamp is tested for truthiness, so the ballot 0 counts as no attempt',
    affects: attemptFunctions,
    tests: [attempts, leaderChange],
  },
  {
    step: 3,
    title: 'a metric per command is divided by the number of commits, although one entry can hold several commands',
    affects: ['measure', 'runComparison'],
    tests: [steadyPhase, steadyRuns, clusterSizes],
  },
  {
    step: 3,
    title: '`messagesPerCommand` or `bytesPerCommand` includes heartbeats or election messages',
    affects: ['measure', 'runComparison'],
    tests: [steadyPhase, steadyRuns, clusterSizes],
  },
  {
    step: 3,
    title: '`roundTripsToCommit` averages `tookMs` over the commands instead of over the commits',
    affects: ['measure', 'runComparison'],
    tests: [steadyPhase, steadyRuns],
  },
  {
    step: 3,
    title: 'the mean `tookMs` is not divided by `trace.roundTripMs`',
    affects: ['measure', 'runComparison'],
    tests: [steadyPhase, steadyRuns],
  },
  {
    step: 3,
    title: 'a metric is rounded',
    affects: ['measure', 'runComparison'],
    tests: [steadyPhase, steadyRuns],
  },
  {
    step: 4,
    title: '`electionsTried` counts messages or distinct stamps, instead of distinct pairs of candidate and stamp',
    affects: ['measure', 'runComparison'],
    tests: [leaderChange, changeRuns, manyUncommitted, clusterSizes],
  },
  {
    step: 4,
    title: '`entriesRestamped` counts entries that are only old or only have a new stamp, although both must hold',
    affects: ['measure', 'runComparison'],
    tests: [leaderChange, changeRuns, manyUncommitted, clusterSizes],
  },
  {
    step: 4,
    title: '`entriesRestamped` counts an entry each time it is sent, instead of each position once',
    affects: ['measure', 'runComparison'],
    tests: [leaderChange, changeRuns, manyUncommitted, clusterSizes],
  },
  {
    step: 4,
    title:
      '`uncommitted` subtracts the committed commands, instead of the number of entries committed before the crash',
    affects: ['measure', 'runComparison'],
    tests: [leaderChange, changeRuns, manyUncommitted, clusterSizes],
  },
  {
    step: 4,
    title: 'the `messages` of the leader change include the heartbeats',
    affects: ['measure', 'runComparison'],
    tests: [leaderChange, changeRuns, manyUncommitted, clusterSizes],
  },
  {
    step: 5,
    title: 'the report is built before all runs have finished, because an `await` is missing or is inside a `forEach`',
    affects: ['runComparison'],
    tests: [sameConditions, steadyRuns, changeRuns, manyUncommitted, summary, clusterSizes],
  },
  {
    step: 5,
    title: "the report gets the two stacks' results in the wrong order, or the same stack's results twice",
    affects: ['runComparison'],
    tests: [sameConditions, steadyRuns, changeRuns, summary, supportedClaims],
  },
  {
    step: 5,
    title: 'the runs use seeds that the code makes up, instead of every seed in `options.seeds`',
    affects: ['runComparison'],
    tests: [sameConditions, summary],
  },
  {
    step: 5,
    title: 'a median is taken from samples that are sorted as strings, by `sort()` without a comparison function',
    affects: ['runComparison'],
    tests: [summary],
  },
  {
    step: 6,
    title: "the claim is `'less'` or `'more'` although the stacks tie for one seed",
    affects: ['runComparison'],
    tests: [supportedClaims, everySeed],
  },
  {
    step: 6,
    title: 'the claim compares means or medians, or holds for only some seeds instead of for every seed',
    affects: ['runComparison'],
    tests: [supportedClaims, everySeed],
  },
  {
    step: 6,
    title: "`'less'` and `'more'` are swapped, so the claim describes the value of Multi-Paxos instead of Raft's",
    affects: ['runComparison'],
    tests: [supportedClaims, everySeed],
  },
  {
    step: 6,
    title: '`buildReport` is called without its third argument, so the report has no claims',
    affects: ['runComparison'],
    tests: [supportedClaims, everySeed, proxies],
  },
  {
    step: 6,
    title:
      'code that replaces `benchmarkStack` counts the proxies in only one run, or counts the same type or field twice',
    affects: ['runComparison'],
    tests: [proxies],
  },
];
