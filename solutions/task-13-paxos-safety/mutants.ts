import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L13-PROMISE-ORDER',
    edits: [
      {
        find: "if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);",
        replace:
          "if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);\n  if (event) {\n    const witness = indicesWhere(earlier, (other) => other.type === 'promise' && other.from === event.from && other.n >= event.n);\n    if (witness.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness };\n  }",
      },
    ],
  },
  {
    mistake: 'L13-PROMISE-ORDER',
    design: 'safe-votes',
    edits: [
      {
        find: "  if (event.type === 'promise') return undefined;\n",
        replace:
          "  if (event.type === 'promise') return (ledger.promised[event.from] ?? 0) >= event.n ? 'PROMISE-MONO' : undefined;\n",
      },
    ],
  },
  {
    mistake: 'L13-PROMISE-ORDER',
    edits: [
      {
        find: "if (event?.type === 'accepted') return",
        replace:
          "if (event?.type === 'promise') {\nconst witness = indicesWhere(earlier, (other) => other.type === 'promise' && other.from === event.from && other.n > event.n);\nif (witness.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness };\n}\nif (event?.type === 'accepted') return",
      },
    ],
  },

  {
    mistake: 'L13-REPEATED-PROPOSAL',
    edits: [{ find: ' && event.v !== v', replace: '' }],
  },
  {
    mistake: 'L13-REPEATED-PROPOSAL',
    design: 'depth-first',
    edits: [
      {
        find: 'other.event.n === event.n && !Object.is(other.event.v, event.v));\n    if (conflict)',
        replace: 'other.event.n === event.n);\n    if (conflict)',
      },
    ],
  },

  {
    mistake: 'L13-TOO-STRONG',
    design: 'layers',
    edits: [
      {
        find: '  const choices = choicesOf(acceptors, [...events, event]);\n',
        replace:
          "  if (!events.some((other) => other.type === 'promise' && other.from === event.from && other.n === event.n)) return 'PROMISE-MONO';\n  const choices = choicesOf(acceptors, [...events, event]);\n",
      },
    ],
  },
  {
    mistake: 'L13-TOO-STRONG',
    edits: [
      {
        find: 'const higherPromises = indicesWhere(',
        replace:
          "if (!earlier.some((event) => event.type === 'promise' && event.from === from && event.n === n)) return { ok: false, violated: 'PROMISE-MONO', step, witness: [] };\nconst higherPromises = indicesWhere(",
      },
    ],
  },

  {
    mistake: 'L13-LAST-PROMISE',
    edits: [
      {
        find: 'event.from === from && event.n > n',
        replace:
          "event.from === from && event.n > n && event === earlier.findLast((other) => other.type === 'promise' && other.from === from)",
      },
    ],
  },

  {
    mistake: 'L13-OTHERS-PROMISE',
    edits: [
      {
        find: 'witness: higherPromises',
        replace: "witness: indicesWhere(earlier, (event) => event.type === 'promise' && event.n > n)",
      },
    ],
  },
  {
    mistake: 'L13-OTHERS-PROMISE',
    edits: [
      {
        find: "event.type === 'promise' && event.from === from && event.n > n",
        replace: "event.type === 'promise' && event.n > n",
      },
    ],
  },
  {
    mistake: 'L13-OTHERS-PROMISE',
    edits: [
      {
        find: "event.type === 'promise' && event.from === from && event.n > n",
        replace: "event.type === 'promise' && event.n > n",
      },
      { find: 'witness: higherPromises', replace: 'witness: higherPromises.slice(0, 1)' },
    ],
  },

  {
    mistake: 'L13-FIRST-PROMISE',
    edits: [
      {
        find: "event.type === 'promise' && event.from === from && event.n > n",
        replace:
          "event.type === 'promise' && event.from === from && event.n > n && event === earlier.find((other) => other.type === 'promise' && other.from === from)",
      },
    ],
  },

  {
    mistake: 'L13-EQUAL-PROMISE',
    edits: [{ find: 'event.n > n', replace: 'event.n >= n' }],
  },
  {
    mistake: 'L13-EQUAL-PROMISE',
    edits: [
      { find: 'event.n > n', replace: 'event.n >= n' },
      { find: 'witness: higherPromises', replace: 'witness: higherPromises.slice(0, 1)' },
    ],
  },
  {
    mistake: 'L13-EQUAL-PROMISE',
    edits: [
      { find: 'event.n > n', replace: 'event.n >= n' },
      { find: 'witness: higherPromises', replace: 'witness: higherPromises.slice(-1)' },
    ],
  },

  {
    mistake: 'L13-PROMISE-REVERSED',
    edits: [{ find: 'event.n > n', replace: 'event.n < n' }],
  },
  {
    mistake: 'L13-PROMISE-REVERSED',
    edits: [{ find: 'event.n > n', replace: 'event.n !== n' }],
  },
  {
    mistake: 'L13-PROMISE-REVERSED',
    edits: [
      { find: 'event.n > n', replace: 'event.n !== n' },
      { find: 'witness: higherPromises', replace: 'witness: higherPromises.slice(-1)' },
    ],
  },

  {
    mistake: 'L13-LATER-PROMISE',
    edits: [
      {
        find: "if (event?.type === 'accepted') return",
        replace:
          "if (event?.type === 'accepted') {\nconst witness = indicesWhere(events, (other) => other.type === 'promise' && other.from === event.from && other.n > event.n);\nif (witness.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness };\n}\nif (event?.type === 'accepted') return",
      },
    ],
  },

  {
    mistake: 'L13-INDEX-ZERO',
    edits: [{ find: 'higherPromises.length > 0', replace: 'higherPromises.some((index) => index > 0)' }],
  },

  {
    mistake: 'L13-NO-PROMISE-CHECK',
    edits: [{ find: 'higherPromises.length > 0', replace: 'higherPromises.length < 0' }],
  },

  {
    mistake: 'L13-NO-VALUE-CHECK',
    edits: [{ find: 'conflicts.length > 0', replace: 'conflicts.length < 0' }],
  },
  {
    mistake: 'L13-NO-VALUE-CHECK',
    edits: [
      {
        find: "event.type === 'accept' && event.n === n && event.v !== v",
        replace: "event.type === 'accepted' && event.n === n && event.v !== v",
      },
    ],
  },

  {
    mistake: 'L13-VERDICT-LOST',
    edits: [{ find: 'if (violation) return violation;', replace: 'if (violation) break;' }],
  },

  {
    mistake: 'L13-FALSY-PROPOSAL',
    edits: [
      {
        find: "event.type === 'accept' && event.n === n && event.v !== v",
        replace: "event.type === 'accept' && event.n === n && event.v !== v && Boolean(event.v)",
      },
    ],
  },
  {
    mistake: 'L13-FALSY-PROPOSAL',
    edits: [
      {
        find: "event.type === 'accept' && event.n === n && event.v !== v",
        replace: "event.type === 'accept' && event.n === n && event.v !== v && event.v !== null",
      },
    ],
  },

  {
    mistake: 'L13-LOOSE-VALUES',
    edits: [
      {
        find: "event.type === 'accept' && event.n === n && event.v !== v",
        replace: "event.type === 'accept' && event.n === n && event.v != v",
      },
    ],
  },

  {
    mistake: 'L13-ANY-BALLOT-PROPOSAL',
    edits: [
      {
        find: "event.type === 'accept' && event.n === n && event.v !== v",
        replace: "event.type === 'accept' && event.v !== v",
      },
    ],
  },

  {
    mistake: 'L13-LAST-PROPOSAL',
    edits: [
      {
        find: "event.type === 'accept' && event.n === n && event.v !== v",
        replace:
          "event.type === 'accept' && event.n === n && event.v !== v && event === earlier.findLast(({ type }) => type === 'accept')",
      },
    ],
  },

  {
    mistake: 'L13-WITNESS',
    edits: [{ find: 'witness: higherPromises', replace: 'witness: [step]' }],
  },
  {
    mistake: 'L13-WITNESS',
    edits: [{ find: 'witness: conflicts', replace: 'witness: [step]' }],
  },
  {
    mistake: 'L13-WITNESS',
    edits: [
      { find: 'witness: higherPromises', replace: 'witness: higherPromises.map((index) => earlier[index]?.n ?? 0)' },
    ],
  },
  {
    mistake: 'L13-WITNESS',
    edits: [{ find: 'witness: conflicts', replace: 'witness: [n]' }],
  },
  {
    mistake: 'L13-WITNESS',
    edits: [
      {
        find: 'witness: higherPromises',
        replace: "witness: [earlier.findIndex((event) => event.type === 'promise' && event.from === from)]",
      },
    ],
  },
  {
    mistake: 'L13-WITNESS',
    edits: [
      {
        find: 'witness: higherPromises',
        replace: "witness: [earlier.findLastIndex((event) => event.type === 'promise' && event.from === from)]",
      },
    ],
  },

  {
    mistake: 'L13-WRONG-STEP',
    edits: [
      { find: 'if (violation) return violation;', replace: 'if (violation) return { ...violation, step: step + 1 };' },
    ],
  },

  {
    mistake: 'L13-CURRENT-STATE',
    edits: [
      {
        find: "    if (event.type !== 'accepted') continue;\n",
        replace:
          "    if (event.type !== 'accepted') continue;\n    if (events.findLast((other) => other.type === 'accepted' && other.from === event.from) !== event) continue;\n",
      },
    ],
  },
  {
    mistake: 'L13-CURRENT-STATE',
    edits: [
      {
        find: 'return [...groups.values()].filter(({ voters }) => isMajority(acceptors, voters));',
        replace:
          "const highest = Math.max(0, ...events.map((event) => (event.type === 'accepted' ? event.n : 0)));\n  return [...groups.values()].filter(({ voters, indices }) => isMajority(acceptors, voters) && events[indices[0] ?? 0]?.n === highest);",
      },
    ],
  },
  {
    mistake: 'L13-CURRENT-STATE',
    design: 'layers',
    edits: [
      {
        find: "  const votes = events.filter((other) => other.type === 'accepted');\n  const isChosen",
        replace:
          "  const all = events.filter((other) => other.type === 'accepted');\n  const votes = acceptors.flatMap((id) => all.filter(({ from }) => from === id).sort((a, b) => b.n - a.n).slice(0, 1));\n  const isChosen",
      },
    ],
  },
  {
    mistake: 'L13-CURRENT-STATE',
    design: 'depth-first',
    edits: [
      {
        find: '    group.add(event.from);\n',
        replace:
          '    for (const others of Object.values(voters)) others.delete(event.from);\n    group.add(event.from);\n',
      },
      {
        find: '    first ??= event;\n',
        replace:
          '    if (first && (voters[`${first.n} ${JSON.stringify(first.v)}`]?.size ?? 0) * 2 <= acceptors.length) first = undefined;\n    first ??= event;\n',
      },
    ],
  },
  // checkTrace is correct, but the search keeps only each acceptor's last vote.
  {
    mistake: 'L13-CURRENT-STATE',
    step: 5,
    design: 'layers',
    edits: [
      {
        find: '        const before = { acceptors: model.acceptors, events: visit.history };\n',
        replace:
          "        const past = visit.history.filter((old) => old.type !== 'accepted' || !happened.some((other) => other.type === 'accepted' && other.from === old.from));\n        const before = { acceptors: model.acceptors, events: past };\n",
      },
      { find: 'new Map([...visit.history, ...happened].map(', replace: 'new Map([...past, ...happened].map(' },
    ],
  },
  {
    mistake: 'L13-CURRENT-STATE',
    step: 5,
    design: 'depth-first',
    edits: [
      {
        find: 'if (visit(next.state, [...events, ...next.happened])) return true;',
        replace:
          "const voters = next.happened.map((other) => (other.type === 'accepted' ? other.from : ''));\n      if (visit(next.state, [...events.filter((other) => other.type !== 'accepted' || !voters.includes(other.from)), ...next.happened])) return true;",
      },
    ],
  },
  // The search finds every violation, but statesWithChoice considers only each acceptor's last vote.
  {
    mistake: 'L13-CURRENT-STATE',
    step: 5,
    edits: [
      {
        find: 'if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;',
        replace:
          "const held = model.acceptors.flatMap((id) => visit.history.findLast((other) => other.type === 'accepted' && other.from === id) ?? []);\n    if (findChoices(model.acceptors, held).length > 0) statesWithChoice++;",
      },
    ],
  },
  {
    mistake: 'L13-CURRENT-STATE',
    step: 5,
    design: 'safe-votes',
    edits: [
      {
        find: 'filter(({ ledger }) => chosenValues(acceptors, ledger).length > 0)',
        replace:
          'filter(({ ledger }) => {\n      const last = new Map([...ledger.votes].sort(([a], [b]) => a - b).flatMap(([n, voters]) => [...voters.keys()].map((id) => [id, n] as const)));\n      return [...ledger.votes.keys()].some((n) => 2 * [...last.values()].filter((item) => item === n).length > acceptors.length);\n    })',
      },
    ],
  },

  {
    mistake: 'L13-TWICE',
    step: 5,
    edits: [
      {
        find: 'if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;',
        replace:
          "const votes = visit.history.filter((event) => event.type === 'accepted');\n    if (votes.some(({ n }) => 2 * votes.filter((vote) => vote.n === n).length > model.acceptors.length)) statesWithChoice++;",
      },
    ],
  },
  {
    mistake: 'L13-TWICE',
    edits: [
      {
        find: '({ voters }) => isMajority(acceptors, voters)',
        replace: '({ indices }) => 2 * indices.length > acceptors.length',
      },
    ],
  },
  {
    mistake: 'L13-TWICE',
    step: 5,
    design: 'depth-first',
    edits: [
      {
        find: 'new Set(votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).map(({ event }) => event.from)).size * 2',
        replace: 'votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).length * 2',
      },
    ],
  },

  {
    mistake: 'L13-CROSS-BALLOT',
    edits: [{ find: 'keyOf([event.n, event.v])', replace: 'keyOf(event.v)' }],
  },
  {
    mistake: 'L13-CROSS-BALLOT',
    edits: [
      {
        find: 'return [...groups.values()].filter(({ voters }) => isMajority(acceptors, voters));',
        replace:
          'const all = [...groups.values()];\n  return all.filter(({ v }) => isMajority(acceptors, all.filter((group) => group.v === v).flatMap(({ voters }) => [...voters])));',
      },
    ],
  },
  {
    mistake: 'L13-CROSS-BALLOT',
    design: 'depth-first',
    edits: [
      {
        find: '(voters[`${event.n} ${JSON.stringify(event.v)}`] ??= new Set());',
        replace: '(voters[JSON.stringify(event.v)] ??= new Set());',
      },
    ],
  },
  {
    mistake: 'L13-CROSS-BALLOT',
    design: 'layers',
    edits: [
      { find: 'other.from === id && other.n === n && other.v === v', replace: 'other.from === id && other.v === v' },
    ],
  },
  {
    mistake: 'L13-CROSS-BALLOT',
    step: 5,
    edits: [
      {
        find: 'if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;',
        replace:
          "const votes = visit.history.filter((event) => event.type === 'accepted');\nif (votes.some(({ v }) => isMajority(model.acceptors, votes.filter((vote) => vote.v === v).map(({ from }) => from)))) statesWithChoice++;",
      },
    ],
  },

  {
    mistake: 'L13-VOTE-AS-CHOICE',
    edits: [
      {
        find: 'if (!thisChoice) return undefined;',
        replace:
          "const differing = indicesWhere(earlier, (event) => event.type === 'accepted' && event.v !== vote.v);\n  if (differing.length > 0) return { ok: false, violated: 'AGREE', step, witness: differing };\n  if (!thisChoice) return undefined;",
      },
    ],
  },
  {
    mistake: 'L13-VOTE-AS-CHOICE',
    edits: [
      {
        find: 'const thisChoice = choices.find(({ indices }) => indices.includes(step));',
        replace:
          'const thisChoice = choices.find(({ indices }) => indices.includes(step)) ?? { v: vote.v, indices: [step] };',
      },
    ],
  },

  {
    mistake: 'L13-HALF',
    step: 5,
    design: 'depth-first',
    edits: [{ find: '.size * 2 > acceptors.length', replace: '.size * 2 >= acceptors.length' }],
  },
  {
    mistake: 'L13-HALF',
    edits: [
      {
        find: '({ voters }) => isMajority(acceptors, voters)',
        replace: '({ voters }) => 2 * voters.size >= acceptors.length',
      },
    ],
  },
  {
    mistake: 'L13-HALF',
    edits: [{ find: '({ voters }) => isMajority(acceptors, voters)', replace: '({ voters }) => voters.size >= 2' }],
  },
  {
    mistake: 'L13-HALF',
    edits: [
      {
        find: '({ voters }) => isMajority(acceptors, voters)',
        replace: '({ voters }) => voters.size >= Math.floor(acceptors.length / 2)',
      },
    ],
  },

  {
    mistake: 'L13-ONLY-HIGHER-CHOICE',
    design: 'depth-first',
    edits: [
      { find: 'if (Object.is(v, event.v)) continue;', replace: 'if (event.n <= n || Object.is(v, event.v)) continue;' },
    ],
  },
  {
    mistake: 'L13-ONLY-HIGHER-CHOICE',
    edits: [
      {
        find: 'choices.find(({ v }) => v !== thisChoice.v)',
        replace: 'choices.find(({ v, indices }) => v !== thisChoice.v && (earlier[indices[0] ?? 0]?.n ?? 0) < n)',
      },
    ],
  },

  {
    mistake: 'L13-FALSY-CHOICE',
    edits: [{ find: 'v !== thisChoice.v', replace: 'String(v) !== String(thisChoice.v)' }],
  },
  {
    mistake: 'L13-FALSY-CHOICE',
    edits: [
      {
        find: 'choices.find(({ v }) => v !== thisChoice.v)',
        replace: 'choices.find(({ v }) => v && v !== thisChoice.v)',
      },
    ],
  },

  {
    mistake: 'L13-AGREE-WITNESS',
    edits: [{ find: '[...thisChoice.indices, ...otherChoice.indices]', replace: 'otherChoice.indices' }],
  },
  {
    mistake: 'L13-AGREE-WITNESS',
    edits: [
      {
        find: '[...thisChoice.indices, ...otherChoice.indices]',
        replace: '[...thisChoice.indices.slice(-1), ...otherChoice.indices.slice(-1)]',
      },
    ],
  },

  {
    mistake: 'L13-LATE-CHOICE',
    edits: [{ find: 'indices.includes(step)', replace: 'indices.indexOf(step) > 0' }],
  },
  {
    mistake: 'L13-LATE-CHOICE',
    edits: [
      {
        find: '({ voters }) => isMajority(acceptors, voters)',
        replace: '({ voters }) => voters.size > (acceptors.length + 1) / 2',
      },
    ],
  },

  {
    mistake: 'L13-SAME-CHOICE',
    edits: [
      {
        find: 'choices.find(({ v }) => v !== thisChoice.v)',
        replace: 'choices.find((choice) => choice !== thisChoice)',
      },
    ],
  },

  {
    mistake: 'L13-ALL-PROMISES',
    edits: [
      {
        find: 'if (hasMajorityAtMost(NO_VOTE)) return true;',
        replace:
          'const highest = Math.max(NO_VOTE, ...promises.map(({ acceptedN }) => acceptedN ?? NO_VOTE));\n  if (promises.some(({ acceptedN, acceptedV }) => acceptedN === highest && acceptedV !== v)) return false;\n  if (hasMajorityAtMost(NO_VOTE)) return true;',
      },
    ],
  },
  {
    mistake: 'L13-ALL-PROMISES',
    edits: [
      {
        find: 'hasMajorityAtMost(acceptedN)',
        replace: 'hasMajorityAtMost(acceptedN) && promises.every((other) => (other.acceptedN ?? NO_VOTE) <= acceptedN)',
      },
    ],
  },
  {
    mistake: 'L13-ALL-PROMISES',
    edits: [
      {
        find: 'if (hasMajorityAtMost(NO_VOTE)) return true;',
        replace: 'if (promises.every(({ acceptedN }) => acceptedN === null)) return hasMajorityAtMost(NO_VOTE);',
      },
    ],
  },

  {
    mistake: 'L13-PROMISE-TWICE',
    edits: [
      { find: 'return isMajority(acceptors, senders);', replace: 'return 2 * senders.length > acceptors.length;' },
    ],
  },

  {
    mistake: 'L13-OTHER-BALLOT',
    edits: [
      {
        find: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n)",
        replace: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n >= n)",
      },
    ],
  },
  {
    mistake: 'L13-OTHER-BALLOT',
    edits: [
      {
        find: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n)",
        replace: "indicesWhere(earlier, (event) => event.type === 'promise')",
      },
    ],
  },
  {
    mistake: 'L13-OTHER-BALLOT',
    edits: [
      {
        find: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n)",
        replace: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n <= n)",
      },
    ],
  },

  {
    mistake: 'L13-PROMISE-HALF',
    edits: [
      {
        find: 'return isMajority(acceptors, senders);',
        replace: 'return 2 * new Set(senders).size >= acceptors.length;',
      },
    ],
  },
  {
    mistake: 'L13-PROMISE-HALF',
    edits: [
      {
        find: 'if (hasMajorityAtMost(NO_VOTE)) return true;',
        replace:
          'if (promises.every(({ acceptedN }) => acceptedN === null)) return true;\nif (hasMajorityAtMost(NO_VOTE)) return true;',
      },
    ],
  },
  {
    mistake: 'L13-PROMISE-HALF',
    edits: [
      {
        find: 'return isMajority(acceptors, senders);',
        replace: 'return 2 * new Set(senders).size > new Set(promises.map(({ from }) => from)).size;',
      },
    ],
  },
  {
    mistake: 'L13-PROMISE-HALF',
    edits: [
      {
        find: 'if (hasMajorityAtMost(NO_VOTE)) return true;',
        replace: 'if (promises.length === 0) return true;\nif (hasMajorityAtMost(NO_VOTE)) return true;',
      },
    ],
  },

  {
    mistake: 'L13-PROMISE-TOO-LATE',
    edits: [
      {
        find: "if (event?.type === 'accept') return checkProposal(acceptors, earlier, event);",
        replace: "if (event?.type === 'accept') return checkProposal(acceptors, earlier, event, events);",
      },
      { find: '{ n, v }: ValueProposed,', replace: '{ n, v }: ValueProposed,\nevents: readonly PaxosEvent[],' },
      {
        find: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n)",
        replace: "indicesWhere(events, (event) => event.type === 'promise' && event.n === n)",
      },
      { find: 'earlier[index] as PromiseGiven', replace: 'events[index] as PromiseGiven' },
    ],
  },

  {
    mistake: 'L13-ANY-REPORT',
    edits: [
      {
        find: 'acceptedN !== null && acceptedV === v && hasMajorityAtMost(acceptedN)',
        replace: 'acceptedN !== null && acceptedV === v',
      },
    ],
  },
  {
    mistake: 'L13-ANY-REPORT',
    edits: [
      {
        find: 'acceptedN !== null && acceptedV === v && hasMajorityAtMost(acceptedN)',
        replace: 'acceptedN !== null && acceptedV === v && hasMajorityAtMost(Infinity)',
      },
    ],
  },

  {
    mistake: 'L13-ANY-VALUE',
    edits: [
      {
        find: 'acceptedN !== null && acceptedV === v && hasMajorityAtMost(acceptedN)',
        replace: 'acceptedN !== null && hasMajorityAtMost(acceptedN)',
      },
    ],
  },
  {
    mistake: 'L13-ANY-VALUE',
    edits: [
      {
        find: 'if (hasMajorityAtMost(NO_VOTE)) return true;',
        replace:
          'if (hasMajorityAtMost(Infinity) && promises.some(({ acceptedN }) => acceptedN === null)) return true;',
      },
    ],
  },

  {
    mistake: 'L13-FALSY-REPORT',
    edits: [
      {
        find: '({ acceptedN }) => (acceptedN ?? NO_VOTE) <= ballot',
        replace: '({ acceptedN, acceptedV }) => !acceptedV || (acceptedN ?? NO_VOTE) <= ballot',
      },
    ],
  },
  {
    mistake: 'L13-FALSY-REPORT',
    edits: [
      {
        find: '({ acceptedN }) => (acceptedN ?? NO_VOTE) <= ballot',
        replace: '({ acceptedN, acceptedV }) => acceptedV === null || (acceptedN ?? NO_VOTE) <= ballot',
      },
    ],
  },

  {
    mistake: 'L13-SUPPORT-TOO-NARROW',
    edits: [
      {
        find: 'acceptedN !== null && acceptedV === v && hasMajorityAtMost(acceptedN)',
        replace: 'acceptedN !== null && acceptedV === v && hasMajorityAtMost(acceptedN - 1)',
      },
    ],
  },
  {
    mistake: 'L13-SUPPORT-TOO-NARROW',
    edits: [
      {
        find: '(acceptedN ?? NO_VOTE) <= ballot',
        replace: '(ballot === NO_VOTE ? acceptedN === null : acceptedN !== null && acceptedN <= ballot)',
      },
    ],
  },
  {
    mistake: 'L13-SUPPORT-TOO-NARROW',
    edits: [{ find: '(acceptedN ?? NO_VOTE) <= ballot', replace: '(acceptedN ?? NO_VOTE) === ballot' }],
  },
  {
    mistake: 'L13-SUPPORT-TOO-NARROW',
    edits: [{ find: '(acceptedN ?? NO_VOTE) <= ballot', replace: 'acceptedN === null || acceptedN === ballot' }],
  },

  {
    mistake: 'L13-NO-FREE-CHOICE',
    edits: [{ find: 'if (hasMajorityAtMost(NO_VOTE)) return true;', replace: '' }],
  },
  {
    mistake: 'L13-NO-FREE-CHOICE',
    edits: [{ find: '(acceptedN ?? NO_VOTE) <= ballot', replace: '(acceptedN ?? NO_VOTE) < ballot' }],
  },

  {
    mistake: 'L13-EXPLAIN-ORDER',
    design: 'safe-votes',
    edits: [{ find: 'return explanations;', replace: 'return explanations.sort((a, b) => a.n - b.n);' }],
  },
  {
    mistake: 'L13-EXPLAIN-ORDER',
    edits: [{ find: 'return explanations;', replace: 'return explanations.sort((a, b) => a.n - b.n);' }],
  },

  {
    mistake: 'L13-EXPLAINED-AGAIN',
    edits: [{ find: 'explained.add(n);', replace: 'explained.clear();\n    explained.add(n);' }],
  },
  {
    mistake: 'L13-EXPLAINED-AGAIN',
    edits: [{ find: 'explained.add(n);', replace: '' }],
  },

  {
    mistake: 'L13-EXPLAIN-LATER',
    edits: [
      {
        find: 'explained.add(n);',
        replace:
          'const old = explanations.findIndex((explanation) => explanation.n === n);\nif (old >= 0) explanations.splice(old, 1);',
      },
    ],
  },
  {
    mistake: 'L13-EXPLAIN-LATER',
    edits: [{ find: 'highestReporters(events.slice(0, step), n)', replace: 'highestReporters(events, n)' }],
  },

  {
    mistake: 'L13-ONE-FORCER',
    edits: [{ find: '[...new Set(reporters)]', replace: 'reporters.slice(0, 1)' }],
  },
  {
    mistake: 'L13-ONE-FORCER',
    edits: [{ find: '[...new Set(reporters)]', replace: 'reporters.slice(-1)' }],
  },

  {
    mistake: 'L13-EXPLAIN-OTHER-BALLOT',
    edits: [
      {
        find: "event.type === 'promise' && event.n === n);  const highest",
        replace: "event.type === 'promise');\nconst highest",
      },
    ],
  },
  {
    mistake: 'L13-EXPLAIN-OTHER-BALLOT',
    edits: [
      {
        find: "event.type === 'promise' && event.n === n);  const highest",
        replace: "event.type === 'promise' && event.n >= n);\nconst highest",
      },
    ],
  },

  {
    mistake: 'L13-LOWER-FORCERS',
    edits: [
      {
        find: 'promises.filter(({ acceptedN }) => acceptedN === highest)',
        replace: 'promises.filter(({ acceptedN }) => acceptedN !== null && acceptedN <= highest)',
      },
    ],
  },
  {
    mistake: 'L13-LOWER-FORCERS',
    edits: [
      {
        find: 'promises.filter(({ acceptedN }) => acceptedN === highest)',
        replace:
          'promises.filter(({ acceptedN, acceptedV }) => acceptedN !== null && acceptedV === promises.find((other) => other.acceptedN === highest)?.acceptedV)',
      },
    ],
  },
  {
    mistake: 'L13-LOWER-FORCERS',
    edits: [
      {
        find: 'Math.max(NO_VOTE, ...promises.map(({ acceptedN }) => acceptedN ?? NO_VOTE))',
        replace: 'promises.flatMap(({ acceptedN }) => acceptedN ?? []).sort().at(-1)',
      },
    ],
  },
  {
    mistake: 'L13-LOWER-FORCERS',
    edits: [
      {
        find: 'Math.max(NO_VOTE, ...promises.map(({ acceptedN }) => acceptedN ?? NO_VOTE))',
        replace: 'Math.min(...promises.flatMap(({ acceptedN }) => acceptedN ?? []))',
      },
    ],
  },

  {
    mistake: 'L13-FORCED-WITHOUT-VOTE',
    edits: [
      {
        find: 'promises.filter(({ acceptedN }) => acceptedN === highest)',
        replace: 'promises.filter(({ acceptedN }) => (acceptedN ?? NO_VOTE) === highest)',
      },
    ],
  },
  {
    mistake: 'L13-FORCED-WITHOUT-VOTE',
    edits: [
      {
        find: 'Math.max(NO_VOTE, ...promises.map(({ acceptedN }) => acceptedN ?? NO_VOTE))',
        replace: 'promises.flatMap(({ acceptedN }) => acceptedN ?? []).reduce((a, b) => Math.max(a, b))',
      },
    ],
  },

  {
    mistake: 'L13-EXPLAIN-FALSY',
    edits: [
      {
        find: 'promises.filter(({ acceptedN }) => acceptedN === highest)',
        replace: 'promises.filter(({ acceptedN, acceptedV }) => acceptedV && acceptedN === highest)',
      },
    ],
  },

  {
    mistake: 'L13-EXPLAIN-STEP',
    edits: [{ find: 'explanations.push({ step,', replace: 'explanations.push({ step: explanations.length,' }],
  },

  {
    mistake: 'L13-SCOPE',
    edits: [
      {
        find: 'if (event.n > scope.ballots) continue;',
        replace: 'if (event.n > Math.min(scope.ballots, 2)) continue;',
      },
    ],
  },
  {
    mistake: 'L13-SCOPE',
    edits: [{ find: 'if (event.n > scope.ballots) continue;', replace: 'if (event.n > 2) continue;' }],
  },
  {
    mistake: 'L13-SCOPE',
    edits: [{ find: 'event.n > scope.ballots', replace: 'event.n > scope.ballots || visit.path.length >= 10' }],
  },
  {
    mistake: 'L13-SCOPE',
    edits: [{ find: 'if (event.n > scope.ballots) continue;', replace: 'if (event.n >= scope.ballots) continue;' }],
  },
  {
    mistake: 'L13-SCOPE',
    edits: [{ find: '    queue.add(visit);\n', replace: '    if (seen.size < 500) queue.add(visit);\n' }],
  },
  {
    mistake: 'L13-SCOPE',
    edits: [{ find: '      if (event.n > scope.ballots) continue;\n', replace: '' }],
  },
  {
    mistake: 'L13-SCOPE',
    design: 'layers',
    edits: [
      {
        find: '.filter((event) => event.n <= ballots)',
        replace: '.filter((event) => event.n <= model.acceptors.length + ballots)',
      },
    ],
  },
  {
    mistake: 'L13-SCOPE',
    design: 'safe-votes',
    edits: [
      {
        find: 'if (event.n > scope.ballots) continue;',
        replace: 'if (event.n >= scope.ballots && event.n > 2) continue;',
      },
    ],
  },
  {
    mistake: 'L13-SCOPE',
    design: 'layers',
    edits: [
      {
        find: 'for (let layer: readonly Visit[] = [start]; layer.length > 0; ) {',
        replace:
          'let depth = 0;\n  for (let layer: readonly Visit[] = [start]; layer.length > 0 && depth < 10; depth++) {',
      },
    ],
  },
  {
    mistake: 'L13-SCOPE',
    design: 'depth-first',
    edits: [{ find: '.filter(({ n }) => n <= ballots)', replace: '.filter(({ n }) => n < Math.max(ballots, 3))' }],
  },
  {
    mistake: 'L13-SCOPE',
    edits: [{ find: 'if (event.n > scope.ballots) continue;', replace: 'if (event.n > scope.ballots) break;' }],
  },

  {
    mistake: 'L13-STATE-KEY',
    edits: [{ find: 'keyOf([visit.state, new Set(visit.history.map(keyOf))])', replace: 'keyOf(visit.state)' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    edits: [{ find: 'keyOf([visit.state,', replace: 'JSON.stringify([visit.state,' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    edits: [{ find: 'new Set(visit.history.map(keyOf))', replace: 'visit.history' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    edits: [
      {
        find: 'keyOf([visit.state, new Set(visit.history.map(keyOf))])',
        replace: 'keyOf(new Set(visit.history.map(keyOf)))',
      },
    ],
  },
  {
    mistake: 'L13-STATE-KEY',
    design: 'layers',
    edits: [{ find: 'key: keyOf({ state, history })', replace: 'key: JSON.stringify(state)' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    design: 'safe-votes',
    edits: [{ find: 'keyOf([node.state, node.ledger])', replace: 'JSON.stringify([node.state, node.ledger])' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    design: 'depth-first',
    edits: [{ find: "[...new Set(events.map(keyOf))].sort().join(' ')", replace: "events.map(keyOf).join(' ')" }],
  },
  // The key omits promises and proposals.
  {
    mistake: 'L13-STATE-KEY',
    edits: [
      {
        find: 'visit.history.map(keyOf)',
        replace: "visit.history.filter(({ type }) => type === 'accepted').map(keyOf)",
      },
    ],
  },
  {
    mistake: 'L13-STATE-KEY',
    design: 'safe-votes',
    edits: [{ find: 'keyOf([node.state, node.ledger])', replace: 'keyOf([node.state, node.ledger.votes])' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    edits: [{ find: 'new Set(visit.history.map(keyOf))', replace: 'visit.history.map(keyOf).sort()' }],
  },

  {
    mistake: 'L13-VACUOUS',
    edits: [
      {
        find: 'if (event.n > scope.ballots) continue;',
        replace: "if (!(Number(event['ballot']) <= scope.ballots)) continue;",
      },
    ],
  },
  {
    mistake: 'L13-VACUOUS',
    edits: [
      {
        find: 'model.step(visit.state, event);',
        replace: 'model.step(model.start, model.events(model.start).find(({ n }) => n === event.n) ?? event);',
      },
    ],
  },
  {
    mistake: 'L13-VACUOUS',
    edits: [
      {
        find: 'addIfNew({ state, history, path });',
        replace: "if (happened.some(({ type }) => type === 'promise')) addIfNew({ state, history, path });",
      },
    ],
  },
  {
    mistake: 'L13-VACUOUS',
    edits: [
      {
        find: 'if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;',
        replace:
          "if (visit.history.length > 0 && visit.history.every(({ type }) => type === 'accepted')) statesWithChoice++;",
      },
    ],
  },
  {
    mistake: 'L13-VACUOUS',
    design: 'safe-votes',
    edits: [{ find: 'while (pending.size > 0) {', replace: 'while (pending.size > 1) {' }],
  },
  {
    mistake: 'L13-VACUOUS',
    design: 'layers',
    edits: [
      {
        find: 'if (addIfNew(reached, { from: visit.key, via })) next.push(reached);',
        replace: 'if (!addIfNew(reached, { from: visit.key, via })) next.push(reached);',
      },
    ],
  },
  {
    mistake: 'L13-VACUOUS',
    design: 'depth-first',
    edits: [
      { find: '.filter(({ n }) => n <= ballots)', replace: ".filter((event) => Number(event['round']) <= ballots)" },
    ],
  },

  {
    mistake: 'L13-ONE-EVENT',
    edits: [{ find: '...happened]', replace: '...happened.slice(0, 1)]' }],
  },
  {
    mistake: 'L13-ONE-EVENT',
    edits: [
      {
        find: 'let step = visit.history.length; step < history.length',
        replace: 'let step = Math.max(visit.history.length, history.length - 1); step < history.length',
      },
    ],
  },

  {
    mistake: 'L13-UNCHANGED-SKIPPED',
    edits: [
      {
        find: 'const path = [...visit.path, event];',
        replace: 'if (keyOf(state) === keyOf(visit.state)) continue;\n      const path = [...visit.path, event];',
      },
    ],
  },

  {
    mistake: 'L13-PATH',
    edits: [{ find: 'events: path', replace: 'events: visit.path' }],
  },
  {
    mistake: 'L13-PATH',
    edits: [{ find: 'events: path', replace: 'events: [event]' }],
  },
  {
    mistake: 'L13-PATH',
    edits: [{ find: 'events: path', replace: 'events: history as unknown as ModelEvent[]' }],
  },

  {
    mistake: 'L13-SHARED-ARRAYS',
    edits: [
      {
        find: 'const path = [...visit.path, event];',
        replace: 'const path = visit.path as ModelEvent[];\npath.push(event);',
      },
    ],
  },

  {
    mistake: 'L13-CHOICE-COUNT',
    edits: [
      {
        find: 'if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;',
        replace: "if (visit.history.some(({ type }) => type === 'accepted')) statesWithChoice++;",
      },
    ],
  },
  {
    mistake: 'L13-CHOICE-COUNT',
    edits: [
      {
        find: 'if (seen.has(key)) return; seen.add(key); if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;',
        replace:
          'if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;\nif (seen.has(key)) return;\nseen.add(key);',
      },
    ],
  },

  // Bugs without a named mistake.
  {
    about: 'puts the number of choices into the key, instead of the votes',
    step: 5,
    edits: [
      {
        find: 'new Set(visit.history.map(keyOf))',
        replace:
          "new Set(visit.history.filter(({ type }) => type !== 'accepted').map(keyOf)), findChoices(model.acceptors, visit.history).length",
      },
    ],
  },
  {
    about: 'stops searching after twenty events',
    step: 5,
    edits: [{ find: 'queue.add(visit);', replace: 'if (visit.history.length < 20) queue.add(visit);' }],
  },
];
