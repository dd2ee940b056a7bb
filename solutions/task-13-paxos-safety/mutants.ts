import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // L13-CURRENT-STATE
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [
      {
        find: 'filter(({ ledger }) => chosenValues(acceptors, ledger).length > 0)',
        replace:
          'filter(({ ledger }) => {\n      const last = new Map([...ledger.votes].sort(([a], [b]) => a - b).flatMap(([n, voters]) => [...voters.keys()].map((id) => [id, n] as const)));\n      return [...ledger.votes.keys()].some((n) => 2 * [...last.values()].filter((item) => item === n).length > acceptors.length);\n    })',
      },
    ],
  },

  // L13-TWICE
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
    second: true,
    edits: [
      {
        find: 'new Set(votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).map(({ event }) => event.from)).size * 2',
        replace: 'votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).length * 2',
      },
    ],
  },

  // L13-CROSS-BALLOT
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
    second: true,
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
    second: true,
    edits: [
      { find: 'other.from === id && other.n === n && other.v === v', replace: 'other.from === id && other.v === v' },
    ],
  },

  // L13-SCOPE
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [{ find: '.filter(({ n }) => n <= ballots)', replace: '.filter(({ n }) => n < Math.max(ballots, 3))' }],
  },

  // L13-STATE-KEY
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
    second: true,
    edits: [{ find: 'key: keyOf({ state, history })', replace: 'key: JSON.stringify(state)' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    design: 'safe-votes',
    second: true,
    edits: [{ find: 'keyOf([node.state, node.ledger])', replace: 'JSON.stringify([node.state, node.ledger])' }],
  },
  {
    mistake: 'L13-STATE-KEY',
    design: 'depth-first',
    second: true,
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
    second: true,
    edits: [{ find: 'keyOf([node.state, node.ledger])', replace: 'keyOf([node.state, node.ledger.votes])' }],
  },

  // L13-VACUOUS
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
    second: true,
    edits: [{ find: 'while (pending.size > 0) {', replace: 'while (pending.size > 1) {' }],
  },
  {
    mistake: 'L13-VACUOUS',
    design: 'layers',
    second: true,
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
    second: true,
    edits: [
      { find: '.filter(({ n }) => n <= ballots)', replace: ".filter((event) => Number(event['round']) <= ballots)" },
    ],
  },

  // L13-TOO-STRONG
  {
    mistake: 'L13-TOO-STRONG',
    edits: [
      {
        find: "if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);",
        replace:
          "if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);\n  if (event) {\n    const witness = indicesWhere(earlier, (other) => other.type === 'promise' && other.from === event.from && other.n > event.n);\n    if (witness.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness };\n  }",
      },
    ],
  },
  {
    mistake: 'L13-TOO-STRONG',
    edits: [
      {
        find: "if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);",
        replace:
          "if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);\n  if (event) {\n    const witness = indicesWhere(earlier, (other) => other.type === 'promise' && other.from === event.from && other.n >= event.n);\n    if (witness.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness };\n  }",
      },
    ],
  },
  {
    mistake: 'L13-TOO-STRONG',
    edits: [{ find: ' && event.v !== v', replace: '' }],
  },
  {
    mistake: 'L13-TOO-STRONG',
    step: 3,
    edits: [
      {
        find: 'if (hasMajorityAtMost(NO_VOTE)) return true;',
        replace:
          'const highest = Math.max(NO_VOTE, ...promises.map(({ acceptedN }) => acceptedN ?? NO_VOTE));\n  if (promises.some(({ acceptedN, acceptedV }) => acceptedN === highest && acceptedV !== v)) return false;\n  if (hasMajorityAtMost(NO_VOTE)) return true;',
      },
    ],
  },
  {
    mistake: 'L13-TOO-STRONG',
    step: 2,
    edits: [
      {
        find: 'if (!thisChoice) return undefined;',
        replace:
          "const differing = indicesWhere(earlier, (event) => event.type === 'accepted' && event.v !== vote.v);\n  if (differing.length > 0) return { ok: false, violated: 'AGREE', step, witness: differing };\n  if (!thisChoice) return undefined;",
      },
    ],
  },
  {
    mistake: 'L13-TOO-STRONG',
    design: 'safe-votes',
    second: true,
    edits: [
      {
        find: "  if (event.type === 'promise') return undefined;\n",
        replace:
          "  if (event.type === 'promise') return (ledger.promised[event.from] ?? 0) >= event.n ? 'PROMISE-MONO' : undefined;\n",
      },
    ],
  },
  {
    mistake: 'L13-TOO-STRONG',
    design: 'layers',
    second: true,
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
    design: 'depth-first',
    second: true,
    edits: [
      {
        find: 'other.event.n === event.n && !Object.is(other.event.v, event.v));\n    if (conflict)',
        replace: 'other.event.n === event.n);\n    if (conflict)',
      },
    ],
  },

  // Bugs without a mistake id.
  {
    about: 'treats a value as chosen when exactly half of the acceptors voted for it',
    step: 5,
    design: 'depth-first',
    edits: [{ find: '.size * 2 > acceptors.length', replace: '.size * 2 >= acceptors.length' }],
  },
  {
    about: 'detects a second chosen value only under a higher ballot than the first',
    step: 2,
    design: 'depth-first',
    edits: [
      { find: 'if (Object.is(v, event.v)) continue;', replace: 'if (event.n <= n || Object.is(v, event.v)) continue;' },
    ],
  },
  {
    about: 'requires the highest vote of all promises, instead of the highest vote of some majority',
    step: 3,
    edits: [
      {
        find: 'hasMajorityAtMost(acceptedN)',
        replace: 'hasMajorityAtMost(acceptedN) && promises.every((other) => (other.acceptedN ?? NO_VOTE) <= acceptedN)',
      },
    ],
  },
  {
    about: 'adds only the first event of a step to the history',
    step: 5,
    edits: [{ find: '...happened]', replace: '...happened.slice(0, 1)]' }],
  },
  {
    about: 'sorts the explanations by ballot',
    step: 4,
    design: 'safe-votes',
    edits: [{ find: 'return explanations;', replace: 'return explanations.sort((a, b) => a.n - b.n);' }],
  },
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
    about: 'skips steps that leave the state unchanged',
    step: 5,
    edits: [
      {
        find: 'const path = [...visit.path, event];',
        replace: 'if (keyOf(state) === keyOf(visit.state)) continue;\n      const path = [...visit.path, event];',
      },
    ],
  },
  {
    about: 'compares chosen values as text',
    step: 2,
    edits: [{ find: 'v !== thisChoice.v', replace: 'String(v) !== String(thisChoice.v)' }],
  },
  {
    about: 'stops searching after twenty events',
    step: 5,
    edits: [{ find: 'queue.add(visit);', replace: 'if (visit.history.length < 20) queue.add(visit);' }],
  },
  {
    about: 'explains a ballot again if another ballot proposed in between',
    step: 4,
    edits: [{ find: 'explained.add(n);', replace: 'explained.clear();\n    explained.add(n);' }],
  },
  {
    about: "compares a vote only with the acceptor's last promise",
    edits: [
      {
        find: 'event.from === from && event.n > n',
        replace:
          "event.from === from && event.n > n && event === earlier.findLast((other) => other.type === 'promise' && other.from === from)",
      },
    ],
  },
  {
    about: "lists other acceptors' promises in a witness",
    edits: [
      {
        find: 'witness: higherPromises',
        replace: "witness: indicesWhere(earlier, (event) => event.type === 'promise' && event.n > n)",
      },
    ],
  },
  {
    about: 'lists the votes for only one choice in a witness',
    edits: [{ find: '[...thisChoice.indices, ...otherChoice.indices]', replace: 'otherChoice.indices' }],
  },
  {
    about: 'explains a proposal with promises that came after it',
    edits: [{ find: 'highestReporters(events.slice(0, step), n)', replace: 'highestReporters(events, n)' }],
  },
  {
    about: 'names only one of the acceptors that force a value',
    edits: [{ find: '[...new Set(reporters)]', replace: 'reporters.slice(0, 1)' }],
  },
  {
    about: 'leaves the violating event out of a counterexample',
    edits: [{ find: 'events: path', replace: 'events: visit.path' }],
  },
  {
    about: 'looks for a majority only from the second vote of a ballot on',
    edits: [{ find: 'indices.includes(step)', replace: 'indices.indexOf(step) > 0' }],
  },
  {
    about: 'counts a repeated promise twice',
    edits: [
      { find: 'return isMajority(acceptors, senders);', replace: 'return 2 * senders.length > acceptors.length;' },
    ],
  },
  {
    about: 'counts promises for higher ballots towards a proposal',
    step: 3,
    edits: [
      {
        find: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n)",
        replace: "indicesWhere(earlier, (event) => event.type === 'promise' && event.n >= n)",
      },
    ],
  },
  {
    mistake: 'L13-STATE-KEY',
    edits: [{ find: 'new Set(visit.history.map(keyOf))', replace: 'visit.history.map(keyOf).sort()' }],
  },
];
