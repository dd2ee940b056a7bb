import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // L15-HARDCODED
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [{ find: '      messages: change.length,', replace: '      messages: 2 * (spec.n - 1) + 6,' }],
  },

  {
    mistake: 'L15-HARDCODED',
    step: 4,
    design: 'by-kinds',
    second: true,
    edits: [
      {
        find: '      entriesCarried: count(counted, ({ carried }) => carried.length),',
        replace: "      entriesCarried: trace.spec.stack === 'raft' ? 1 : 9,",
      },
    ],
  },

  // L15-UNFAIR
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [{ find: 'tuning: { delayMs: 6 } });', replace: "tuning: { delayMs: stack === 'raft' ? 6 : 10 } });" }],
  },

  // L15-PHASE1-ONLY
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [
      {
        find: '  return { steady: events.slice(first, deafened), before: events.slice(0, crash), change: events.slice(crash, firstNewCommit + 1) };',
        replace:
          "  const led = events.findIndex((event, i) => i > crash && i <= firstNewCommit && event.kind === 'elected');\n  return { steady: events.slice(first, deafened), before: events.slice(0, crash), change: events.slice(crash, led + 1) };",
      },
    ],
  },

  // L15-PER-ENTRY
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
    second: true,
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
    second: true,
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
    second: true,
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

  // L15-ONE-SEED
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [
      {
        find: '  const value = sorted.length % 2 === 1 ?',
        replace: '  const value = sorted.length > 0 ? samples[0] : sorted.length % 2 === 1 ?',
      },
    ],
  },

  // L15-HEARTBEATS
  {
    mistake: 'L15-HEARTBEATS',
    edits: [{ find: "requestType === 'AppendEntries' || ", replace: '' }],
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
    step: 4,
    design: 'without-helpers',
    edits: [
      {
        find: "adapter.kindOf(sent) !== 'heartbeat'",
        replace: "trace.spec.stack === 'multi-paxos' || adapter.kindOf(sent) !== 'heartbeat'",
      },
    ],
  },
  {
    mistake: 'L15-HEARTBEATS',
    design: 'one-pass',
    second: true,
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
    second: true,
    edits: [
      {
        find: "{ prepare: 'election', heartbeat: 'heartbeat', decide: ({ slot }) => slot !== undefined }",
        replace: "{ prepare: 'election' }",
      },
    ],
  },
  {
    mistake: 'L15-HEARTBEATS',
    design: 'by-kinds',
    second: true,
    edits: [
      { find: "(Array.isArray(request['entries']) && request['entries'].length > 0)", replace: "'entries' in request" },
    ],
  },

  // Bugs without a mistake id.
  {
    about: 'assumes the duration of a round trip',
    step: 3,
    edits: [{ find: 'tookMs / roundTripMs', replace: 'tookMs / 16' }],
  },
  {
    about: 'overlooks the ballot 0',
    step: 4,
    edits: [{ find: 'attempt !== undefined', replace: 'attempt' }],
  },
  {
    about: 'counts every old entry as re-stamped',
    step: 4,
    edits: [{ find: 'isOld && hasNewStamp', replace: 'isOld' }],
  },
  {
    about: 'counts a new entry as re-stamped',
    step: 4,
    edits: [{ find: 'isOld && hasNewStamp', replace: 'hasNewStamp' }],
  },
  {
    about: "doesn't count an entry as uncommitted if it was rejected before the crash",
    step: 4,
    design: 'without-helpers',
    edits: [
      {
        find: 'committedIn(beforeCrash).length',
        replace: "beforeCrash.filter(({ kind }) => kind === 'answered').length",
      },
    ],
  },
  {
    about: 'sorts the samples of a median as strings',
    step: 5,
    design: 'one-pass',
    edits: [{ find: '[...samples].sort((a, b) => a - b)', replace: '[...samples].sort()' }],
  },
  {
    about: 'assumes that the seeds are consecutive',
    step: 5,
    design: 'without-helpers',
    edits: [
      {
        find: 'seeds.map((seed) => lab.run({ ...conditions, stack, seed }))',
        replace: 'seeds.map((_, i) => lab.run({ ...conditions, stack, seed: (seeds[0] ?? 0) + i }))',
      },
    ],
  },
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
    about: 'overlooks commits between deafened and crashed',
    step: 4,
    design: 'without-helpers',
    edits: [
      {
        find: 'committedIn(beforeCrash)',
        replace: "committedIn(beforeCrash.slice(0, beforeCrash.findIndex(({ kind }) => kind === 'deafened')))",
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
    about: 'counts a snapshot as a heartbeat',
    edits: [
      { find: "requestType === 'decide'", replace: "requestType === 'decide' || requestType === 'InstallSnapshot'" },
    ],
  },
  {
    about: 'counts a pre-vote as an attempt',
    edits: [{ find: ' && !isPreVote', replace: '' }],
  },
  {
    about: 'divides by entries instead of commands',
    edits: [{ find: 'sumBy(commits, (commit) => commit.commands)', replace: 'commits.length' }],
  },
  {
    about: 'counts two candidates of one term as one election',
    edits: [{ find: '[from, attempt]', replace: 'attempt' }],
  },
  {
    about: 'counts an entry without a stamp as re-stamped',
    design: 'without-helpers',
    edits: [{ find: 'of later) { if (stamp === null) continue;', replace: 'of later) {' }],
  },
  {
    about: "remembers only an entry's last stamp before the crash",
    design: 'without-helpers',
    edits: [{ find: 'stampsByEntry.get(key) ?? new Set()', replace: 'new Set<string>()' }],
  },
  {
    about: 'depends on the order of fields',
    design: 'without-helpers',
    edits: [{ find: 'withSortedKeys(field) : field', replace: 'field : field' }],
  },
  {
    about: 'claims less although one seed is a tie',
    edits: [{ find: 'pair.raft < pair', replace: 'pair.raft <= pair' }],
  },
  {
    about: 'claims more although one seed is a tie',
    edits: [{ find: 'pair.raft > pair', replace: 'pair.raft >= pair' }],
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
    about: "doesn't count an entry as uncommitted if it was submitted in the steady phase",
    step: 4,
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
    about: 'subtracts the committed commands, instead of the committed entries, from the submitted entries',
    step: 4,
    edits: [
      {
        find: 'beforeCrash.submitted - beforeCrash.commits.length',
        replace: 'beforeCrash.commits.reduce((left, { commands }) => left - commands, beforeCrash.submitted)',
      },
    ],
  },
];
