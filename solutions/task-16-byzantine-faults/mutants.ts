import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L16-AMNESIA',
    edits: [
      {
        find: "    if (observation.kind !== 'signed') continue;",
        replace:
          "    if (observation.kind === 'restarted') firstSigned.clear();\n    if (observation.kind !== 'signed') continue;",
      },
    ],
  },
  {
    mistake: 'L16-AMNESIA',
    edits: [
      {
        find: 'if (equivocation)',
        replace: "if (equivocation && !observations.slice(...equivocation).some(({ kind }) => kind === 'restarted'))",
      },
    ],
  },
  {
    mistake: 'L16-AMNESIA',
    design: 'automaton',
    edits: [
      {
        find: "      return raiseTo({ ...state, firstMissed: null }, 'crash', [at]);",
        replace: "      return raiseTo({ ...state, firstMissed: null, signed: new Map() }, 'crash', [at]);",
      },
    ],
  },
  {
    mistake: 'L16-AMNESIA',
    design: 'timed',
    edits: [
      {
        find: '    if (conflict) return',
        replace: '    if (conflict && restartsBetween(observations, conflict.at, at).length === 0) return',
      },
    ],
  },

  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: "kind === 'missed' || kind === 'restarted'",
        replace: "kind === 'missed' || kind === 'restarted' || kind === 'unheard'",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [{ find: "if (kind === 'missed')", replace: "if (kind === 'missed' || kind === 'lost')" }],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: "if (observation.kind !== 'signed') continue;",
        replace: "if (observation.kind !== 'signed' && observation.kind !== 'accused') continue;",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: 'const omission =',
        replace:
          "const duplicate = observations.findIndex((observation, position) => observation.kind === 'arrived' && observations.slice(0, position).some((earlier) => earlier.kind === 'arrived' && earlier.to === observation.to && earlier.message === observation.message));\n  if (duplicate >= 0) return { class: 'byzantine', witness: [duplicate] };\n  const omission =",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    design: 'automaton',
    edits: [
      {
        find: '    default:\n      return state;\n  }\n}\n\nfunction afterActivity',
        replace:
          "    case 'garbled':\n      return raiseTo(state, 'byzantine', [at]);\n    default:\n      return state;\n  }\n}\n\nfunction afterActivity",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    design: 'timed',
    edits: [
      {
        find: "    else if (observation.kind === 'missed' && activity",
        replace: "    else if ((observation.kind === 'missed' || observation.kind === 'unheard') && activity",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: "kind === 'missed' || kind === 'restarted'",
        replace: "kind === 'missed' || kind === 'restarted' || kind === 'lost'",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: "kind === 'missed' || kind === 'restarted'",
        replace: "kind === 'missed' || kind === 'restarted' || kind === 'lost' || kind === 'unheard'",
      },
      {
        find: "if (kind === 'missed')",
        replace: "if (kind === 'missed' || kind === 'lost' || kind === 'unheard')",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: "kind === 'missed' || kind === 'restarted'",
        replace: "kind === 'missed' || kind === 'restarted' || kind === 'lost'",
      },
      { find: "if (kind === 'missed')", replace: "if (kind === 'missed' || kind === 'lost')" },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: 'const equivocation = findEquivocation(observations);',
        replace:
          "const blamed = observations.findIndex(({ kind }) => kind === 'accused');\n  if (blamed >= 0) return { class: 'byzantine', witness: [blamed] };\n  const equivocation = findEquivocation(observations);",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: 'const equivocation = findEquivocation(observations);',
        replace:
          "const blamed = observations.findIndex(({ kind }) => kind === 'garbled');\n  if (blamed >= 0) return { class: 'byzantine', witness: [blamed] };\n  const equivocation = findEquivocation(observations);",
      },
    ],
  },
  {
    mistake: 'L16-BLAME-NETWORK',
    edits: [
      {
        find: 'const equivocation = findEquivocation(observations);',
        replace:
          "const blamed = observations.findIndex(({ kind }) => kind === 'accused' || kind === 'garbled');\n  if (blamed >= 0) return { class: 'byzantine', witness: [blamed] };\n  const equivocation = findEquivocation(observations);",
      },
    ],
  },

  {
    mistake: 'L16-SILENCE',
    edits: [{ find: "{ class: 'crash',", replace: "{ class: 'byzantine'," }],
  },
  {
    mistake: 'L16-SILENCE',
    edits: [
      {
        find: "  if (omission) return { class: 'omission', witness: omission };",
        replace: "  if (omission) return { class: 'byzantine', witness: omission };",
      },
    ],
  },
  {
    mistake: 'L16-SILENCE',
    edits: [{ find: 'firstMissed ??= position;', replace: 'return [position];' }],
  },
  {
    mistake: 'L16-SILENCE',
    design: 'automaton',
    edits: [
      {
        find: "      return raiseTo({ ...state, firstMissed: state.firstMissed ?? at }, 'crash', [at]);",
        replace: "      return raiseTo({ ...state, firstMissed: state.firstMissed ?? at }, 'omission', [at]);",
      },
    ],
  },

  {
    mistake: 'L16-RESTART-NO-EXCUSE',
    design: 'rules',
    edits: [
      {
        find: "  history.forEach((item, at) => (item.kind === 'restarted' ? uptimes.push([]) : uptimes.at(-1)?.push(at)));",
        replace: '  history.forEach((_item, at) => uptimes.at(-1)?.push(at));',
      },
    ],
  },
  {
    mistake: 'L16-RESTART-NO-EXCUSE',
    edits: [{ find: "if (kind === 'restarted') firstMissed = undefined;", replace: '' }],
  },

  {
    mistake: 'L16-RESTART-EXCUSES-ALL',
    edits: [{ find: 'if (omission)', replace: "if (omission && observations.at(-1)?.kind !== 'restarted')" }],
  },
  {
    mistake: 'L16-RESTART-EXCUSES-ALL',
    edits: [
      { find: 'if (omission)', replace: "if (omission && !observations.some(({ kind }) => kind === 'restarted'))" },
    ],
  },
  {
    mistake: 'L16-RESTART-EXCUSES-ALL',
    edits: [
      {
        find: "if (kind === 'restarted') firstMissed = undefined;",
        replace: "if (kind === 'restarted' && firstMissed !== undefined) return undefined;",
      },
    ],
  },

  {
    mistake: 'L16-SENT-BEFORE-MISS',
    edits: [
      {
        find: 'const omission = findOmission(observations);',
        replace:
          "const pair = ['missed', 'sent'].map((wanted) => observations.findIndex(({ kind }) => kind === wanted));\n  const omission = pair.includes(-1) ? findOmission(observations) : pair;",
      },
    ],
  },

  {
    mistake: 'L16-LATE-IS-FAULT',
    edits: [
      {
        find: "kind === 'missed' || kind === 'restarted'",
        replace: "kind === 'missed' || kind === 'restarted' || kind === 'late'",
      },
    ],
  },
  {
    mistake: 'L16-LATE-IS-FAULT',
    edits: [{ find: "if (kind === 'missed')", replace: "if (kind === 'missed' || kind === 'late')" }],
  },

  {
    mistake: 'L16-SIGNS-OF-LIFE',
    edits: [{ find: "kind === 'sent' || kind === 'signed' || kind === 'late'", replace: "kind === 'sent'" }],
  },
  {
    mistake: 'L16-SIGNS-OF-LIFE',
    edits: [
      {
        find: "kind === 'sent' || kind === 'signed' || kind === 'late'",
        replace: "kind === 'sent' || kind === 'late'",
      },
    ],
  },
  {
    mistake: 'L16-SIGNS-OF-LIFE',
    edits: [
      {
        find: "kind === 'sent' || kind === 'signed' || kind === 'late'",
        replace: "kind === 'sent' || kind === 'signed'",
      },
    ],
  },

  {
    mistake: 'L16-FALSE-SIGN-OF-LIFE',
    edits: [{ find: "|| kind === 'late';", replace: "|| kind === 'late' || kind === 'arrived';" }],
  },
  {
    mistake: 'L16-FALSE-SIGN-OF-LIFE',
    edits: [
      {
        find: "kind === 'sent' || kind === 'signed' || kind === 'late'",
        replace: "kind !== 'missed' && kind !== 'restarted'",
      },
    ],
  },
  {
    mistake: 'L16-FALSE-SIGN-OF-LIFE',
    edits: [
      {
        find: "kind === 'sent' || kind === 'signed' || kind === 'late'",
        replace: "kind !== 'restarted' && position !== firstMissed",
      },
    ],
  },
  {
    mistake: 'L16-FALSE-SIGN-OF-LIFE',
    edits: [
      {
        find: "kind === 'sent' || kind === 'signed' || kind === 'late'",
        replace:
          "kind === 'sent' || kind === 'signed' || kind === 'late' || kind === 'arrived' || kind === 'lost' || kind === 'garbled'",
      },
    ],
  },

  {
    mistake: 'L16-NEXT-ONLY',
    edits: [
      {
        find: 'if (isActivity && firstMissed !== undefined) return [firstMissed, position];',
        replace: "if (isActivity && observations[position - 1]?.kind === 'missed') return [position - 1, position];",
      },
    ],
  },

  {
    mistake: 'L16-POSITION-ZERO',
    edits: [{ find: 'if (crash >= 0)', replace: 'if (crash > 0)' }],
  },
  {
    mistake: 'L16-POSITION-ZERO',
    edits: [{ find: 'isActivity && firstMissed !== undefined', replace: 'isActivity && firstMissed' }],
  },

  {
    mistake: 'L16-FIRST-FAULT',
    edits: [
      {
        find: 'if (equivocation)',
        replace: 'if (equivocation && !findOmission(observations.slice(0, equivocation[1])))',
      },
    ],
  },
  {
    mistake: 'L16-FIRST-FAULT',
    edits: [{ find: 'if (equivocation)', replace: 'if (equivocation && !findOmission(observations))' }],
  },
  {
    mistake: 'L16-FIRST-FAULT',
    edits: [
      {
        find: 'const equivocation = findEquivocation(observations);',
        replace:
          "const fault = observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted');\n  if (fault >= 0) return { class: 'crash', witness: [fault] };\n  const equivocation = findEquivocation(observations);",
      },
    ],
  },
  {
    mistake: 'L16-FIRST-FAULT',
    edits: [
      {
        find: 'if (omission)',
        replace: "if (omission && !observations.some(({ kind }) => kind === 'missed' || kind === 'restarted'))",
      },
    ],
  },

  {
    mistake: 'L16-REPEAT-IS-CONFLICT',
    edits: [{ find: 'if (first && first.value !== value)', replace: 'if (first)' }],
  },

  {
    mistake: 'L16-PLACE-IGNORED',
    edits: [
      {
        find: 'const { place, value } = observation;',
        replace: "const { value } = observation;\n    const place = 'any';",
      },
    ],
  },

  {
    mistake: 'L16-LAST-SIGNED-ONLY',
    edits: [
      {
        find: 'if (!first) firstSigned.set(place, { value, position });',
        replace: 'firstSigned.clear();\n    firstSigned.set(place, { value, position });',
      },
    ],
  },

  {
    mistake: 'L16-EMPTY-VALUE',
    edits: [{ find: 'if (first && first.value', replace: 'if (first?.value && first.value' }],
  },

  {
    mistake: 'L16-RESTART-NO-CRASH',
    edits: [{ find: "kind === 'missed' || kind === 'restarted'", replace: "kind === 'missed'" }],
  },

  {
    mistake: 'L16-MISS-NO-CRASH',
    edits: [{ find: "kind === 'missed' || kind === 'restarted'", replace: "kind === 'restarted'" }],
  },

  {
    mistake: 'L16-EXCUSED-NO-CRASH',
    edits: [
      {
        find: "observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted')",
        replace:
          "observations.findIndex(({ kind }, at) => kind === 'missed' && !observations.slice(at).some((later) => later.kind === 'restarted'))",
      },
    ],
  },

  {
    mistake: 'L16-WITNESS',
    edits: [{ find: 'witness: equivocation', replace: 'witness: [...observations.keys()]' }],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [
      { find: 'witness: omission', replace: 'witness: [...observations.keys()]' },
      { find: 'witness: equivocation', replace: 'witness: [...observations.keys()]' },
      { find: 'witness: [crash]', replace: 'witness: [...observations.keys()]' },
    ],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [{ find: 'witness: omission', replace: 'witness: omission.slice(0, 1)' }],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [{ find: 'witness: omission', replace: 'witness: omission.slice(1)' }],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [{ find: 'witness: equivocation', replace: 'witness: equivocation.slice(1)' }],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [
      { find: 'witness: omission', replace: 'witness: omission.slice(1)' },
      { find: 'witness: equivocation', replace: 'witness: equivocation.slice(1)' },
    ],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [{ find: 'witness: [crash]', replace: 'witness: []' }],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [
      {
        find: 'const equivocation = findEquivocation(observations);',
        replace:
          "observations = observations.filter(({ kind }) => ['sent', 'signed', 'missed', 'late', 'restarted'].includes(kind));\n  const equivocation = findEquivocation(observations);",
      },
    ],
  },
  {
    mistake: 'L16-WITNESS',
    edits: [
      {
        find: 'of observations.entries()) {\n    if (observation.kind',
        replace: "of observations.filter(({ kind }) => kind === 'signed').entries()) {\n    if (observation.kind",
      },
    ],
  },

  {
    mistake: 'L16-WITNESS-EXCUSED',
    edits: [
      {
        find: 'return [firstMissed, position];',
        replace: "return [observations.findIndex((other) => other.kind === 'missed'), position];",
      },
    ],
  },

  {
    mistake: 'L16-SUPER-ADVERSARY',
    edits: [
      {
        find: "faulty: { S3: { do: 'double-vote' } },\n        script: [{ do: 'connect'",
        replace: "faulty: { S2: { do: 'double-vote' }, S3: { do: 'double-vote' } },\n        script: [{ do: 'connect'",
      },
    ],
  },
  {
    mistake: 'L16-SUPER-ADVERSARY',
    step: 3,
    edits: [
      {
        find: "{ do: 'connect', groups: [['S1'], ['S2', 'S3']] },",
        replace:
          "{ do: 'connect', groups: [['S1'], ['S2', 'S3']] },\n          { do: 'inject', from: 'S1', to: 'S2', message: { type: 'RequestVote', term: 1, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 } as Message },",
      },
    ],
  },
  {
    mistake: 'L16-SUPER-ADVERSARY',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'double-vote') return { ...suppliedFaults.hears(behaviour, heard, view), says: view.lies.votesFor(heard.message).flatMap((vote) => view.peers.map((to) => ({ to, message: { ...vote, replica: to, signer: to } as Message }))) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    mistake: 'L16-SUPER-ADVERSARY',
    step: 3,
    design: 'rules',
    edits: [
      {
        find: "      { do: 'timeout', node: 'S1', timer: 'election' },\n      pause(),\n      { do: 'heal' },",
        replace:
          "      { do: 'crash', node: 'S3' } as unknown as LoneAttackStep,\n      { do: 'timeout', node: 'S1', timer: 'election' },\n      pause(),\n      { do: 'heal' },",
      },
    ],
  },
  {
    mistake: 'L16-SUPER-ADVERSARY',
    step: 5,
    design: 'timed',
    edits: [
      {
        find: 'lies.votesFor(message).map((vote) => ({ message: vote }))',
        replace:
          'lies.votesFor(message).flatMap((vote) => peers.map((peer) => ({ message: { ...vote, signer: peer } as Message })))',
      },
    ],
  },

  {
    mistake: 'L16-WEAK-ADVERSARY',
    edits: [
      {
        find: "faulty: { S3: { do: 'double-vote' } },\n        script: [{ do: 'connect'",
        replace: "faulty: { S3: { do: 'silent' } },\n        script: [{ do: 'connect'",
      },
    ],
  },
  {
    mistake: 'L16-WEAK-ADVERSARY',
    step: 5,
    edits: [
      {
        find: 'view.lies.contradict(out.message) ?? out.message',
        replace: "{ type: 'garbage', noise: view.count } as Message",
      },
    ],
  },
  {
    mistake: 'L16-WEAK-ADVERSARY',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'forge-ack') return { ...suppliedFaults.hears(behaviour, heard, view), grants: { ok: true } };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    mistake: 'L16-WEAK-ADVERSARY',
    step: 5,
    design: 'rules',
    edits: [
      { find: 'lies.contradict(message) : undefined;', replace: '({ lie: true } as unknown as Message) : undefined;' },
    ],
  },

  {
    mistake: 'L16-SIDES',
    edits: [
      {
        find: "{ do: 'connect', groups: [['S1', 'S3'], ['S2', 'S3']] },",
        replace: "{ do: 'connect', groups: [['S1', 'S2', 'S3']] },",
      },
    ],
  },
  {
    mistake: 'L16-SIDES',
    edits: [
      {
        find: "{ do: 'connect', groups: [['S1', 'S3'], ['S2', 'S3']] },",
        replace: "{ do: 'connect', groups: [['S1', 'S3'], ['S2']] },",
      },
    ],
  },
  {
    mistake: 'L16-SIDES',
    step: 3,
    edits: [{ find: "{ do: 'connect', groups: [['S1', 'S3'], ['S2']] },", replace: '' }],
  },
  {
    mistake: 'L16-SIDES',
    step: 4,
    edits: [
      { find: "[...linksBetween('C1', 'S2'), ...linksBetween('C2', 'S1')]", replace: "linksBetween('C2', 'S1')" },
    ],
  },

  {
    mistake: 'L16-NO-WAIT',
    edits: [{ find: "timer: 'election' }, wait(100)]", replace: "timer: 'election' }]" }],
  },
  {
    mistake: 'L16-NO-WAIT',
    step: 3,
    edits: [{ find: 'wait(300),', replace: '' }],
  },
  {
    mistake: 'L16-NO-WAIT',
    step: 4,
    edits: [
      { find: "{ propose: 'a' } },\n wait(100),", replace: "{ propose: 'a' } }," },
      { find: "{ propose: 'b' } },\n wait(100),", replace: "{ propose: 'b' } }," },
      { find: "timer: 'retry' },\n wait(100),", replace: "timer: 'retry' }," },
    ],
  },

  {
    mistake: 'L16-ONE-ELECTION',
    edits: [{ find: "...elect('S2'),\n ...elect('S2'),", replace: "...elect('S2')," }],
  },

  {
    mistake: 'L16-TWO-CUTS',
    edits: [
      {
        find: "{ do: 'cut', links: [...linksBetween('C1', 'S2'), ...linksBetween('C2', 'S1')] },",
        replace:
          "{ do: 'cut', links: linksBetween('C1', 'S2') },\n      { do: 'cut', links: linksBetween('C2', 'S1') },",
      },
    ],
  },

  {
    mistake: 'L16-LIE-INVERTED',
    edits: [
      {
        find: 'if (!behaviour.to.includes(out.to)) return [out.message];',
        replace: 'if (behaviour.to.includes(out.to)) return [out.message];',
      },
    ],
  },

  {
    mistake: 'L16-LIE-TO-ALL',
    edits: [{ find: 'if (!behaviour.to.includes(out.to)) return [out.message];', replace: '' }],
  },

  {
    mistake: 'L16-LIE-TO-NOBODY',
    edits: [{ find: '[view.lies.contradict(out.message) ?? out.message]', replace: '[out.message]' }],
  },

  {
    mistake: 'L16-OTHERS-GET-NOTHING',
    edits: [
      {
        find: 'if (!behaviour.to.includes(out.to)) return [out.message];',
        replace: 'if (!behaviour.to.includes(out.to)) return [];',
      },
    ],
  },

  {
    mistake: 'L16-LIE-TO-FIRST',
    edits: [{ find: '!behaviour.to.includes(out.to)', replace: 'behaviour.to[0] !== out.to' }],
  },

  {
    mistake: 'L16-BOTH-STORIES',
    edits: [
      {
        find: '[view.lies.contradict(out.message) ?? out.message]',
        replace: '[out.message, view.lies.contradict(out.message) ?? []].flat()',
      },
    ],
  },

  {
    mistake: 'L16-NO-CONTRADICTION',
    edits: [
      {
        find: '[view.lies.contradict(out.message) ?? out.message]',
        replace: '[view.lies.contradict(out.message) ?? []].flat()',
      },
    ],
  },
  {
    mistake: 'L16-NO-CONTRADICTION',
    edits: [
      {
        find: '[view.lies.contradict(out.message) ?? out.message]',
        replace: '[view.lies.contradict(out.message) as Message]',
      },
    ],
  },

  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'replay') return { says: view.peers.map((to) => ({ to, message: heard.message })) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      {
        find: 'return suppliedFaults.replies',
        replace: "if (behaviour.do === 'replay') return [out.reply, out.reply];\n    return suppliedFaults.replies",
      },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      {
        find: "if (behaviour.do !== 'equivocate')",
        replace: "if (behaviour.do === 'forge-ack') return [];\n    if (behaviour.do !== 'equivocate')",
      },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      {
        find: 'return suppliedFaults.replies',
        replace: "if (behaviour.do === 'selective') return [out.reply];\n    return suppliedFaults.replies",
      },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'forge-ack') return { ...suppliedFaults.hears(behaviour, heard, view), says: view.lies.acknowledge(heard.message).flatMap(({ message }) => view.peers.map((to) => ({ to, message }))) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [{ find: 'return suppliedFaults.sends(behaviour, out, view);', replace: 'return [out.message];' }],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [{ find: 'return suppliedFaults.replies(behaviour, out, view);', replace: 'return [out.reply];' }],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [{ find: 'return suppliedFaults.hears(behaviour, heard, view);', replace: 'return { says: [] };' }],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      { find: 'return suppliedFaults.replies(behaviour, out, view);', replace: 'return [out.reply];' },
      { find: 'return suppliedFaults.hears(behaviour, heard, view);', replace: 'return { says: [] };' },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [
      { find: 'return suppliedFaults.sends(behaviour, out, view);', replace: 'return [out.message];' },
      { find: 'return suppliedFaults.replies(behaviour, out, view);', replace: 'return [out.reply];' },
      { find: 'return suppliedFaults.hears(behaviour, heard, view);', replace: 'return { says: [] };' },
    ],
  },
  {
    mistake: 'L16-NOT-PASSED-ON',
    edits: [{ find: 'return suppliedFaults.sends(behaviour, out, view);', replace: 'return [];' }],
  },

  {
    mistake: 'L16-LIE-IN-REPLIES',
    edits: [
      {
        find: 'return suppliedFaults.replies(behaviour, out, view);',
        replace: "return behaviour.do === 'equivocate' ? [] : suppliedFaults.replies(behaviour, out, view);",
      },
    ],
  },

  {
    mistake: 'L16-NO-CHECK',
    edits: [
      {
        find: 'if (message !== undefined && digest(message) === checksum) listener',
        replace: 'if (message !== undefined && checksum !== undefined) listener',
      },
    ],
  },
  {
    mistake: 'L16-NO-CHECK',
    design: 'timed',
    edits: [
      {
        find: '        if (checksum === digest(message)) listener(from, message);',
        replace: "        if (checksum !== '') listener(from, message);",
      },
    ],
  },
  {
    mistake: 'L16-NO-CHECK',
    edits: [{ find: 'if (message !== undefined && digest(message) === checksum)', replace: 'if (message)' }],
  },
  {
    mistake: 'L16-NO-CHECK',
    edits: [
      { find: 'checksum: digest(message)', replace: 'checksum: digest(message.type)' },
      { find: 'digest(message) === checksum', replace: 'digest(message.type) === checksum' },
    ],
  },

  {
    mistake: 'L16-PARTIAL-CHECKSUM',
    edits: [
      { find: 'checksum: digest(message)', replace: 'checksum: digest(JSON.stringify(message).slice(0, 200))' },
      { find: 'digest(message) === checksum', replace: 'digest(JSON.stringify(message).slice(0, 200)) === checksum' },
    ],
  },
  {
    mistake: 'L16-PARTIAL-CHECKSUM',
    edits: [
      { find: 'checksum: digest(message)', replace: 'checksum: digest(Object.values(message))' },
      { find: 'digest(message) === checksum', replace: 'digest(Object.values(message)) === checksum' },
    ],
  },

  {
    mistake: 'L16-INTACT-DROPPED',
    edits: [{ find: 'digest(message) === checksum', replace: 'digest(envelope) === checksum' }],
  },

  {
    mistake: 'L16-ENVELOPE-DELIVERED',
    edits: [{ find: 'listener(from, message);', replace: 'listener(from, envelope);' }],
  },
  {
    mistake: 'L16-ENVELOPE-DELIVERED',
    edits: [{ find: 'listener(from, message);', replace: 'listener(from, { ...message, checksum } as Message);' }],
  },

  {
    mistake: 'L16-DROPS-REPEATS',
    edits: [
      {
        find: 'transport.onReceive((from, envelope) => {',
        replace: 'let last: string | undefined; transport.onReceive((from, envelope) => {',
      },
      {
        find: 'if (message !== undefined && digest(message) === checksum) listener(from, message);',
        replace:
          'if (message === undefined || digest(message) !== checksum || checksum === last) return; last = checksum; listener(from, message);',
      },
    ],
  },
  {
    mistake: 'L16-DROPS-REPEATS',
    edits: [
      {
        find: 'transport.onReceive((from, envelope) => {',
        replace: 'const delivered = new Set<string>();\n      transport.onReceive((from, envelope) => {',
      },
      {
        find: 'if (message !== undefined && digest(message) === checksum) listener(from, message);',
        replace:
          'if (message === undefined || digest(message) !== checksum || delivered.has(checksum)) return;\n        delivered.add(checksum);\n        listener(from, message);',
      },
    ],
  },

  {
    mistake: 'L16-ALWAYS-HANDLED',
    edits: [{ find: 'n >= 3 * f + 1', replace: 'f < n' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    edits: [{ find: 'n >= 3 * f + 1', replace: 'n >= 2 * f + 1' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    design: 'automaton',
    edits: [{ find: '[0, 2] : [Infinity, 3];', replace: '[0, 2] : [Infinity, 1];' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    design: 'rules',
    edits: [{ find: 'Math.floor((system.n - 1) / (isBft ? 3 : 2));', replace: 'Math.floor((system.n - 1) / 2);' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    edits: [{ find: 'n >= 3 * f + 1', replace: 'n >= 3 * f' }],
  },

  {
    mistake: 'L16-BFT-STRICT',
    edits: [{ find: 'n >= 3 * f + 1', replace: 'n > 3 * f + 1' }],
  },

  {
    mistake: 'L16-BFT-LIARS-ONLY',
    edits: [
      {
        find: 'n >= 3 * f + 1',
        replace: 'n >= 3 * behaviours.filter((behaviour) => !isOmission(behaviour, checksum)).length + 1',
      },
    ],
  },
  {
    mistake: 'L16-BFT-LIARS-ONLY',
    edits: [
      {
        find: 'n >= 3 * f + 1',
        replace: 'n >= 3 * behaviours.filter((behaviour) => !isOmission(behaviour, false)).length + 1',
      },
    ],
  },

  {
    mistake: 'L16-TENDERMINT-AS-RAFT',
    edits: [{ find: " || protocol === 'tendermint'", replace: '' }],
  },

  {
    mistake: 'L16-SLOW-IS-FAULTY',
    edits: [{ find: 'n >= 3 * f + 1', replace: 'n >= 3 * Object.keys(faulty).length + 1' }],
  },
  {
    mistake: 'L16-SLOW-IS-FAULTY',
    edits: [
      {
        find: "Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay')",
        replace: 'Object.values(faulty)',
      },
    ],
  },
  {
    mistake: 'L16-SLOW-IS-FAULTY',
    edits: [
      {
        find: "Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay')",
        replace: 'Object.values(faulty)',
      },
      { find: "kind === 'silent' ||", replace: "kind === 'silent' || kind === 'delay' ||" },
    ],
  },
  {
    mistake: 'L16-SLOW-IS-FAULTY',
    edits: [{ find: 'behaviours.every(', replace: 'Object.values(faulty).every(' }],
  },
  {
    mistake: 'L16-SLOW-IS-FAULTY',
    edits: [{ find: 'n >= 2 * f + 1', replace: 'n >= 2 * Object.keys(faulty).length + 1' }],
  },

  {
    mistake: 'L16-FLIP-DESPITE-CHECKSUM',
    edits: [{ find: " || (kind === 'bit-flip' && hasChecksum);", replace: ';' }],
  },

  {
    mistake: 'L16-FLIP-WITHOUT-CHECKSUM',
    edits: [{ find: "(kind === 'bit-flip' && hasChecksum)", replace: "kind === 'bit-flip'" }],
  },

  {
    mistake: 'L16-FLIP-NO-FAULT',
    edits: [
      {
        find: "behaviour.do !== 'delay'",
        replace: "behaviour.do !== 'delay' && !(checksum && behaviour.do === 'bit-flip')",
      },
    ],
  },

  {
    mistake: 'L16-CHECKSUM-STOPS-LIES',
    edits: [{ find: "(kind === 'bit-flip' && hasChecksum)", replace: 'hasChecksum' }],
  },

  {
    mistake: 'L16-LIE-IS-OMISSION',
    edits: [{ find: "kind === 'silent' ||", replace: "kind === 'silent' || kind === 'replay' ||" }],
  },
  {
    mistake: 'L16-LIE-IS-OMISSION',
    edits: [{ find: "kind === 'silent' ||", replace: "kind === 'silent' || kind === 'impersonate' ||" }],
  },
  {
    mistake: 'L16-LIE-IS-OMISSION',
    edits: [{ find: "kind === 'silent' ||", replace: "kind === 'silent' || kind === 'puppet' ||" }],
  },
  {
    mistake: 'L16-LIE-IS-OMISSION',
    edits: [
      {
        find: "kind === 'silent' ||",
        replace: "kind === 'silent' || kind === 'replay' || kind === 'impersonate' || kind === 'puppet' ||",
      },
    ],
  },
  {
    mistake: 'L16-LIE-IS-OMISSION',
    edits: [{ find: 'behaviours.every((behaviour) => isOmission(behaviour, checksum)) && ', replace: '' }],
  },
  {
    mistake: 'L16-LIE-IS-OMISSION',
    edits: [{ find: 'behaviours.every(', replace: 'behaviours.some(' }],
  },

  {
    mistake: 'L16-SELECTIVE-IS-LIE',
    edits: [{ find: " || kind === 'selective'", replace: '' }],
  },

  {
    mistake: 'L16-HALF-IS-MAJORITY',
    edits: [{ find: 'n >= 2 * f + 1', replace: 'n >= 2 * f' }],
  },

  {
    mistake: 'L16-NO-MAJORITY-CHECK',
    edits: [{ find: ' && n >= 2 * f + 1', replace: '' }],
  },

  {
    mistake: 'L16-CRASH-BOUND-STRICT',
    edits: [{ find: 'n >= 2 * f + 1', replace: "n >= (protocol === 'raft' ? 2 : 3) * f + 1" }],
  },
  {
    mistake: 'L16-CRASH-BOUND-STRICT',
    edits: [{ find: 'n >= 2 * f + 1', replace: 'n > 2 * f + 1' }],
  },
  {
    mistake: 'L16-CRASH-BOUND-STRICT',
    edits: [{ find: 'n >= 2 * f + 1', replace: 'n >= 3 * f + 1' }],
  },

  // Bugs that match no named mistake.
  {
    about: 'attacks Leader Completeness with a server that only flips bits',
    step: 3,
    edits: [{ find: "faulty: { S3: { do: 'forge-ack' } },", replace: "faulty: { S3: { do: 'bit-flip' } }," }],
  },
  {
    about: 'attacks Paxos with a puppet that sends nothing',
    step: 4,
    design: 'automaton',
    edits: [{ find: "    faulty: { S1: { do: 'forge-ack' } },", replace: "    faulty: { S1: { do: 'puppet' } }," }],
  },
  {
    about: 'flips the same bit every time',
    step: 5,
    edits: [
      {
        find: "if (behaviour.do !== 'equivocate')",
        replace:
          "if (behaviour.do === 'bit-flip') return [view.lies.flip(out.message, 0)];\n    if (behaviour.do !== 'equivocate')",
      },
    ],
  },
  {
    about: 'sends only the first of its votes',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'double-vote') return { ...suppliedFaults.hears(behaviour, heard, view), says: view.lies.votesFor(heard.message).slice(0, 1).flatMap((message) => view.peers.map((to) => ({ to, message }))) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    about: 'flips the same bit of every reply',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.replies',
        replace:
          "if (behaviour.do === 'bit-flip') return [view.lies.flip(out.reply as object, 0)];\n    return suppliedFaults.replies",
      },
    ],
  },
  {
    about: "omits the last peer when it replays a client's message",
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'replay') return { says: view.peers.toSpliced(view.peers.indexOf(heard.from), 1).map((to) => ({ to, message: heard.message })) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    about: 'drops the replies of a slow server',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.replies',
        replace: "if (behaviour.do === 'delay') return [];\n    return suppliedFaults.replies",
      },
    ],
  },
  {
    about: 'ranks a timing fault above a Byzantine one',
    design: 'timed',
    edits: [{ find: 'if (conflict)', replace: "if (conflict && !observations.some(({ kind }) => kind === 'late'))" }],
  },
];
