# The bugs of each draft in drafts/. A language model wrote the drafts from the lessons alone, and labelled them.
lock-service/token-counter-not-in-snapshot:
  - step: 1
    lines: [18, 19]
    about: 'The token counter lives in state.own, which no snapshot holds, so a replica that starts from a snapshot hands out low tokens again.'
  - step: 3
    lines: [69]
    about: 'findExpired forgets a deadline once it has reported it, so a lost expire is not repeated until another whole ttlMs has passed.'
  - step: 5
    lines: [81, 82]
    about: "onRead raises the fence without persisting it, so after a restart the storage server accepts an earlier holder's write."
membership/new-configuration-not-persisted:
  - step: 3
    lines: [38, 39]
    about: 'The leader appends the new configuration without persisting it, so its own copy does not count and is lost in a crash.'
  - step: 5
    lines: [114, 115, 116]
    about: "advanceChange does not return after appending the new server's configuration, so it sees the old committed configuration and replies ok before the commit."
task-01-log-replication/next-index-starts-at-last-entry:
  - step: 1
    lines: [16]
    about: 'nextIndex starts at the last index instead of one past it.'
  - step: 3
    lines: [29]
    about: "The new entry takes the client's term hint when there is one, instead of always the leader's currentTerm."
task-01-log-replication/prev-term-is-current-term:
  - step: 2
    lines: [29]
    about: "prevLogTerm is the leader's current term instead of the term of the entry at prevLogIndex."
  - step: 4
    lines: [56]
    about: 'A rejection also lowers matchIndex, which must stay unchanged.'
task-01-log-replication/sends-after-await-when-deposed:
  - step: 5
    lines: [42, 43, 44]
    about: 'After awaiting the write, onClientCommand sends without checking that it still leads the same term, so a deposed leader sends AppendEntries in the new term.'
  - step: 6
    lines: [60, 62]
    about: 'A reply to a request from an earlier term is not ignored, so an old success raises matchIndex.'
task-02-log-matching/reads-term-of-missing-entry:
  - step: 1
    lines: [24]
    about: 'The consistency check reads .term of an entry that a short log lacks, and throws a TypeError instead of rejecting.'
  - step: 4
    lines: [38]
    about: "commitIndex is capped by the follower's own log length instead of by the last entry that the message verifies."
task-02-log-matching/term-not-rechecked-after-write:
  - step: 5
    lines: [24, 25, 27]
    about: "After awaiting the write of a new term, the handler goes on without rechecking the term, so a message from a since-replaced leader can overwrite a newer leader's entries."
task-03-commitment/indices-sorted-as-strings:
  - step: 1
    lines: [6]
    about: 'sort() without a comparator orders the indices as strings, so the result is wrong once indices differ in their number of digits.'
  - step: 3
    lines: [14, 21]
    about: 'The search loop continues past an entry of an earlier term without lowering the index, so it never ends.'
task-04-state-machine/failed-command-retried-forever:
  - step: 2
    lines: [55, 56, 57]
    about: 'lastApplied rises only after a successful command, so the loop runs a failed command again forever.'
  - step: 3
    lines: [63]
    about: 'The digest depends on the order in which the keys were written.'
task-05-election-restriction/candidate-never-tries-again:
  - step: 3
    lines: [39]
    about: 'A guard stops a candidate from starting another election, so the cluster stalls after a split vote or lost requests.'
  - step: 5
    lines: [11]
    about: 'isUpToDate accepts a log that is at least as long even when its last term is lower.'
task-05-election-restriction/votes-shared-by-all-servers:
  - step: 3
    lines: [13, 29, 30, 72]
    about: "The votes are kept in a module-level Set that all servers share, so rival candidates clear and count each other's votes."
  - step: 6
    lines: [46]
    about: 'The election timer restarts on every request of the current or a higher term, even when the vote is rejected.'
task-06-live-commitment/no-heartbeat-for-caught-up-followers:
  - step: 2
    lines: [38]
    about: 'replicate skips followers that have confirmed the whole log, so they get no heartbeats or new commitIndex and start elections.'
  - step: 3
    lines: [80, 81]
    about: "onDurable raises commitIndex but never calls onCommitAdvanced, so entries committed by the leader's own write are not applied."
task-06-live-commitment/waiter-index-read-after-await:
  - step: 2
    lines: [35, 37]
    about: "propose adds the waiter only after awaiting onClientCommand, when the last index may belong to another client's command."
  - step: 4
    lines: [64]
    about: "A leader that steps down tells waiting clients 'not-leader' instead of 'unknown', although their commands may still take effect."
task-07-apply-channel/busy-flag-outside-the-state:
  - step: 1
    lines: [13, 16, 17, 45]
    about: 'The busy flags live in a module-level Set that survives a crash, so a server that crashes during a command never applies again.'
  - step: 3
    lines: [35]
    about: 'A session is saved only for a successful result, so a retry of a failed command is executed again.'
