# Names that courses rely on. `npm run release` adds commands, flags and tasks, but exports are added only by hand.
# released-names.test.ts compares the list with the code.
# Never remove or change an entry: keep a deprecated alias instead. A name added here must be supported for ever, so put
# a helper that only one task needs in that task's hidden/ folder.

commands:
  - next
  - hint
  - interview
  - quiz
  - concepts
  - compare
  - fuzz
  - play
  - replay
  - debug
  - report
  - reset
  - restore
  - solution
  - watch
  - import
  - node
  - cluster
  - completion
  - init
  - class
  - handout
  - site
  - dev
# The options of each command, apart from those that all commands have. completion.slow.test.ts finds them in the help.
flags:
  grade:
    [
      help,
      color,
      version,
      json,
      seeds,
      seed,
      fresh,
      isolated,
      unsafe,
      details,
      reference,
      cache,
      submission,
      format,
      out,
      public-feedback,
      html,
      markdown,
    ]
  grade next: [json]
  grade hint: [all, fuzz]
  grade interview: [list, all, shuffle, json]
  grade quiz: [count, seed, json, format, out]
  grade concepts: [json]
  grade compare: [json]
  grade fuzz: [time, seed, seeds, jobs]
  grade play: [failure, fuzz, servers, byzantine, liar, puzzle, list]
  grade replay: [seed, isolated, unsafe, json, fuzz, test, whole, all, against, schedule, html, reference, event]
  grade debug: [seed, fuzz, test, schedule, port]
  grade report: [format, out, html, markdown, open]
  grade reset: [yes]
  grade restore: [list, backup]
  grade solution: [design, reveal, json, step, diff]
  grade watch: [seeds, seed, isolated, unsafe, poll]
  grade import: [yes]
  grade node: [dir, seed]
  grade cluster: [nodes, time, clients, keys, rate, seed, faults, operations, bin, interactive, data, reference]
  grade init: [install]
  grade class:
    [
      out,
      format,
      tasks,
      people,
      teams,
      column,
      due,
      zone,
      late-penalty,
      only,
      take-best,
      choose,
      settings,
      shard,
      seeds,
      seed,
      unsafe,
      grace,
      mark,
      reason,
    ]
  grade handout: [tasks, public-only, solutions, walkthroughs, package]
  grade site: [tasks, public-only, solutions, walkthroughs, from, public-source, serve, port]
  grade class merge: [out, format]
  grade dev check: [json, seeds, seed, fresh, unsafe, host, holder, brief, minimal, mistake, signals, jobs]
  grade dev starters: [check]
  grade dev outcomes: [mutants]
  grade dev puzzles: [again]
  grade dev new: [number, elective, part, title]
