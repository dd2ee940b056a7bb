import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L15-EMPTY-AS-REPLICATION',
    edits: [{ find: "requestType === 'AppendEntries' || ", replace: '' }],
  },
  {
    mistake: 'L15-EMPTY-AS-REPLICATION',
    design: 'by-kinds',
    edits: [
      { find: "(Array.isArray(request['entries']) && request['entries'].length > 0)", replace: "'entries' in request" },
    ],
  },
  {
    mistake: 'L15-EMPTY-AS-REPLICATION',
    edits: [
      {
        find: "requestType === 'AppendEntries' || requestType === 'decide'",
        replace: "requestType === 'AppendEntries'",
      },
    ],
  },
  {
    mistake: 'L15-EMPTY-AS-REPLICATION',
    edits: [
      {
        find: "return mayBeEmpty && !requestHasEntries ? 'heartbeat' : 'replication';",
        replace: "return 'replication';",
      },
    ],
  },

  {
    mistake: 'L15-HEARTBEATS',
    step: 3,
    design: 'without-helpers',
    edits: [
      {
        find: "messagesOfKind('replication', phase, adapter);",
        replace:
          "[...messagesOfKind('replication', phase, adapter), ...(trace.spec.stack === 'raft' ? messagesOfKind('heartbeat', phase, adapter) : [])];",
      },
    ],
  },
  {
    mistake: 'L15-HEARTBEATS',
    edits: [{ find: "if (requestType === 'heartbeat') return 'heartbeat';", replace: '' }],
  },
  {
    mistake: 'L15-HEARTBEATS',
    design: 'one-pass',
    edits: [
      {
        find: "        return entries.length > 0 ? 'replication' : 'heartbeat';",
        replace: "        return sent.request || entries.length > 0 ? 'replication' : 'heartbeat';",
      },
    ],
  },
  {
    mistake: 'L15-HEARTBEATS',
    design: 'slow-disks',
    edits: [
      {
        find: "{ prepare: 'election', heartbeat: 'heartbeat', decide: ({ slot }) => slot !== undefined }",
        replace: "{ prepare: 'election' }",
      },
    ],
  },

  {
    mistake: 'L15-FETCH-AS-HEARTBEAT',
    edits: [
      { find: "requestType === 'decide'", replace: "requestType === 'decide' || requestType === 'InstallSnapshot'" },
    ],
  },
  {
    mistake: 'L15-FETCH-AS-HEARTBEAT',
    edits: [
      {
        find: "requestType === 'AppendEntries' || requestType === 'decide'",
        replace: "requestType === 'AppendEntries' || requestType === 'decide' || requestType === 'catchUp'",
      },
    ],
  },
  {
    mistake: 'L15-FETCH-AS-HEARTBEAT',
    edits: [
      {
        find: "requestType === 'AppendEntries' || requestType === 'decide'",
        replace:
          "requestType === 'AppendEntries' || requestType === 'decide' || requestType === 'catchUp' || requestType === 'InstallSnapshot'",
      },
    ],
  },

  {
    mistake: 'L15-REPLY-KIND',
    edits: [
      {
        find: 'const { requestType, requestHasEntries } = readMessage(sent);',
        replace: 'const { requestType, entries } = readMessage(sent);\nconst requestHasEntries = entries.length > 0;',
      },
    ],
  },
  {
    mistake: 'L15-REPLY-KIND',
    edits: [
      {
        find: 'const { requestType, requestHasEntries } = readMessage(sent);',
        replace: 'const { requestType, entries } = readMessage(sent);',
      },
      {
        find: "return mayBeEmpty && !requestHasEntries ? 'heartbeat' : 'replication';",
        replace:
          "return entries.length > 0 || requestType === 'InstallSnapshot' || requestType === 'catchUp' ? 'replication' : 'heartbeat';",
      },
    ],
  },
  {
    mistake: 'L15-REPLY-KIND',
    edits: [
      {
        find: 'const { requestType, requestHasEntries } = readMessage(sent);',
        replace:
          "const { requestType, requestHasEntries } = readMessage(sent);\nif (readMessage(sent).isReply) return 'heartbeat';",
      },
    ],
  },
  {
    mistake: 'L15-REPLY-KIND',
    edits: [
      {
        find: 'const { requestType, requestHasEntries } = readMessage(sent);',
        replace:
          "const { requestType, requestHasEntries } = readMessage(sent);\nif (readMessage(sent).isReply) return 'replication';",
      },
    ],
  },

  {
    mistake: 'L15-ELECTION-TYPE',
    edits: [
      { find: "requestType === 'RequestVote' || requestType === 'prepare'", replace: "requestType === 'RequestVote'" },
    ],
  },
  {
    mistake: 'L15-ELECTION-TYPE',
    edits: [
      { find: "requestType === 'RequestVote' || requestType === 'prepare'", replace: "requestType === 'prepare'" },
    ],
  },
  {
    mistake: 'L15-ELECTION-TYPE',
    edits: [
      { find: "requestType === 'RequestVote' || requestType === 'prepare'", replace: "requestType === 'RequestVote'" },
      {
        find: "requestType === 'AppendEntries' || requestType === 'decide'",
        replace: "requestType === 'AppendEntries' || requestType === 'decide' || requestType === 'prepare'",
      },
    ],
  },
  {
    mistake: 'L15-ELECTION-TYPE',
    edits: [
      { find: "requestType === 'RequestVote' || requestType === 'prepare'", replace: "requestType === 'prepare'" },
      {
        find: "requestType === 'AppendEntries' || requestType === 'decide'",
        replace: "requestType === 'AppendEntries' || requestType === 'decide' || requestType === 'RequestVote'",
      },
    ],
  },

  {
    mistake: 'L15-PROMISE-AS-REPLICATION',
    edits: [
      {
        find: 'const { requestType, requestHasEntries } = readMessage(sent);',
        replace:
          "const { requestType, requestHasEntries } = readMessage(sent);\nif (readMessage(sent).entries.length > 0) return 'replication';",
      },
    ],
  },

  {
    mistake: 'L15-DECIDE-AS-HEARTBEAT',
    edits: [
      {
        find: "return mayBeEmpty && !requestHasEntries ? 'heartbeat' : 'replication';",
        replace:
          "if (requestType === 'decide') return 'heartbeat';\nreturn mayBeEmpty && !requestHasEntries ? 'heartbeat' : 'replication';",
      },
    ],
  },

  {
    mistake: 'L15-PRE-VOTE-KIND',
    edits: [
      {
        find: 'const { requestType, requestHasEntries } = readMessage(sent);',
        replace:
          "const { requestType, requestHasEntries } = readMessage(sent);\nif (readMessage(sent).isPreVote) return 'heartbeat';",
      },
    ],
  },

  {
    mistake: 'L15-PRE-VOTE-ATTEMPT',
    edits: [{ find: ' && !isPreVote', replace: '' }],
  },

  {
    mistake: 'L15-REPLY-ATTEMPT',
    edits: [{ find: ' && !isReply', replace: '' }],
  },
  {
    mistake: 'L15-REPLY-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply && !isPreVote ? stamp : undefined",
        replace: "purposeOf(sent) === 'election' ? stamp : undefined",
      },
    ],
  },
  {
    mistake: 'L15-REPLY-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply && !isPreVote ? stamp : undefined",
        replace: "purposeOf(sent) === 'election' && !(isReply && isPreVote) ? stamp : undefined",
      },
    ],
  },
  {
    mistake: 'L15-REPLY-ATTEMPT',
    edits: [{ find: ' && !isReply', replace: " && (!isReply || readMessage(sent).requestType === 'RequestVote')" }],
  },
  {
    mistake: 'L15-REPLY-ATTEMPT',
    edits: [{ find: ' && !isReply', replace: " && (!isReply || readMessage(sent).requestType === 'prepare')" }],
  },

  {
    mistake: 'L15-ANY-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply && !isPreVote ? stamp : undefined",
        replace: '!isReply && !isPreVote ? stamp : undefined',
      },
    ],
  },
  {
    mistake: 'L15-ANY-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply",
        replace: "(purposeOf(sent) === 'election' || readMessage(sent).requestType === 'AppendEntries') && !isReply",
      },
    ],
  },
  {
    mistake: 'L15-ANY-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply",
        replace: "(purposeOf(sent) === 'election' || readMessage(sent).requestType === 'accept') && !isReply",
      },
    ],
  },

  {
    mistake: 'L15-MISSED-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply && !isPreVote ? stamp : undefined",
        replace: "readMessage(sent).requestType === 'RequestVote' && !isReply && !isPreVote ? stamp : undefined",
      },
    ],
  },
  {
    mistake: 'L15-MISSED-ATTEMPT',
    edits: [
      {
        find: "purposeOf(sent) === 'election' && !isReply && !isPreVote ? stamp : undefined",
        replace: "readMessage(sent).requestType === 'prepare' && !isReply && !isPreVote ? stamp : undefined",
      },
    ],
  },

  {
    mistake: 'L15-NULL-ATTEMPT',
    edits: [{ find: '? stamp : undefined', replace: '? stamp : null' }],
  },

  {
    mistake: 'L15-REPLY-ENTRIES',
    edits: [
      {
        find: 'export const multiPaxos: ReplicatedLog = { kindOf(sent: Sent) { return purposeOf(sent); }, entriesIn(sent: Sent) { return readMessage(sent).entries;',
        replace:
          'export const multiPaxos: ReplicatedLog = {\nkindOf(sent: Sent) {\nreturn purposeOf(sent);\n},\nentriesIn(sent: Sent) {\nreturn readMessage(sent).isReply ? [] : readMessage(sent).entries;',
      },
    ],
  },
  {
    mistake: 'L15-REPLY-ENTRIES',
    edits: [
      {
        find: 'export const multiPaxos: ReplicatedLog = { kindOf(sent: Sent) { return purposeOf(sent); }, entriesIn(sent: Sent) { return readMessage(sent).entries;',
        replace:
          "export const multiPaxos: ReplicatedLog = {\nkindOf(sent: Sent) {\nreturn purposeOf(sent);\n},\nentriesIn(sent: Sent) {\nreturn purposeOf(sent) === 'replication' ? readMessage(sent).entries : [];",
      },
    ],
  },

  {
    mistake: 'L15-HARDCODED',
    design: 'without-helpers',
    edits: [{ find: 'replication.length / commands', replace: '(2 * (trace.spec.n - 1)) / trace.spec.tuning.batch' }],
  },
  {
    mistake: 'L15-HARDCODED',
    step: 4,
    design: 'without-helpers',
    edits: [
      {
        find: 'messages: messages.length,',
        replace: "messages: trace.spec.stack === 'raft' ? 4 * (trace.spec.n - 1) : 8,",
      },
    ],
  },
  {
    mistake: 'L15-HARDCODED',
    step: 5,
    design: 'without-helpers',
    edits: [
      { find: '(measures) => valueIn(measures, name)', replace: '() => typical[name] ?? 0' },
      {
        find: 'const proxyNames',
        replace:
          "const typical: Partial<Record<MetricName, number>> = { 'steady.messagesPerCommand': 8, 'steady.bytesPerCommand': 900, 'steady.heartbeatsPerCommand': 4, 'steady.roundTripsToCommit': 1, 'change.uncommitted': 5, 'change.messages': 14, 'change.entriesCarried': 9, 'change.electionsTried': 1, 'change.msToNewCommit': 250 };\n\nconst proxyNames",
      },
    ],
  },
  {
    mistake: 'L15-HARDCODED',
    edits: [
      {
        find: 'sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length',
        replace: 'roundTripMs > 0 ? 1 : 0',
      },
    ],
  },
  {
    mistake: 'L15-HARDCODED',
    design: 'one-pass',
    edits: [
      {
        find: 'roundTripsToCommit: ms / entries / this.#roundTripMs }',
        replace: 'roundTripsToCommit: ms / entries > this.#roundTripMs ? 1 : 1 }',
      },
    ],
  },
  {
    mistake: 'L15-HARDCODED',
    step: 5,
    design: 'slow-disks',
    edits: [
      {
        find: 'const samples = measured.map((item) => (item[phase] as',
        replace: "const samples = measured.map((item) => phase === 'change' ? 12 : (item[phase] as",
      },
    ],
  },
  {
    mistake: 'L15-HARDCODED',
    step: 4,
    design: 'slow-disks',
    edits: [{ find: '      messages: change.length,', replace: '      messages: 2 * (spec.n - 1) + 6,' }],
  },
  {
    mistake: 'L15-HARDCODED',
    step: 4,
    design: 'by-kinds',
    edits: [
      {
        find: '      entriesCarried: count(counted, ({ carried }) => carried.length),',
        replace: "      entriesCarried: trace.spec.stack === 'raft' ? 1 : 9,",
      },
    ],
  },

  {
    mistake: 'L15-ROUND-TRIP',
    edits: [{ find: 'tookMs / roundTripMs', replace: 'tookMs / 16' }],
  },
  {
    mistake: 'L15-ROUND-TRIP',
    edits: [
      {
        find: 'sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length',
        replace: 'sumBy(commits, ({ tookMs }) => tookMs) / commits.length',
      },
    ],
  },
  {
    mistake: 'L15-ROUND-TRIP',
    edits: [{ find: 'tookMs / roundTripMs', replace: 'tookMs / (roundTripMs / 2)' }],
  },
  {
    mistake: 'L15-ROUND-TRIP',
    edits: [{ find: 'tookMs / roundTripMs', replace: 'tookMs / (2 * roundTripMs)' }],
  },

  {
    mistake: 'L15-PER-COMMIT',
    edits: [{ find: 'sumBy(commits, (commit) => commit.commands)', replace: 'commits.length' }],
  },
  {
    mistake: 'L15-PER-COMMIT',
    edits: [{ find: 'replication.length / commands', replace: 'replication.length / commits.length' }],
  },
  {
    mistake: 'L15-PER-COMMIT',
    edits: [
      {
        find: 'sumBy(replication, ({ bytes }) => bytes) / commands',
        replace: 'sumBy(replication, ({ bytes }) => bytes) / commits.length',
      },
    ],
  },
  {
    mistake: 'L15-PER-COMMIT',
    edits: [{ find: 'heartbeats.length / commands', replace: 'heartbeats.length / commits.length' }],
  },

  {
    mistake: 'L15-PER-SUBMITTED',
    edits: [
      { find: '{ messages, commits }: RunPhase', replace: '{ messages, commits, submitted }: RunPhase' },
      { find: 'sumBy(commits, (commit) => commit.commands)', replace: 'submitted' },
    ],
  },

  {
    mistake: 'L15-OTHER-KINDS',
    edits: [{ find: "messages.filter(({ kind }) => kind === 'replication')", replace: 'messages' }],
  },
  {
    mistake: 'L15-OTHER-KINDS',
    edits: [
      {
        find: "messages.filter(({ kind }) => kind === 'replication')",
        replace: "messages.filter(({ kind }) => kind !== 'heartbeat')",
      },
    ],
  },
  {
    mistake: 'L15-OTHER-KINDS',
    edits: [
      {
        find: "messages.filter(({ kind }) => kind === 'replication')",
        replace: "messages.filter(({ kind }) => kind !== 'election')",
      },
    ],
  },
  {
    mistake: 'L15-OTHER-KINDS',
    edits: [
      {
        find: 'sumBy(replication, ({ bytes }) => bytes) / commands',
        replace: 'sumBy(messages, ({ bytes }) => bytes) / commands',
      },
    ],
  },
  {
    mistake: 'L15-OTHER-KINDS',
    edits: [{ find: 'replication.length / commands', replace: 'messages.length / commands' }],
  },

  {
    mistake: 'L15-ELECTIONS-AS-HEARTBEATS',
    edits: [
      {
        find: "messages.filter(({ kind }) => kind === 'heartbeat')",
        replace: "messages.filter(({ kind }) => kind !== 'replication')",
      },
    ],
  },

  {
    mistake: 'L15-NOT-PER-COMMAND',
    edits: [{ find: 'replication.length / commands', replace: 'replication.length' }],
  },
  {
    mistake: 'L15-NOT-PER-COMMAND',
    edits: [
      {
        find: 'sumBy(replication, ({ bytes }) => bytes) / commands',
        replace: 'sumBy(replication, ({ bytes }) => bytes)',
      },
    ],
  },
  {
    mistake: 'L15-NOT-PER-COMMAND',
    edits: [{ find: 'heartbeats.length / commands', replace: 'heartbeats.length' }],
  },

  {
    mistake: 'L15-BYTES-PER-MESSAGE',
    edits: [
      {
        find: 'sumBy(replication, ({ bytes }) => bytes) / commands',
        replace: 'sumBy(replication, ({ bytes }) => bytes) / replication.length',
      },
    ],
  },

  {
    mistake: 'L15-TIME-PER-COMMAND',
    edits: [
      {
        find: 'sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length',
        replace: 'sumBy(commits, ({ tookMs }) => tookMs) / commands / roundTripMs',
      },
    ],
  },

  {
    mistake: 'L15-TIME-NOT-MEAN',
    edits: [
      {
        find: 'sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length',
        replace: 'sumBy(commits, ({ tookMs }) => tookMs) / roundTripMs',
      },
    ],
  },

  {
    mistake: 'L15-ROUNDED',
    edits: [
      {
        find: 'sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length',
        replace: 'Math.round(sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length)',
      },
    ],
  },
  {
    mistake: 'L15-ROUNDED',
    edits: [
      {
        find: 'sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length',
        replace: 'Math.ceil(sumBy(commits, ({ tookMs }) => tookMs / roundTripMs) / commits.length)',
      },
    ],
  },
  {
    mistake: 'L15-ROUNDED',
    edits: [{ find: 'replication.length / commands', replace: 'Math.round(replication.length / commands)' }],
  },
  {
    mistake: 'L15-ROUNDED',
    edits: [
      { find: 'replication.length / commands', replace: 'Math.round((100 * replication.length) / commands) / 100' },
    ],
  },

  {
    mistake: 'L15-STEADY-PHASE',
    edits: [{ find: 'measureSteadyPhase(phases.steady', replace: 'measureSteadyPhase(phases.beforeCrash' }],
  },
  {
    mistake: 'L15-STEADY-PHASE',
    design: 'without-helpers',
    edits: [
      {
        find: "const end = trace.events.findIndex(({ kind }) => kind === 'deafened');",
        replace: "const end = trace.events.findIndex(({ kind }) => kind === 'crashed');",
      },
    ],
  },
  {
    mistake: 'L15-STEADY-PHASE',
    design: 'without-helpers',
    edits: [
      {
        find: 'trace.events.slice(start, end);',
        replace:
          'trace.events.filter(({ at }) => at >= (trace.events[start]?.at ?? 0) && at < (trace.events[end]?.at ?? 0));',
      },
    ],
  },
  {
    mistake: 'L15-STEADY-PHASE',
    design: 'without-helpers',
    edits: [
      {
        find: 'trace.events.slice(start, end);',
        replace:
          'trace.events.filter(({ at }) => at >= (trace.events[start]?.at ?? 0) && at <= (trace.events[end]?.at ?? 0));',
      },
    ],
  },

  {
    mistake: 'L15-PHASE1-ONLY',
    edits: [{ find: 'phases.untilNewCommit', replace: 'phases.untilElected' }],
  },
  {
    mistake: 'L15-PHASE1-ONLY',
    edits: [{ find: "kind !== 'heartbeat'", replace: "kind === 'election'" }],
  },
  {
    mistake: 'L15-PHASE1-ONLY',
    design: 'without-helpers',
    edits: [
      {
        find: 'fromCrash.findIndex((event) => event.kind',
        replace:
          "fromCrash.findIndex((event) => trace.spec.stack === 'multi-paxos' ? event.kind === 'elected' : event.kind",
      },
    ],
  },
  {
    mistake: 'L15-PHASE1-ONLY',
    design: 'one-pass',
    edits: [
      {
        find: "      case 'sent':\n        return this.#send(event);\n",
        replace:
          "      case 'elected':\n        if (this.#phase !== 'change') return;\n        this.#phase = 'over';\n        this.#change.to = event.at;\n        return;\n      case 'sent':\n        return this.#send(event);\n",
      },
    ],
  },
  {
    mistake: 'L15-PHASE1-ONLY',
    design: 'slow-disks',
    edits: [
      {
        find: "  const change = messagesIn(events.slice(crash, end), log).filter(({ messageKind }) => messageKind !== 'heartbeat');",
        replace:
          "  const led = events.findLastIndex((event, i) => event.kind === 'elected' && i < end);\n  const change = messagesIn(events.slice(crash, led), log).filter(({ messageKind }) => messageKind !== 'heartbeat');",
      },
    ],
  },
  {
    mistake: 'L15-PHASE1-ONLY',
    design: 'by-kinds',
    edits: [
      {
        find: '  return { steady: events.slice(first, deafened), before: events.slice(0, crash), change: events.slice(crash, firstNewCommit + 1) };',
        replace:
          "  const led = events.findIndex((event, i) => i > crash && i <= firstNewCommit && event.kind === 'elected');\n  return { steady: events.slice(first, deafened), before: events.slice(0, crash), change: events.slice(crash, led + 1) };",
      },
    ],
  },

  {
    mistake: 'L15-PER-ENTRY',
    design: 'without-helpers',
    edits: [
      {
        find: 'messages: messages.length,',
        replace:
          "messages: trace.spec.stack === 'raft' ? trace.spec.faults.uncommitted * (trace.spec.n - 1) : messages.length,",
      },
    ],
  },
  {
    mistake: 'L15-PER-ENTRY',
    edits: [
      {
        find: 'messages: messages.length,',
        replace: 'messages: sumBy(messages, ({ entries }) => Math.max(1, entries.length)),',
      },
    ],
  },
  {
    mistake: 'L15-PER-ENTRY',
    design: 'without-helpers',
    edits: [
      {
        find: 'entriesCarried: carried.length,',
        replace:
          'entriesCarried: (askedIn(beforeCrash).length - committedIn(beforeCrash).length) * (trace.spec.n - 1),',
      },
    ],
  },
  {
    mistake: 'L15-PER-ENTRY',
    design: 'one-pass',
    edits: [
      {
        find: '      this.#change.messages++;',
        replace: '      this.#change.messages += entries.length > 1 ? entries.length : 1;',
      },
    ],
  },
  {
    mistake: 'L15-PER-ENTRY',
    design: 'slow-disks',
    edits: [
      {
        find: '      messages: change.length,',
        replace:
          '      messages: 2 * [...oldEntries.values()].filter(({ okAt }) => okAt === undefined).length * (spec.n - 1) + 2 * (spec.n - 1),',
      },
    ],
  },
  {
    mistake: 'L15-PER-ENTRY',
    design: 'by-kinds',
    edits: [
      {
        find: '      entriesCarried: count(counted, ({ carried }) => carried.length),',
        replace:
          "      entriesCarried: trace.spec.stack === 'raft' ? trace.spec.faults.uncommitted * (trace.spec.n - 1) : count(counted, ({ carried }) => carried.length),",
      },
    ],
  },
  {
    mistake: 'L15-PER-ENTRY',
    step: 3,
    edits: [
      {
        find: 'replication.length / commands',
        replace: 'sumBy(replication, ({ entries }) => Math.max(1, entries.length)) / commands',
      },
    ],
  },

  {
    mistake: 'L15-CHANGE-HEARTBEATS',
    design: 'without-helpers',
    edits: [
      {
        find: "adapter.kindOf(sent) !== 'heartbeat'",
        replace: "trace.spec.stack === 'multi-paxos' || adapter.kindOf(sent) !== 'heartbeat'",
      },
    ],
  },
  {
    mistake: 'L15-CHANGE-HEARTBEATS',
    edits: [{ find: 'messages: messages.length,', replace: 'messages: change.messages.length,' }],
  },

  {
    mistake: 'L15-ZERO-STAMP',
    edits: [{ find: 'attempt !== undefined', replace: 'attempt' }],
  },

  {
    mistake: 'L15-OLD-AS-RESTAMPED',
    edits: [{ find: 'isOld && hasNewStamp', replace: 'isOld' }],
  },
  {
    mistake: 'L15-OLD-AS-RESTAMPED',
    design: 'without-helpers',
    edits: [{ find: 'of later) { if (stamp === null) continue;', replace: 'of later) {' }],
  },
  {
    mistake: 'L15-OLD-AS-RESTAMPED',
    design: 'without-helpers',
    edits: [{ find: 'stampsByEntry.get(key) ?? new Set()', replace: 'new Set<string>()' }],
  },

  {
    mistake: 'L15-NEW-AS-RESTAMPED',
    edits: [{ find: 'isOld && hasNewStamp', replace: 'hasNewStamp' }],
  },

  {
    mistake: 'L15-UNCOMMITTED-PHASE',
    design: 'without-helpers',
    edits: [
      {
        find: 'committedIn(beforeCrash).length',
        replace: "beforeCrash.filter(({ kind }) => kind === 'answered').length",
      },
    ],
  },
  {
    mistake: 'L15-UNCOMMITTED-PHASE',
    design: 'without-helpers',
    edits: [
      {
        find: 'committedIn(beforeCrash)',
        replace: "committedIn(beforeCrash.slice(0, beforeCrash.findIndex(({ kind }) => kind === 'deafened')))",
      },
    ],
  },
  {
    mistake: 'L15-UNCOMMITTED-PHASE',
    design: 'without-helpers',
    edits: [
      {
        find: 'askedIn(beforeCrash).length - committedIn(beforeCrash).length',
        replace: `askedIn(beforeCrash.slice(beforeCrash.findIndex(({ kind }) => kind === 'deafened'))).filter(
      ({ entry }) => !beforeCrash.some((event) => event.kind === 'answered' && event.ok && event.entry === entry),
    ).length`,
      },
    ],
  },
  {
    mistake: 'L15-UNCOMMITTED-PHASE',
    edits: [{ find: 'phases.untilNewCommit, phases.beforeCrash', replace: 'phases.untilNewCommit, phases.steady' }],
  },
  {
    mistake: 'L15-UNCOMMITTED-PHASE',
    edits: [
      {
        find: 'beforeCrash.submitted - beforeCrash.commits.length',
        replace: 'change.submitted - change.commits.length',
      },
    ],
  },
  {
    mistake: 'L15-UNCOMMITTED-PHASE',
    edits: [
      {
        find: 'phases.untilNewCommit, phases.beforeCrash',
        replace: 'phases.untilNewCommit, { ...phases.beforeCrash, commits: phases.steady.commits }',
      },
    ],
  },

  {
    mistake: 'L15-ELECTION-KEY',
    edits: [{ find: '[from, attempt]', replace: 'attempt' }],
  },
  {
    mistake: 'L15-ELECTION-KEY',
    edits: [{ find: '[from, attempt]', replace: 'from' }],
  },

  {
    mistake: 'L15-UNCOMMITTED-COMMANDS',
    edits: [
      {
        find: 'beforeCrash.submitted - beforeCrash.commits.length',
        replace: 'beforeCrash.commits.reduce((left, { commands }) => left - commands, beforeCrash.submitted)',
      },
    ],
  },

  {
    mistake: 'L15-ELECTION-MESSAGES',
    edits: [
      { find: 'countDistinct(attempts.map(({ from, attempt }) => [from, attempt]))', replace: 'attempts.length' },
    ],
  },

  {
    mistake: 'L15-RESTAMPED-TWICE',
    edits: [{ find: 'countDistinct(restamped.map(({ at }) => at))', replace: 'restamped.length' }],
  },
  {
    mistake: 'L15-RESTAMPED-TWICE',
    edits: [{ find: 'countDistinct(restamped.map(({ at }) => at))', replace: 'countDistinct(restamped)' }],
  },

  {
    mistake: 'L15-CHANGE-WITHOUT-ELECTION',
    edits: [
      {
        find: 'entriesCarried: carried.length,',
        replace: 'entriesCarried: carried.length - sumBy(elections, ({ entries }) => entries.length),',
      },
    ],
  },

  {
    mistake: 'L15-CARRIED-ONCE',
    edits: [
      {
        find: 'entriesCarried: carried.length,',
        replace: 'entriesCarried: countDistinct(carried.map(({ at }) => at)),',
      },
    ],
  },
  {
    mistake: 'L15-CARRIED-ONCE',
    edits: [
      {
        find: 'entriesCarried: carried.length,',
        replace: 'entriesCarried: messages.filter(({ entries }) => entries.length > 0).length,',
      },
    ],
  },

  {
    mistake: 'L15-ELECTION-ENTRIES',
    edits: [
      {
        find: 'sumBy(elections, ({ entries }) => entries.length)',
        replace: 'sumBy(attempts, ({ entries }) => entries.length)',
      },
    ],
  },

  {
    mistake: 'L15-UNFAIR',
    edits: [{ find: "'raft', options", replace: "'raft', { ...options, tuning: { batch: 4 } }" }],
  },
  {
    mistake: 'L15-UNFAIR',
    edits: [{ find: "'multi-paxos', options", replace: "'multi-paxos', { ...options, tuning: { patience: 2 } }" }],
  },
  {
    mistake: 'L15-UNFAIR',
    design: 'without-helpers',
    edits: [
      {
        find: 'lab.run({ ...conditions, stack, seed })',
        replace: "lab.run({ ...conditions, stack, seed, tuning: stack === 'raft' ? { writeMs: 8 } : { writeMs: 0 } })",
      },
    ],
  },
  {
    mistake: 'L15-UNFAIR',
    design: 'without-helpers',
    edits: [
      {
        find: 'lab.run({ ...conditions, stack, seed })',
        replace:
          "lab.run({ ...conditions, stack, seed, faults: stack === 'raft' ? conditions.faults : { ...conditions.faults, loss: 0 } })",
      },
    ],
  },
  {
    mistake: 'L15-UNFAIR',
    design: 'one-pass',
    edits: [
      {
        find: 'lab.run({ stack, n, workload, faults, tuning, seed })',
        replace: "lab.run({ stack, n, workload, faults, seed, ...(stack === 'raft' ? { tuning } : {}) })",
      },
    ],
  },
  {
    mistake: 'L15-UNFAIR',
    design: 'slow-disks',
    edits: [
      {
        find: "traces.raft.push(await lab.run({ ...conditions, seed, stack: 'raft' }))",
        replace: "traces.raft.push(await lab.run({ ...rest, seed, stack: 'raft' }))",
      },
    ],
  },
  {
    mistake: 'L15-UNFAIR',
    design: 'by-kinds',
    edits: [{ find: 'tuning: { delayMs: 6 } });', replace: "tuning: { delayMs: stack === 'raft' ? 6 : 10 } });" }],
  },

  {
    mistake: 'L15-ONE-SEED',
    edits: [
      {
        find: 'const ofRaft =',
        replace: 'options = { ...options, seeds: options.seeds.slice(0, 1) };\n  const ofRaft =',
      },
    ],
  },
  {
    mistake: 'L15-ONE-SEED',
    step: 6,
    edits: [{ find: 'ofMultiPaxos, relationOf)', replace: 'ofMultiPaxos, (pairs) => relationOf(pairs.slice(0, 1)))' }],
  },
  {
    mistake: 'L15-ONE-SEED',
    design: 'without-helpers',
    edits: [{ find: 'value: sum(samples) / samples.length, spread', replace: 'value: samples[0] ?? NaN, spread' }],
  },
  {
    mistake: 'L15-ONE-SEED',
    design: 'without-helpers',
    edits: [
      {
        find: 'seeds.map((seed) => lab.run({ ...conditions, stack, seed }))',
        replace: 'seeds.map(() => lab.run({ ...conditions, stack, seed: seeds[0] ?? 1 }))',
      },
    ],
  },
  {
    mistake: 'L15-ONE-SEED',
    step: 6,
    design: 'one-pass',
    edits: [
      {
        find: 'pairs.every(([a, b]) => predicate(a, b))',
        replace: 'pairs.slice(0, 1).every(([a, b]) => predicate(a, b))',
      },
    ],
  },
  {
    mistake: 'L15-ONE-SEED',
    design: 'slow-disks',
    edits: [
      {
        find: 'for (const seed of [...seeds, highest + 1, highest + 2]) {',
        replace: 'for (const seed of [highest]) {',
      },
    ],
  },
  {
    mistake: 'L15-ONE-SEED',
    design: 'by-kinds',
    edits: [
      {
        find: '  const value = sorted.length % 2 === 1 ?',
        replace: '  const value = sorted.length > 0 ? samples[0] : sorted.length % 2 === 1 ?',
      },
    ],
  },

  {
    mistake: 'L15-OWN-SEEDS',
    design: 'without-helpers',
    edits: [
      {
        find: 'seeds.map((seed) => lab.run({ ...conditions, stack, seed }))',
        replace: 'seeds.map((_, i) => lab.run({ ...conditions, stack, seed: (seeds[0] ?? 0) + i }))',
      },
    ],
  },
  {
    mistake: 'L15-OWN-SEEDS',
    edits: [
      {
        find: 'const ofRaft =',
        replace: 'options = { ...options, seeds: options.seeds.map((_, i) => i + 1) };\nconst ofRaft =',
      },
    ],
  },

  {
    mistake: 'L15-NOT-AWAITED',
    edits: [
      {
        find: "await benchmarkStack('multi-paxos', options, lab, measure)",
        replace: "benchmarkStack('multi-paxos', options, lab, measure) as unknown as typeof ofRaft",
      },
    ],
  },

  {
    mistake: 'L15-STACKS-SWAPPED',
    edits: [{ find: 'buildReport(ofRaft, ofMultiPaxos', replace: 'buildReport(ofMultiPaxos, ofRaft' }],
  },
  {
    mistake: 'L15-STACKS-SWAPPED',
    edits: [{ find: "benchmarkStack('multi-paxos'", replace: "benchmarkStack('raft'" }],
  },

  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [
      {
        find: "if (pairs.every((pair) => pair.raft === pair.multiPaxos)) return 'same';",
        replace:
          "const gap = sumBy(pairs, (pair) => pair.raft - pair.multiPaxos);\nif (gap !== 0) return gap < 0 ? 'less' : 'more';\nif (pairs.every((pair) => pair.raft === pair.multiPaxos)) return 'same';",
      },
    ],
  },
  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [
      {
        find: 'pairs.every((pair) => pair.raft < pair.multiPaxos',
        replace: 'pairs.some((pair) => pair.raft < pair.multiPaxos',
      },
    ],
  },
  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [
      {
        find: "if (pairs.every((pair) => pair.raft === pair.multiPaxos)) return 'same';",
        replace: "if (pairs.some((pair) => pair.raft === pair.multiPaxos)) return 'same';",
      },
    ],
  },
  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [{ find: 'pair.raft < pair', replace: 'pair.raft <= pair' }],
  },
  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [{ find: 'pair.raft > pair', replace: 'pair.raft >= pair' }],
  },
  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [
      { find: 'pair.raft < pair.multiPaxos', replace: 'pair.raft <= pair.multiPaxos' },
      { find: 'pair.raft > pair.multiPaxos', replace: 'pair.raft >= pair.multiPaxos' },
    ],
  },
  {
    mistake: 'L15-NOT-EVERY-SEED',
    edits: [
      { find: "pair.raft < pair.multiPaxos)) return 'less'", replace: "pair.raft < pair.multiPaxos)) return 'more'" },
      { find: "pair.raft > pair.multiPaxos)) return 'more'", replace: "pair.raft > pair.multiPaxos)) return 'less'" },
    ],
  },

  // Bugs without a named mistake.
  {
    about: 'treats preVote: false as a pre-vote',
    step: 2,
    design: 'without-helpers',
    edits: [{ find: 'preVote !== true', replace: 'preVote === undefined' }],
  },
  {
    about: 'finds the start of the leader change by time instead of position',
    step: 4,
    design: 'without-helpers',
    edits: [
      {
        find: 'trace.events.slice(crash);',
        replace: 'trace.events.filter(({ at }) => at >= (trace.events[crash]?.at ?? 0));',
      },
    ],
  },
  {
    about: 'treats a difference below 0.004 as a tie',
    step: 6,
    design: 'without-helpers',
    edits: [
      {
        find: 'raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN));',
        replace:
          'raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN)).map((gap) => (Math.abs(gap) < 0.004 ? 0 : gap));',
      },
    ],
  },
  {
    about: 'depends on the order of fields',
    design: 'without-helpers',
    edits: [{ find: 'withSortedKeys(field) : field', replace: 'field : field' }],
  },
  {
    about: 'counts the proxies in the first run only',
    design: 'without-helpers',
    edits: [{ find: 'proxiesOf(traces) }', replace: 'proxiesOf(traces.slice(0, 1)) }' }],
  },
  {
    about: 'does not mark its claim about a proxy',
    design: 'slow-disks',
    edits: [{ find: 'isProxy: true', replace: 'isProxy: false' }],
  },
  {
    about: 'replaces a given seed with one of its own',
    design: 'slow-disks',
    edits: [{ find: '[...seeds, highest + 1', replace: '[...seeds.slice(1), highest + 1' }],
  },
  {
    about: 'sorts the samples of a median as strings',
    step: 5,
    design: 'one-pass',
    edits: [{ find: '[...samples].sort((a, b) => a - b)', replace: '[...samples].sort()' }],
  },
];