task-08-no-op/persists-before-appending:
  - step: 1
    lines: [7, 8]
    about: "persist is called before the no-op is appended, so the no-op is not written to the leader's disk."
  - step: 2
    lines: [4, 5]
    about: 'The guard flag in state.own is never reset, so a server that wins a later term appends no no-op.'
task-09-snapshots/entries-from-discarded-index:
  - step: 1
    lines: [30, 31]
    about: 'entriesFrom has no check for a discarded index, so slice gets a negative position and returns entries from the end.'
  - step: 2
    lines: [55, 56, 57]
    about: "restore uses the snapshot's machine and sessions without copying them, so later commands change the snapshot."
  - step: 3
    lines: [66, 67]
    about: 'compact sets lastDiscardedIndex before it computes the remaining entries, so the covered entries stay in the log under wrong indices.'
task-09-snapshots/short-log-written-before-snapshot:
  - step: 3
    lines: [64, 66]
    about: 'The shortened log is persisted before the snapshot is stored, so a crash between the two writes leaves neither the entries nor their snapshot.'
  - step: 5
    lines: [117]
    about: "The reply handler raises matchIndex to the leader's current snapshot instead of the snapshot that was sent."
task-10-linearizable-kv/falsy-value-counts-as-missing:
  - step: 1
    lines: [25]
    about: "specify tests for a missing key with !value, so 0, false and '' give error 20."
  - step: 3
    lines: [63, 64]
    about: "toReply turns the outcome 'unknown' into the definite error 11 instead of error 13."
task-10-linearizable-kv/new-seq-for-every-retry:
  - step: 5
    lines: [88]
    about: 'Every attempt takes a new seq, so a retry after a lost reply executes the operation a second time.'
  - step: 6
    lines: [50, 51]
    about: 'A leader still answers reads from its own state machine once canServeRead is true, so a cut-off leader returns stale values.'
task-11-paxos-prepare/first-prepare-compares-with-null:
  - step: 3
    lines: [57, 58]
    about: 'onPrepare compares the ballot with state.promised without checking for null, so a fresh acceptor throws a TypeError.'
  - step: 6
    lines: [61, 62]
    about: 'onPrepare persists before it sets state.promised, so the disk holds the previous promise when the reply leaves.'
task-11-paxos-prepare/retry-cancelled-after-promises:
  - step: 5
    lines: [72]
    about: 'onPromise cancels the retry timer once a majority has promised, so the proposer never retries if phase 2 is lost or rejected.'
  - step: 7
    lines: [43]
    about: 'Math.floor is applied to ctx.random() alone, so the jitter is always 0 and rival proposers retry in lockstep.'
task-12-paxos-accept/falsy-value-is-overlooked:
  - step: 1
    lines: [29]
    about: "chooseValue falls back with ||, so a reported 0, false, empty string or null is replaced by the proposer's own value."
  - step: 3
    lines: [54, 55, 56]
    about: 'onAccept records the vote but never raises state.promised to its ballot.'
task-12-paxos-accept/vote-recorded-after-await:
  - step: 3
    lines: [40, 42, 43]
    about: 'onAccept awaits the write of the promise and then records the vote without checking again, so it can vote below a ballot that it promised meanwhile.'
  - step: 5
    lines: [54, 55]
    about: "onAccepted stores every vote by sender without ignoring older ballots, so a late older vote overwrites that acceptor's vote for the current ballot."
task-13-paxos-safety/votes-added-across-ballots:
  - step: 2
    lines: [47]
    about: 'The votes for a value are filtered by value only, so votes from different ballots add up to a choice.'
  - step: 4
    lines: [67]
    about: 'explain reduces the reported ballots without an initial value, so it throws when no promise reports a vote.'
task-14-multi-paxos/next-slot-advanced-after-await:
  - step: 4
    lines: [151, 152]
    about: 'propose increments nextSlot only after awaiting the disk write, so two commands that arrive together get the same slot under one ballot.'
  - step: 6
    lines: [181]
    about: "onHeartbeat skips every slot that has any peer's vote, so with five servers a slot with two votes is never resent."
task-14-multi-paxos/old-promises-still-counted:
  - step: 3
    lines: [106, 107]
    about: "startPrepare never empties state.promises, so promises for an earlier ballot count towards the new ballot's majority."
  - step: 7
    lines: [139, 141]
    about: 'The takeover fills gaps only from the first reported slot instead of from fromSlot, so a gap before that slot blocks execution for ever.'
task-14-multi-paxos/retry-gets-the-no-op-result:
  - step: 1
    lines: [38, 41]
    about: 'For a retry, learn reports the result of the no-op instead of the result stored in the session.'
  - step: 2
    lines: [71]
    about: 'onPrepare treats toSlot as exclusive, so the promise omits the vote in the last covered slot.'
  - step: 3
    lines: [100, 101]
    about: 'startPrepare sends the prepares without persisting its own promise.'