entryPoints:
  '#harness':
    - $countCopy
    - $countIteration
    - Accept
    - AcceptPart
    - AcceptSlot
    - Accepted
    - AcceptedSlot
    - AcceptorState
    - Addressed
    - Adversaries
    - Answer
    - AppendEntries
    - AppendEntriesReply
    - Applied
    - ApplyChannelPart
    - ApplyResult
    - Assignment
    - Attack
    - AttackStep
    - Ballot
    - BallotNumber
    - Behaviour
    - Candidate
    - Carried
    - CatchUp
    - ChangeMetric
    - ChangeReply
    - ChangeRequest
    - Claim
    - Classified
    - ClientCommand
    - ClientPart
    - ClientState
    - Command
    - CommitView
    - CommitmentPart
    - ComparisonOptions
    - ComparisonPart
    - Configuration
    - ContestedRequest
    - Context
    - Decide
    - DecideSlot
    - DoViewChange
    - ElectionPart
    - Eventually
    - Evidence
    - EvidenceContext
    - EvidenceNotice
    - EvidencePart
    - EvidenceState
    - Expire
    - Explanation
    - FaultClass
    - Faults
    - FaultsPart
    - Figure
    - FollowerPart
    - From
    - Goal
    - Gossip
    - Heard
    - Heartbeat
    - Index
    - InstallSnapshot
    - InstallSnapshotReply
    - Invoke
    - Invoked
    - Known
    - KvError
    - KvOperation
    - KvOutcome
    - KvPart
    - KvReply
    - KvRequest
    - Lab
    - LabEvent
    - LeaderPart
    - LiesAtHand
    - LivePart
    - LockCommand
    - LockEntry
    - LockRequest
    - LockResult
    - LockServicePart
    - LockState
    - LogAccess
    - LogEnd
    - LogEntry
    - LoneAttack
    - LoneAttackStep
    - Machine
    - MachinePart
    - Measures
    - MembershipContext
    - MembershipEntry
    - MembershipPart
    - MembershipState
    - Message
    - MessageFacts
    - MessageKind
    - MetricName
    - Milliseconds
    - ModelEvent
    - ModelState
    - ModelStep
    - MultiPaxosContext
    - MultiPaxosMessage
    - MultiPaxosParts
    - MultiPaxosReply
    - Nack
    - NewView
    - NoOpPart
    - NodeId
    - Observation
    - Outgoing
    - PaxosContext
    - PaxosEvent
    - PaxosModel
    - PaxosParts
    - PaxosRule
    - PaxosTrace
    - PbftBallot
    - PbftClientState
    - PbftCommit
    - PbftConfig
    - PbftContext
    - PbftMessage
    - PbftPart
    - PbftParts
    - PbftPrepare
    - PbftReply
    - PbftRequest
    - PbftState
    - PhaseMessage
    - Plain
    - PrePrepare
    - Precommit
    - Prepare
    - PreparePart
    - PrepareSlots
    - PreparedCertificate
    - Prevote
    - PromiseGiven
    - PromiseReply
    - PromiseSlots
    - Promised
    - Proposal
    - ProposalOutcome
    - ProposerState
    - ProxyMetric
    - QuorumRange
    - QuorumVerdict
    - QuorumView
    - RaftContext
    - RaftMessage
    - RaftParts
    - RaftReply
    - RaftState
    - Received
    - Recovery
    - RecoveryResponse
    - Relation
    - ReplicaPart
    - ReplicaState
    - ReplicatedLog
    - ReplicationAnswer
    - Report
    - RequestId
    - RequestVote
    - RequestVoteReply
    - RpcTimeout
    - RunPhase
    - RunRequest
    - RunSpec
    - RunTrace
    - SafetyPart
    - SamplePair
    - Scope
    - SearchQueue
    - SearchResult
    - Sent
    - ShellPart
    - Signed
    - Signer
    - SigningContext
    - Slot
    - SlotVote
    - Snapshot
    - SnapshotPart
    - SplitWitness
    - StableCheckpoint
    - Stack
    - StackReport
    - StartView
    - StartViewChange
    - SteadyMetric
    - Step
    - StorageRead
    - StorageReply
    - StorageState
    - StorageWrite
    - StoreContext
    - StorePart
    - System
    - SystemModel
    - TendermintConfig
    - TendermintContext
    - TendermintMessage
    - TendermintPart
    - TendermintParts
    - TendermintVote
    - Term
    - ThresholdPart
    - Timeout
    - TraceVerdict
    - Transport
    - Tuning
    - ValidatorState
    - Value
    - ValueProposed
    - View
    - ViewChange
    - ViewChangeContext
    - ViewChangePart
    - ViewChangeState
    - ViewPrePrepare
    - Violated
    - Vote
    - VoteCast
    - VrContext
    - VrMessage
    - VrPart
    - VrState
    - Waiter
    - Watermark
    - WholeParts
    - Workload
    - ballotsIn
    - benchmarkStack
    - buildReport
    - changeMetrics
    - clockDriftMax
    - commitView
    - countDistinct
    - isEqual
    - isFromMajority
    - keyOf
    - lastDurableIndex
    - metricNames
    - nextMessageFor
    - notWritten
    - phasesOf
    - proxyMetrics
    - raftTiming
    - readMessage
    - replicasOf
    - resetElectionTimer
    - snapshotThreshold
    - stacks
    - steadyMetrics
    - subsetsOf
    - sumBy
    - suppliedFaults
    - takeReply
    - usualTuning
    - votingPower
  '#harness/suite':
    - Assault
    - Attacked
    - AttackedSizes
    - Besieged
    - Call
    - CallOutcome
    - Check
    - CheckResult
    - CheckedStep
    - Compared
    - Configuration
    - ConfigurationSpace
    - DeprecatedVerbs
    - Dimension
    - Explored
    - FuzzTarget
    - JudgedCall
    - LARGE_COUNTS
    - Leadership
    - LoneAttacked
    - Problem
    - Random
    - Row
    - RowStep
    - Scenario
    - ScriptStep
    - Searched
    - Simulated
    - Size
    - SizeTable
    - StepOutcome
    - Table
    - ToleranceCase
    - ViolationCase
    - WrongFact
    - addServer
    - allHoldEntry1
    - allOf
    - ask
    - asks
    - asksFor
    - assault
    - attacks
    - attributeToCall
    - ballotText
    - ballots
    - ballotsIn
    - besiege
    - bindSuite
    - bothPropose
    - canLearn
    - canonicalText
    - checkAcceptor
    - checkFields
    - checkLockResult
    - checkPersisted
    - checkedSteps
    - chosenValues
    - classOf
    - classRow
    - commonDimensions
    - compare
    - comparisonRules
    - configurationAt
    - configured
    - connect
    - crash
    - crashesAfterWrites
    - describeDifferences
    - differingFieldPath
    - digest
    - drawAdversaries
    - drawCluster
    - drawCounter
    - drawEntries
    - drawEntryCount
    - drawFaulty
    - drawFollowerLog
    - drawIndex
    - drawKvOperations
    - drawLaterTerm
    - drawLeaderships
    - drawList
    - drawLogCommand
    - drawMessage
    - drawOperations
    - drawPromisers
    - drawRequests
    - drawRisingBallot
    - drawSimilarValue
    - drawStableLeader
    - drawStoredValue
    - drawSubset
    - drawWrapperRow
    - drawnProtocol
    - edgeValues
    - entriesRow
    - everyHistory
    - expect
    - expectTolerance
    - expectViolation
    - expectedOutcomes
    - explore
    - faultsRules
    - figure7
    - figure7Peers
    - figure7Start
    - findAcceptorProblem
    - findHistoryViolations
    - findMissingWrite
    - findWrongField
    - firstSeed
    - forgeriesOf
    - formatLockCommand
    - foundedBy
    - fuzz
    - heal
    - hearsRow
    - highestVote
    - historyShown
    - hold
    - idleRuns
    - inOrder
    - inSteps
    - increment
    - initialCheckpoint
    - invoke
    - invokes
    - isBelowBallot
    - isEqual
    - isNewView
    - isResultCode
    - isSameMembership
    - isSignedBy
    - isViewChange
    - judgeCallByCall
    - learns
    - liesOf
    - lockInvariants
    - lockRules
    - lockSpace
    - logOf
    - loneAttack
    - lookup
    - measureRow
    - membershipInvariants
    - membershipRules
    - membershipSpace
    - messageClassifiers
    - mismatch
    - modelled
    - multiPaxosRules
    - multiPaxosSpace
    - narrowSizes
    - noLocks
    - noop
    - note
    - oddKeys
    - onlyHears
    - orderOf
    - outlastingRuns
    - overlapping
    - overtakenByTerm
    - paxosEventText
    - paxosHistory
    - paxosRules
    - paxosSizes
    - paxosSpace
    - pbftMessages
    - pbftRules
    - pbftSpace
    - persistsBeforeReply
    - plainProblem
    - plainlyBroken
    - played
    - primaryOf
    - property
    - propose
    - put
    - putOp
    - raftCoreSpace
    - raftRules
    - raftSizes
    - raftSpace
    - rangeRow
    - read
    - release
    - removeServer
    - replicasOf
    - replicasWithin
    - repliesRow
    - requestOf
    - requireProgress
    - restart
    - results
    - retry
    - roundOf
    - sample
    - say
    - scenarioOf
    - searchRow
    - sendsOver
    - sendsRow
    - sentBy
    - sessionDimensions
    - shuffled
    - signedBy
    - simulate
    - simulateAll
    - simulationOf
    - sizeRow
    - sizedRuns
    - slowDisk
    - staleFields
    - startWith
    - stepsWithin
    - swap
    - swarm
    - table
    - tagged
    - tendermintLies
    - tendermintRules
    - tendermintSpace
    - test
    - thresholdRules
    - timeUp
    - timeout
    - timersOf
    - traces
    - verdictRow
    - verdictsRow
    - viewChangeInvariants
    - viewChangeRules
    - viewChangeSpace
    - votesOn
    - vrInvariants
    - vrRules
    - vrSpace
    - wait
    - wireRows
    - withDeprecatedVerbs
    - withFieldsReversed
    - write
    - writesOvertaken
    - wrong
  '#mistake':
    - Call
    - Checklist
    - ChecklistItem
    - Code
    - CodeSign
    - CodeSignal
    - Evidence
    - EvidenceSign
    - EvidenceSignal
    - Expression
    - Mistake
    - Mutants
    - Place
    - RowFilter
    - Weight
    - Write
    - WrongRow
    - renameDeprecatedFields
