import type { Checklist } from '#mistake';

const latest = 'uses the latest configuration in the log';
const snapshot = 'gives a snapshot the configuration as of its last included entry';
const quorum = 'counts only members towards a majority';
const campaign = 'lets a removed server campaign only until the removal is committed';
const voteRequests = 'ignores vote requests only while a leader is active';
const removal = 'removes a server and replies once the change is committed';
const catchUp = 'adds a server only after it has caught up';
const oneChange = 'carries out one change at a time';
const ownTerm = 'rejects changes until it has committed an entry in its own term';
const leadershipEnd = 'ends a change when deposed, and leads until its own removal is committed';
const growth = 'grows a one-server cluster and removes the original server';
const recovery = 'keeps the right configuration after truncation, snapshots and restarts';
const disruption = 'denies votes to a removed server, but votes for a new member';
const rivals = 'loses no committed entry when two leaders start different changes';
const randomFaults = 'stays correct under random membership changes and faults';
const anyOrder = 'stays safe in every event order when configuration changes compete';

export const checklist: Checklist = [
  {
    step: 6,
    title:
      "the `'not-ready'` check reads the term of the log's last entry, instead of the entry at `state.commitIndex`",
    affects: ['onChangeRequest'],
  },
  {
    step: 6,
    title:
      "the leader is `'not-ready'` while any entry is uncommitted, although one committed entry of its own term is enough",
    affects: ['onChangeRequest'],
    tests: [ownTerm, removal, catchUp, rivals, randomFaults],
  },
  {
    step: 6,
    title:
      "the `'not-ready'` check accepts a commit from an earlier term, for example through a flag that stays set in `state.own`",
    affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown'],
  },
  {
    step: 6,
    title: "the `'not-ready'` check reads `state.log` directly, where the committed entry is missing after a snapshot",
    affects: ['onChangeRequest'],
    tests: [ownTerm, removal, catchUp, growth, randomFaults],
  },
  {
    step: 5,
    title:
      '`replicationTargets` omits the new server while it catches up, or still includes it after the leader has given up',
    affects: ['onChangeRequest', 'advanceChange', 'replicationTargets', 'onSteppedDown'],
    tests: [catchUp, growth, disruption],
  },
  {
    step: 5,
    title:
      '`advanceChange` goes on after it appends the configuration, and takes the old `state.configuration` for the new, committed one',
    affects: ['onChangeRequest', 'advanceChange'],
    tests: [catchUp, oneChange, growth, disruption],
  },
  {
    step: 5,
    title: 'a new round keeps the start time or the target of the previous round',
    affects: ['onChangeRequest', 'advanceChange'],
    tests: [catchUp, randomFaults],
  },
  {
    step: 5,
    title:
      'the 600 ms are counted from the start of the round or the request, instead of the last increase of `matchIndex`',
    affects: ['onChangeRequest', 'advanceChange'],
    tests: [catchUp, randomFaults],
  },
  {
    step: 5,
    title:
      'a round can end only in a call in which `matchIndex` or the log has grown, so a round with nothing to copy never ends',
    affects: ['onChangeRequest', 'advanceChange'],
    tests: [catchUp, randomFaults],
  },
  {
    step: 4,
    title:
      '`advanceChange` returns early if no change is recorded, so a leader never steps down for a removal from an earlier term',
    affects: ['advanceChange'],
    tests: [leadershipEnd, growth, randomFaults],
  },
  {
    step: 4,
    title: '`onSteppedDown` assumes that a change is recorded, and replies even if there is none',
    affects: ['onSteppedDown'],
    tests: [leadershipEnd, recovery],
  },
  {
    step: 4,
    title: 'a leader whose own removal is committed steps down without first replying `{ ok: true }`',
    affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown'],
    tests: [leadershipEnd, growth],
  },
  {
    step: 3,
    title: 'one invalid request is not rejected: adding a member, removing a non-member, or removing the only member',
    affects: ['onChangeRequest'],
    tests: [removal],
  },
  {
    step: 3,
    title:
      "the reply waits until `state.commitIndex` equals the configuration's index or the log's last index, although more entries may follow",
    affects: ['onChangeRequest', 'advanceChange'],
    tests: [removal, leadershipEnd, randomFaults],
  },
  {
    step: 3,
    title: 'the record of a change stays in `state.own` after the reply, so later calls still act on it',
    affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown'],
    tests: [removal, oneChange, growth],
  },
  {
    step: 3,
    title: 'the later reply does not use the `ctx.request` that `onChangeRequest` has saved',
    affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown'],
    tests: [removal, leadershipEnd],
  },
  {
    step: 3,
    title: "the members' array in `state.configuration` is changed directly, instead of copied for the new entry",
    affects: ['onChangeRequest', 'advanceChange', 'replicationTargets'],
    tests: [removal, recovery, catchUp, randomFaults, anyOrder],
  },
  {
    step: 2,
    title: 'exactly half of the members count as a quorum, for example two of four',
    affects: ['isQuorum'],
    tests: [quorum, anyOrder],
  },
  {
    step: 2,
    title:
      'the size of the cluster comes from `ctx.peers`, which includes non-members, instead of `state.configuration.servers`',
    affects: ['isQuorum'],
    tests: [quorum, growth],
  },
  {
    step: 2,
    title:
      "a non-member may still campaign when the configuration's `index` equals `state.commitIndex`, although it is then committed",
    affects: ['mayCampaign'],
    tests: [campaign],
  },
  {
    step: 2,
    title: 'a member may campaign only while its configuration is committed, or only while it is uncommitted',
    affects: ['mayCampaign'],
    tests: [campaign, disruption],
  },
  {
    step: 2,
    title:
      'the time since `state.heardAtMs` is compared the wrong way round, or with another limit than `raftTiming.electionTimeoutMsMin`',
    affects: ['admitsVote'],
    tests: [voteRequests, disruption],
  },
  {
    step: 1,
    title: 'the search returns the first configuration in the log, instead of the latest',
    affects: ['currentConfiguration', 'snapshotConfiguration'],
    tests: [latest, snapshot],
  },
  {
    step: 1,
    title: 'an index is used as a position in `state.log`, without subtracting `state.lastDiscardedIndex` and 1',
    affects: ['currentConfiguration', 'snapshotConfiguration'],
    tests: [latest, snapshot, recovery, growth, randomFaults],
  },
  {
    step: 1,
    title: "the search skips an entry at one end: the log's first or last entry, or the entry at `state.lastApplied`",
    affects: ['currentConfiguration', 'snapshotConfiguration'],
    tests: [latest, snapshot, recovery],
  },
  {
    step: 1,
    title:
      'a log index is used as a position in `state.log`, without subtracting `lastDiscardedIndex` after a snapshot',
    affects: ['currentConfiguration', 'snapshotConfiguration'],
    tests: [latest, snapshot, recovery],
  },
  {
    step: 1,
    title:
      '`snapshotConfiguration` returns `state.baseConfiguration` although the applied entries hold a later configuration',
    affects: ['snapshotConfiguration'],
    tests: [snapshot, recovery],
  },
];