task-15-raft-vs-multi-paxos/empty-decide-counted-as-replication:
  - step: 1
    lines: [28, 30]
    about: 'Every decide is classified as replication, although a decide without an entry is a heartbeat.'
  - step: 4
    lines: [74]
    about: 'electionsTried counts distinct terms or ballots instead of pairs of candidate and term, so two candidates in one term count once.'
task-16-byzantine-faults/second-election-in-the-same-term:
  - step: 3
    lines: [75, 76]
    about: "The LC script fires S2's election timer only once, so S2 stands in term 1, in which S3 has already voted, and never wins a later term."
  - step: 4
    lines: [84, 85]
    about: 'The AGREE script uses two cut steps, and the second replaces the first, so C1 still reaches S2 and C2 learns the same value.'
task-17-pbft/executes-only-when-a-commit-arrives:
  - step: 4
    lines: [43, 44, 45, 101, 108]
    about: 'Only onCommit tries to execute, so a request whose commits arrive before it becomes prepared is never executed.'
  - step: 5
    lines: [127]
    about: 'The client compares results with ===, so equal object results never reach f + 1.'
task-17-pbft/prepare-names-the-primary:
  - step: 2
    lines: [116]
    about: "The backup's prepare has the pre-prepare's signer as its replica instead of ctx.id."
  - step: 4
    lines: [43, 140]
    about: "onCommit reuses the prepare check that rejects the primary's vote, so the primary's commit is never counted."
task-18-equivocation/pre-prepare-embedded-only-in-commits:
  - step: 4
    lines: [71]
    about: 'toEmbed embeds the accepted pre-prepare in commits instead of prepares, so conflicting proposals never meet when no request becomes prepared.'
  - step: 5
    lines: [60, 61]
    about: "verifyEvidence doesn't compare the two votes' types, so a prepare and a commit with different digests pass as evidence."
task-19-fault-threshold/liars-send-no-commits:
  - step: 3
    lines: [41, 43]
    about: 'In the split, only the faulty backups send commits and the primary sends none, so a group that needs every faulty vote never executes.'
task-20-tendermint/broadcast-before-persist:
  - step: 1
    lines: [46, 47]
    about: 'The send helper broadcasts the signed message before it persists, so a crash can lose a vote that others have seen.'
  - step: 2
    lines: [99, 100]
    about: "The decide rule looks only at the current round's proposals, so a quorum of precommits from another round decides nothing."
task-20-tendermint/timeout-marks-survive-the-height:
  - step: 3
    lines: [68, 69, 94, 95]
    about: "The set of started timeouts is keyed by step and round and isn't emptied at a new height, so those timeouts never start again at later heights."
  - step: 6
    lines: [113, 114, 116]
    about: "The prevote rule trusts a proposal's validRound without a quorum of prevotes from that round, so a Byzantine proposer can override a lock."
task-20-tendermint/timeouts-stop-growing:
  - step: 3
    lines: [19, 20]
    about: 'The timeout is capped at 500 ms, so on a network slower than that no round is ever long enough.'
  - step: 7
    lines: [144, 145]
    about: "After a restart, onStart broadcasts its signed messages again but doesn't store them in the log, so its own votes no longer count."
view-change/timer-ignores-higher-views:
  - step: 5
    lines: [88, 89, 90]
    about: 'The timer counts only VIEW-CHANGEs for exactly the current view, so it never starts when one of the 2f + 1 replicas has already passed that view.'
  - step: 7
    lines: [107, 108]
    about: 'isValidNewView compares each pre-prepare with the plan but not the lengths, so a NEW-VIEW that drops the last assignments is accepted.'
viewstamped/last-normal-view-never-updated:
  - step: 2
    lines: [36, 37]
    about: 'Entering a view sets view and status but leaves lastNormalView unchanged.'
  - step: 4
    lines: [155, 156]
    about: "onRecoveryResponse assumes that the primary is among the f + 1 responders, and throws a TypeError when it isn't."
viewstamped/logs-kept-from-an-earlier-view:
  - step: 2
    lines: [22, 23, 24]
    about: "Moving to a view clears the announcements but not the collected DoViewChanges, so logs sent for an earlier view count towards a later view's majority."
  - step: 6
    lines: [69, 70]
    about: 'onStartView has no check for the recovering status, so a restarted replica enters a view from a delayed StartView.'
whole-raft/election-timer-not-restarted:
  - step: 1
    lines: [100, 106, 107, 108]
    about: 'A candidate does not restart its election timer, so after a split vote or lost requests it never tries again and the cluster stalls.'
  - step: 3
    lines: [47]
    about: 'votedFor is missing from the durable fields, so a restarted server can vote twice in one term.'