# Third-party protocols import these by relative path, from grader/harness.
harnessFiles:
  adversary/byzantine-wrapper.ts: [wrapByzantine]
  adversary/default-strategy.ts: [defaultByzantineStrategy]
  adversary/forger.ts: [createForger]
  adversary/lies-at-hand.ts: [liesAtHand]
  adversary/shell-part.ts: [ShellPart, View]
  adversary/shell.ts: [shelled]
  checkers/byzantine/correct.ts: [ofCorrect]
  checkers/byzantine/no-equivocation.ts: [SlotStatement, Word, noEquivocation]
  checkers/byzantine/one-value-learned.ts: [oneValueLearned]
  checkers/byzantine/unforged.ts: [unforged]
  checkers/linearizability/fold.ts: [linearizability, LinearizabilityMemory]
  cluster/circumstances.ts: [clientsOf, serversOf]
  cluster/cluster.ts: [Cluster, defaultCeilings, defaultRunLimits, startCluster]
  cluster/code-host.ts: [CodeHost, Instance]
  cluster/condition.ts: [Condition, valueAt]
  cluster/fleet.ts: [fastMachine]
  cluster/held-node.ts: [Birth, HeldNode, OpenNode, isSleep]
  cluster/hosted-node.ts: [HostedNode, NodeInit, OpenNode, isSleep]
  cluster/judge.ts: [Judge]
  cluster/scenario.ts: [Convergence, ProtocolView, Scenario, ScriptStep]
  cluster/simulation.ts: [Run, hasFailed, runOf, runScenario]
  cluster/stages.ts: [ServerSnapshot, describeStages]
  cluster/stations.ts: [Standing, stationsOf]
  cluster/step-limits.ts: [countCopy]
  explore/model.ts: [ForgedMessage, Goal, Lie, Possibility, Stale]
  kernel/layered-record.ts: [LayeredRecord, lookUp, withEntry]
  kernel/mutable.ts: [Mutable]
  kernel/plain.ts: [canonicalText, frozenCopy, isEqual, isRecord, thawedCopy, isObject]
  kernel/random.ts: [Random, randomFor, shuffled]
  kernel/short.ts: [short]
  localize/events/key-events.ts: [selectEventfulSteps, storyOfAttack, storyOfEvidence]
  localize/events/value-history.ts: [historyOf]
  network/network.ts: [calmNetwork]
  node/behaviour.ts: [Adversaries, Behaviour, Lies, behaviourKinds]
  node/eventually.ts: [Eventually, andThen, requireSynchronous]
  node/kv.ts:
    [KvError, KvOperation, KvOutcome, KvReply, KvRequest, errorCodes, isDenial, isKvRequest, isResultCode, requestIdOf]
  node/node.ts:
    [
      Context,
      Message,
      Milliseconds,
      NodeEvent,
      NodeId,
      NodeProgram,
      NotWrittenYet,
      RequestId,
      RpcTimeout,
      isClient,
      isMessage,
    ]
  node/plain.ts: [Plain, copyOf]
  node/replies-as-messages.ts: [sendRepliesAsMessages, senderOfEvent]
  node/signing.ts: [Signed, SigningContext]
  node/timing.ts: [electionTiming, resetElectionTimer]
  node/with-instead.ts: [withInstead]
  node/with-overrides.ts: [withOverrides]
  protocol/define.ts: [defineFactory, defineFormatter, defineStallExplainer, defineView]
  protocol/diagram-adapter.ts:
    [Cell, DiagramAdapter, EraOf, EraRole, LogRow, MessageToken, NodeSummary, formatIfDefined]
  protocol/entry-spans.ts: [Entry, formatEntryRange, spansOf]
  protocol/kit.ts: [HandPlay, LoadedModule, Parts, ProtocolKit]
  protocol/known.ts: [checkersNamed, kitOf, useProtocols]
  protocol/look.ts: [Cell, EraOf, Look, Standing, seen]
  protocol/lore.ts: [Lore, StepEvent]
  protocol/node-factory.ts: [LoadedModule, ManualPlaySetup, NodeFactory, Parts]
  protocol/observations.ts: [ObservationInput, ObservationSite, TestTrace, TraceReader, WrongRow, readAll]
  protocol/protocol.ts: [Presentation, Protocol, ProtocolDefinition, normalizeProtocol]
  protocol/readings.ts: [Place, Shown, TestTrace, TraceReader, WrongRow, readAll]
  protocol/registry.ts:
    [
      checkersNamed,
      isComparableWithReference,
      isWholeNodeTask,
      knownCheckers,
      nodeFactoryOf,
      playableTasks,
      taskOf,
      useProtocols,
    ]
  protocol/stall.ts:
    [
      Content,
      Delivery,
      FinalNode,
      LabelledMessage,
      StalledRun,
      StuckNode,
      TimedDelivery,
      describeReceived,
      describeSent,
      labelByType,
      listSenders,
      sinceRestart,
      withoutRepeats,
      lastUnanswered,
      ClientRequest,
    ]
  protocol/trace-formatter.ts: [StepEvent, TraceFormatter]
  protocol/value-differences.ts: [describeDifferences]
  signing/digest.ts: [digest]
  signing/signed-content.ts: [signedWithin]
  signing/simulated.ts: [simulatedSigner]
  suite/bench-program.ts: [benchProgram, boundIn]
  suite/bench.ts: [Call]
  suite/code-host.ts: [CodeHost, Instance]
  suite/counted-seeds.ts: [CountedSeeds]
  suite/culprits.ts: [culpritsIn]
  suite/failed-run.ts: [failOver, failWithRun, encodeTraceTail]
  suite/fixture-program.ts: [bindExport, fixtureProgram]
  suite/fixture.ts: [Call]
  suite/fuzz/dimensions.ts: [commonDimensions]
  suite/fuzz/generators.ts: [drawCluster, drawCounter, drawList, drawSubset, edgeValues]
  suite/fuzz/space.ts: [ConfigurationSpace, Dimension, Level, Settings]
  suite/holder.ts: [Holder, Instance]
  suite/instrument.ts: [callInstrument]
  suite/key-events.ts: [selectEventfulSteps]
  suite/mismatch.ts: [Mismatch, mismatch, splitMessage, toJudgeResult, withJudge]
  suite/outcome.ts: [FailedRow, Failure, Measurement, NO_PROGRESS, Reach]
  suite/problem.ts: [CheckResult, Mismatch, Problem, messageOf, splitProblem]
  suite/row.ts: [CallOutcome, Placeholder, Row, RowStep, Stand, StepOutcome, describeRow]
  suite/script.ts: [connect, crash, note, release, restart, say, wait]
  suite/session.ts: [Session, TestFailure]
  suite/steps.ts: [findWrongStep, inSteps]
  suite/table.ts: [runRow]
  suite/test-failure.ts: [TestFailure, failWithFault]
  telling/describe.ts: [describeMessage, describeReply, describeRequest]
  telling/narrate-kv.ts: [describeKvReply, describeOperation]
  telling/narrate.ts: [schedule]
  telling/reach.ts: [reachOf]
  trace/checker.ts: [Broken, Checker, Rule, Violation]
  trace/define-checker.ts: [CheckerDefinition, defineChecker]
  trace/events.ts: [Departure, EmittedEffect, StateCopy, TraceEvent, isFaultEvent]
  trace/subject.ts: [Subject, copiesOf, membersNamed, membersOf, presenceOf]
  trace/trace.ts: [digestOf]
  trace/typed-events.ts:
    [
      ApplyEffect,
      BeginEvent,
      Emission,
      ProtocolTypes,
      ReplyEffect,
      SendEffect,
      StepEvent,
      TypedEffect,
      TypedEvent,
      WrittenEvent,
      emissionEvent,
      emissionOf,
      sendsIn,
    ]
  transcript/describe.ts: [describeDisk, describeMessage, describeReply, describeRequest, describeClientReply]
  transcript/narrate-kv.ts: [describeKvReply, describeOperation]
  transcript/narrate.ts: [summarizeRun]
  transcript/reach.ts: [reachOf]
  protocol/obstacle.ts: [findLostQuorum, LiveNodes, Obstacle]
  protocol/value-text.ts: [inlineValue, fittedText, keyText, valueText]
  cluster/step-observer.ts: [stepObserver]
  protocol/stage.ts: [RunSetup]
  protocol/diff-values.ts: [absent, diffValues, orUndefined, Difference, Member]
  localize/events/evidence.ts: [Evidence]
  localize/events/timeline.ts: [Timeline]
  localize/findings.ts: [Story]
  localize/attempt.ts: [attempt]
