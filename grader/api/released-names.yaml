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
  grade solution: [design, reveal, json, step]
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
  grade dev outcomes: []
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
tasks:
  task-01-log-replication:
    file: log-replication.ts
    designs: [reference, conflict-hints, heartbeat-only, pipelined, sent-ahead, stop-and-wait]
    tests:
      - starts each leadership knowing nothing about its followers
      - stamps a client's command with its own term
      - names the entry before the ones it sends
      - looks further back after a refusal
      - counts what the answered request carried
      - lets no late reply undo progress
      - heeds the terms of requests and replies
      - brings every follower of Figure 7 to its own log
      - does not count what it appended after it had asked
      - survives many refusals from an empty follower
      - counts no success of an earlier leadership
      - replicates through loss, duplication, delay and pauses
      - brings an empty follower up in every order of messages
      - replicates two entries to one follower in every order of messages
  task-02-log-matching:
    file: log-matching.ts
    designs: [reference, answers-last, async-persist, last-entry, rebuilt-array, spliced-array]
    tests:
      - refuses earlier leaders and follows current ones
      - compares the previous entry by index and by term
      - checks a heartbeat like any other message
      - keeps entries that a late, shorter message leaves out
      - deletes a conflicting entry and all that follow it
      - commits only what the message has verified
      - writes to disk before it answers
      - brings every follower of Figure 7 to the leader's log
      - loses no committed entry to messages that arrive late
      - never commits a tail that the leader has not verified
      - has on disk what it has confirmed
      - keeps the logs matching through crashes and partitions
      - keeps what it has confirmed, in every order of messages
      - replaces a tail that conflicts, in every order of messages
  task-03-commitment:
    file: commitment.ts
    designs: [reference, ascending-scan, bisection, descending-scan, followers-alone]
    tests:
      - finds the highest index that a majority holds
      - needs more than half, in clusters of any size
      - compares indices as numbers
      - counts the leader once, with what is on its own disk
      - commits nothing of an earlier term by counting its copies
      - commits earlier entries along with one of its own term
      - never takes commitIndex back
      - survives Figure 8 when the old entry is overwritten
      - survives Figure 8 when the new entry comes in time
      - commits nothing that the leader's own crash could undo
      - keeps every committed entry through crashes and partitions
      - commits no sooner and no later than a majority holds the entry
      - loses no committed entry in four terms, whatever is lost
  task-04-state-machine:
    file: state-machine.ts
    designs: [reference, bare-object, copy-on-write, one-by-one, single-drain, supplied-helpers]
    tests:
      - gives every operation its result
      - compares values, however they are written
      - answers what can't be done, and goes on
      - refuses an entry that is not due
      - applies what is committed, in order, and nothing else
      - has one digest for the same contents, and another for others
      - shares nothing with the log or with its callers
      - answers nobody by itself
      - applies nothing that another leader replaces
      - rebuilds the same machine after a crash
      - applies each entry once, however slow the machine is
      - leaves the answers to those who were asked
      - keeps the replicas alike through crashes and partitions
      - applies three entries in order, in every order of events
  task-05-election-restriction:
    file: election.ts
    designs: [reference, asked-by-rpc, async-persist, awaited-polls, pre-vote, sticky, votes-by-term]
    tests:
      - compares the last terms first, and then the lengths
      - votes as the servers of Figures 7 and 8 would
      - gives one vote a term
      - adopts a later term, whatever becomes of the vote
      - writes its vote to disk before it answers
      - counts servers, not answers
      - elects a leader where all logs are equal
      - never elects a second leader in a term
      - keeps its vote through a crash and through a slow write
      - stands for election though another keeps asking in vain
      - puts its own election off when it has given its vote
      - recovers from crashes and flapping partitions with nothing lost
      - elects nobody who lacks a committed entry
      - elects one leader a term, in every order of messages
  task-06-live-commitment:
    file: live-commitment.ts
    designs: [reference, heartbeat-only, loop-per-peer, quorum-helper, self-handling-branches, short-lock, told-at-once]
    tests:
      - answers the client whose entry was applied
      - tells no client the result of another entry
      - tells waiting clients the truth when it steps down
      - commits when a majority holds the entry, and not before
      - commits in one round trip while two of five are cut off
      - waits for no follower that is slow or paused
      - keeps its heartbeats going while answers are missing
      - acknowledges nothing that could still be lost
      - uses no answer of an earlier leadership
      - answers every client, whoever leads in the end
      - goes on through partitions, crashes, pauses and slow disks
      - commits and answers rightly in every order of replies
      - carries nothing over from one leadership to the next
  task-07-apply-channel:
    file: apply-channel.ts
    designs: [reference, async-iterator, at-once, bounded-queue, callback-push, endless-poll, polled-queue]
    tests:
      - applies what is committed, and answers who waits for it
      - executes a request once, however often it is in the log
      - never executes a request after a later one
      - keeps the sessions with the replicated state
      - tells no client the result of another entry
      - tells waiting clients the truth when it steps down
      - confirms entries at once while the machine is busy
      - holds no elections because of a slow machine
      - applies each entry once and in order, however slow the machine is
      - knows a retry that comes to another leader
      - comes to the same again after a crash in the middle of a batch
      - answers every client, whoever leads in the end
      - keeps machines and sessions alike through crashes and partitions
      - applies three entries in order, in every order of events
      - answers rightly in every order of a step-down, retries and turns of the machine
  task-08-no-op:
    file: no-op.ts
    designs: [reference, after-applying, own-record, zero-delay]
    tests:
      - adds one entry of its own term, and writes it
      - adds an entry that does nothing
      - adds it once a term, however many votes come
      - commits nothing by winning
      - serves no read before it has committed an entry of its own term
      - serves reads from then on
      - commits what earlier leaders left, with no client asking
      - survives Figure 8 with a no-op in each term
      - gives no read index that misses what was committed
      - adds one no-op a term when votes come late and twice
      - keeps every rule through crashes and partitions
      - loses no committed entry in four terms, whatever is lost
      - adds one no-op and serves only sound reads, in every order of votes
  task-09-snapshots:
    file: snapshots.ts
    designs: [reference, chunks, cut-later, serialised-text, trailing-entries, two-writes]
    tests:
      - finds every entry by its index, whatever was cut off
      - takes a snapshot of what is applied, and of nothing else
      - cuts off what a snapshot includes, and nothing else
      - sends its snapshot to whom the log no longer reaches
      - sees of AppendEntries what its log can be compared with
      - takes over the snapshot of the current leader
      - loses nothing that goes beyond the snapshot
      - knows what a peer holds by the snapshot that it has taken
      - keeps a bounded log, and restarts from its snapshot
      - brings back a server that has missed what was cut off
      - keeps what was confirmed when a snapshot comes late
      - has the snapshot on disk before the log is cut
      - labels a snapshot with what is in it, while entries are applied
      - executes no request again that a snapshot has seen
      - installs a snapshot and takes entries, in every order
  task-10-linearizable-kv:
    file: linearizable-kv.ts
    designs: [reference, event-client, forwarding, lease-reads, never-fails, read-index]
    tests:
      - turns requests into commands of the client’s session
      - answers no read from one server’s memory alone
      - tells a client what became of its command
      - says for certain only what is certain
      - specifies the register, one operation at a time
      - reads nothing stale from a server that is cut off
      - confirms its leadership after a read has come, not before
      - serves no read when another server may lead, however fast the clocks run
      - leaves open what may still take effect when leadership is lost
      - executes an operation once, however often its client asks
      - stays in doubt when the first attempt had no answer
      - records what nobody answered as unknown
      - goes on with a majority, and comes together again
      - is linearizable whatever happens
      - is linearizable in every order of events
  task-11-paxos-prepare:
    file: paxos-prepare.ts
    designs: [reference, asked-by-rpc, silent-tuples, whole-numbers]
    tests:
      - can tell which of two ballots is higher
      - makes ballots that nobody else makes
      - begins with a new ballot, and asks the acceptors
      - promises what is higher, and nothing that is lower
      - tells with its promise what it has accepted
      - writes its promise to disk before it answers
      - counts acceptors, and for one ballot
      - tries again above the ballot that refused it
      - uses no ballot twice, crash or not
      - keeps its promise through a crash and through a slow write
      - proposes with a majority behind it, and never against it
      - gets a value chosen, though it is refused and not heard
      - agrees through crashes, lost messages and rivals
      - lets two proposers choose one value, in every order of messages
      - remembers its promises and its ballots, wherever it crashes
  task-12-paxos-accept:
    file: paxos-accept.ts
    designs: [reference, asked-by-rpc, only-promisers, own-ballot-only]
    tests:
      - proposes the value of the highest ballot it is told of
      - takes any value for a value
      - asks for one value under its ballot
      - accepts unless a higher ballot was promised
      - promises what it accepts
      - writes what it accepts to disk before it answers
      - learns what a majority has accepted under one ballot
      - leaves a chosen value alone, whoever proposes next
      - carries on the value of the highest ballot
      - learns nothing before it is chosen
      - has on disk what it has accepted
      - comes to a choice, and every proposer learns it
      - agrees through crashes, lost messages and rivals
      - chooses one value, in every order of messages
      - keeps to it with a third ballot, in every order of messages
  task-13-paxos-safety:
    file: paxos-safety.ts
    designs: [reference, depth-first, layers, safe-votes, cast-votes, short]
    tests:
      - sees where a promise or a ballot’s one value is broken
      - sees proposals that no majority makes safe
      - sees a second choice, whatever has been overwritten
      - counts the votes of a ballot, not of a value
      - asks for nothing that the rules don’t ask for
      - tells which acceptors forced a value
      - judges what a cluster has done
      - judges what a cluster could not have done
      - finds what two ballots can break
      - finds what it takes three ballots to break
      - accuses no protocol that is correct
      - certifies the nodes of tasks 11 and 12
  task-14-multi-paxos:
    file: multi-paxos.ts
    designs: [reference, asked-by-rpc, by-batches, decided-at-once, one-at-a-time, slot-by-slot, thrifty]
    tests:
      - prepares every open slot at once
      - promises for all slots, and tells of each
      - proposes the highest ballot’s value in each slot, under its own
      - fills holes with no-ops
      - goes through phase 1 once
      - leads by a majority for this very ballot, until it hears of a higher one
      - accepts slot by slot, under one promise
      - executes what is chosen in the order of the slots
      - executes a request once, in however many slots it lies
      - takes nothing for chosen that was accepted under another ballot
      - settles what a dead leader has left open
      - stops when another leads
      - brings everybody to the same log
      - executes once what a client asks twice
      - agrees through crashes, lost messages and rivals
      - chooses one value a slot, in every order of messages
  task-15-raft-vs-multi-paxos:
    file: comparison.ts
    designs: [reference, by-kinds, one-pass, slow-disks, without-helpers]
    tests:
      - tells what Raft’s messages are for
      - tells what Multi-Paxos’s messages are for
      - finds entries and attempts in messages
      - measures what entries cost while one leader leads
      - measures a change of leaders up to its first new commit
      - runs both stacks under the same conditions, from every seed
      - counts what entries cost as they were sent
      - counts a change of leaders to its end
      - counts what a change brings where much is left open
      - sums up all of the runs
      - claims what follows from the data
      - claims nothing that another seed disproves
      - counts proxies, and calls them so
      - follows n and u wherever they go
  task-16-byzantine-faults:
    file: byzantine-faults.ts
    designs: [reference, automaton, rules, timed]
    tests:
      - calls silence a crash, and no more
      - blames no node for what the network does
      - takes two signed words for one place for a lie, and nothing less
      - knows a forgotten promise from a crash
      - says what a protocol is made for
      - lets out what each behaviour says
      - makes a lost message of a flipped bit
      - breaks Election Safety with one liar of three
      - breaks Leader Completeness with one liar of three
      - breaks the agreement of Paxos with one liar of three
      - lies so that whoever trusts believes it
      - leaves PBFT’s agreement alone, whatever it does
      - classifies every short history
  task-17-pbft:
    file: pbft.ts
    designs: [reference, certificates, implicit-votes, primary-prepares]
    tests:
      - gives each request that its client has signed a number
      - accepts a pre-prepare if all of it is in order
      - keeps to the first pre-prepare of a number
      - is prepared by matching prepares of 2f backups
      - counts votes for one digest at one place
      - counts a vote for whoever has signed it
      - is committed when it is prepared, with 2f + 1 commits
      - keeps what comes early
      - executes in the order of the numbers
      - executes a request once, and replies to its client
      - waits for f + 1 equal replies
      - serves its clients, and all replicas come to the same
      - goes on while a backup is silent or slow
      - goes on while a backup lies
      - agrees, whatever the primary tells whom
      - executes in the same order everywhere, however late the messages come
      - gives its clients no result that is a lie
      - bears a primary that says anything, in every order of messages
  task-18-equivocation:
    file: equivocation.ts
    designs: [reference, audit, gossip, shunning, timed-audit]
    tests:
      - takes two digests for one place as evidence
      - accuses nobody who has given one word a place
      - believes signatures, and nothing else
      - keeps the first ballot, whatever comes after it
      - judges evidence by itself
      - lets certificates decide, and no plurality
      - counts as before when somebody is accused
      - accuses nobody while all go by the rules
      - brings both halves together when the primary tells two stories
      - tells everybody what one replica has found out
      - accuses no correct replica, whatever a liar makes up
      - goes on, and agrees, beside whoever contradicts itself
      - agrees when somebody is accused and somebody is slow
      - bears a primary that says anything, and finds it out
  task-19-fault-threshold:
    file: fault-threshold.ts
    designs: [reference, enumeration, formula, search]
    tests:
      - tells how many faults so many replicas bear
      - names the quorums of some sizes
      - names no quorum where there is none
      - sees which quorums are safe, and shows why others aren’t
      - sees which quorums are live, and shows who stops others
      - knows in which models the bound holds
      - splits those whose quorums are too small
      - stops those whose quorums are too large
      - finds no attack where there is none
      - names quorums that bear liars and silence
      - is right about all sizes up to 13
      - is right about every quorum of up to eight
      - names a quorum that bears an attacker who tries everything
  task-20-tendermint:
    file: tendermint.ts
    designs: [reference, awaited-writes, locked-first, replayed-log]
    tests:
      - proposes in its turn
      - prevotes what is proposed, once a round
      - keeps to what it has locked
      - lets go of it when more than two thirds have
      - locks and precommits what more than two thirds have prevoted
      - counts voting power, strictly more than two thirds
      - decides what more than two thirds have precommitted in one round
      - decides in whichever round that was
      - tries every rule, whatever comes last
      - goes on to the next round, or to where the others are
      - ignores a timeout of another place
      - writes what it signs to disk before it sends it
      - decides height after height, whoever is faulty
      - decides once the network is calm again
      - keeps to its lock, whatever is proposed
      - decides by the votes of one round, whichever that is
      - is the same validator after a restart
      - says again after a restart what may never have left
      - bears whatever a faulty proposer says of what is locked
      - never votes twice, wherever it crashes
  lock-service:
    file: lock-service.ts
    designs: [reference, counter-per-lock, reducer]
    tests:
      - grants a lock to one client at a time
      - raises the token with every grant
      - answers a retry as it did the first time
      - ends a lease only by an expire entry for it
      - reports a lease when its time has passed
      - refuses outdated tokens at the storage server
      - keeps tokens and values through a storage crash
      - loses no update when a holder pauses
      - survives lost replies, dead holders and new leaders
      - keeps every rule through random faults
      - loses no update in any order of an expiry, a late write and a crash
  membership:
    file: membership.ts
    designs: [reference, all-rounds, lowest-limits]
    tests:
      - uses the latest configuration in the log
      - stores the configuration as of the snapshot
      - counts a majority of the members, and nobody else
      - campaigns unless its removal is committed
      - ignores vote requests only while a leader is active
      - removes a server, and replies once that is committed
      - adds a server once it has caught up
      - carries out one change at a time
      - starts no change before it has committed in its term
      - leads until its own removal is committed
      - grows from one server and replaces its founder
      - keeps the right configuration through truncation, snapshots and restarts
      - is not disrupted by a removed server, and votes for a new one
      - loses no entry when two leaders start different changes
      - keeps every rule through random changes and faults
      - stays safe in every order of competing changes
  view-change:
    file: view-change.ts
    designs: [reference, full-log, ranking]
    tests:
      - reports its checkpoint and every certificate
      - accepts a VIEW-CHANGE only with complete proofs
      - proposes the latest prepared requests, and fills the gaps
      - accepts a NEW-VIEW only if it follows from a quorum
      - leaves a view on a timeout or with f + 1 others
      - starts and enters each view once
      - starts its timer with a quorum, and doubles it
      - replaces faulty primaries, even two in a row
      - carries committed requests into the new view
      - lets no faulty replica take over
      - agrees despite random delays and lies
      - keeps a committed request in every order of a lying view change
  viewstamped:
    file: viewstamped.ts
    designs: [reference, inbox, per-peer]
    tests:
      - joins a view change, and reports its whole log
      - starts the view from the most recent log
      - replaces its log only when it enters a later view
      - answers a recovery only in normal status
      - takes no part while it recovers
      - recovers from f + 1 fresh responses and the latest primary
      - discards the promises of a replica that has restarted
      - keeps committed operations through view changes
      - recovers without losing what it acknowledged
      - keeps every rule through random crashes and partitions
      - loses no operation in any order of view changes and a restart
  whole-raft:
    file: whole-raft.ts
    designs: [reference, handlers, pre-vote, rpc-loops, ticks]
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