# The released names of the other tests are in workbook/reworded-tests.json.
tasks:
  task-01-log-replication:
    file: log-replication.ts
    designs: [reference, conflict-hints, heartbeat-only, pipelined, sent-ahead, stop-and-wait]
  task-02-log-matching:
    file: log-matching.ts
    designs: [reference, answers-last, async-persist, last-entry, rebuilt-array, spliced-array]
  task-03-commitment:
    file: commitment.ts
    designs: [reference, ascending-scan, bisection, descending-scan, followers-alone]
  task-04-state-machine:
    file: state-machine.ts
    designs: [reference, bare-object, copy-on-write, one-by-one, single-drain, supplied-helpers]
  task-05-election-restriction:
    file: election.ts
    designs: [reference, asked-by-rpc, async-persist, awaited-polls, pre-vote, sticky, votes-by-term]
  task-06-live-commitment:
    file: live-commitment.ts
    designs: [reference, heartbeat-only, loop-per-peer, quorum-helper, self-handling-branches, short-lock, told-at-once]
  task-07-apply-channel:
    file: apply-channel.ts
    designs: [reference, async-iterator, at-once, bounded-queue, callback-push, endless-poll, polled-queue]
  task-08-no-op:
    file: no-op.ts
    designs: [reference, after-applying, own-record, zero-delay]
  task-09-snapshots:
    file: snapshots.ts
    designs: [reference, chunks, cut-later, serialised-text, trailing-entries, two-writes]
  task-10-linearizable-kv:
    file: linearizable-kv.ts
    designs: [reference, event-client, forwarding, lease-reads, never-fails, read-index, follower-reads]
  task-11-paxos-prepare:
    file: paxos-prepare.ts
    designs: [reference, asked-by-rpc, silent-tuples, whole-numbers]
  task-12-paxos-accept:
    file: paxos-accept.ts
    designs: [reference, asked-by-rpc, only-promisers, own-ballot-only]
  task-13-paxos-safety:
    file: paxos-safety.ts
    designs: [reference, depth-first, layers, safe-votes, cast-votes, short]
  task-14-multi-paxos:
    file: multi-paxos.ts
    designs: [reference, asked-by-rpc, by-batches, decided-at-once, one-at-a-time, slot-by-slot, thrifty]
  task-15-raft-vs-multi-paxos:
    file: comparison.ts
    designs: [reference, by-kinds, one-pass, slow-disks, without-helpers]
  task-16-byzantine-faults:
    file: byzantine-faults.ts
    designs: [reference, automaton, rules, timed]
  task-17-pbft:
    file: pbft.ts
    designs: [reference, certificates, implicit-votes, primary-prepares]
  task-18-equivocation:
    file: equivocation.ts
    designs: [reference, audit, gossip, shunning, timed-audit]
  task-19-fault-threshold:
    file: fault-threshold.ts
    designs: [reference, enumeration, formula, search]
  task-20-tendermint:
    file: tendermint.ts
    designs: [reference, awaited-writes, locked-first, replayed-log]
  lock-service:
    file: lock-service.ts
    designs: [reference, counter-per-lock, reducer]
  membership:
    file: membership.ts
    designs: [reference, all-rounds, lowest-limits]
  view-change:
    file: view-change.ts
    designs: [reference, full-log, ranking]
  viewstamped:
    file: viewstamped.ts
    designs: [reference, inbox, per-peer]
  whole-raft:
    file: whole-raft.ts
    designs: [reference, handlers, pre-vote, rpc-loops, ticks, follower-reads]
    tests:
      - elects a leader and keeps it while nothing fails
      - replaces a leader that is cut off
      - needs one vote each from a majority, in the current term
      - has one leader per term under partitions and lost messages
      - executes requests and applies them on every server
      - repairs the logs of servers that were cut off
      - elects only a server that has every committed entry
      - does not commit an entry of an earlier term by counting its copies
      - is not misled by late and duplicated messages
      - applies the same entries everywhere under partitions and lost messages
      - recovers its data after a restart
      - remembers its term and its vote
      - keeps every entry that it has acknowledged
      - applies the same entries everywhere under crashes and partitions
      - executes a retried request only once
      - gives no wrong reply when the leader changes
      - stays linearizable with retries under crashes and partitions
      - keeps its durable state small
      - recovers and catches up from snapshots
      - stays linearizable with snapshots under crashes and partitions
