import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // L16-SILENCE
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
    second: true,
    edits: [
      {
        find: "      return raiseTo({ ...state, firstMissed: state.firstMissed ?? at }, 'crash', [at]);",
        replace: "      return raiseTo({ ...state, firstMissed: state.firstMissed ?? at }, 'omission', [at]);",
      },
    ],
  },
  {
    mistake: 'L16-SILENCE',
    design: 'rules',
    second: true,
    edits: [
      {
        find: "  history.forEach((item, at) => (item.kind === 'restarted' ? uptimes.push([]) : uptimes.at(-1)?.push(at)));",
        replace: '  history.forEach((_item, at) => uptimes.at(-1)?.push(at));',
      },
    ],
  },

  // L16-BLAME-NETWORK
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
    second: true,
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
    second: true,
    edits: [
      {
        find: "    else if (observation.kind === 'missed' && activity",
        replace: "    else if ((observation.kind === 'missed' || observation.kind === 'unheard') && activity",
      },
    ],
  },

  // L16-AMNESIA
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
    second: true,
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
    second: true,
    edits: [
      {
        find: '    if (conflict) return',
        replace: '    if (conflict && restartsBetween(observations, conflict.at, at).length === 0) return',
      },
    ],
  },

  // L16-WEAK-ADVERSARY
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
    step: 3,
    edits: [{ find: "faulty: { S3: { do: 'forge-ack' } },", replace: "faulty: { S3: { do: 'bit-flip' } }," }],
  },
  {
    mistake: 'L16-WEAK-ADVERSARY',
    step: 4,
    design: 'automaton',
    second: true,
    edits: [{ find: "    faulty: { S1: { do: 'forge-ack' } },", replace: "    faulty: { S1: { do: 'puppet' } }," }],
  },
  {
    mistake: 'L16-WEAK-ADVERSARY',
    step: 5,
    design: 'rules',
    second: true,
    edits: [
      { find: 'lies.contradict(message) : undefined;', replace: '({ lie: true } as unknown as Message) : undefined;' },
    ],
  },

  // L16-SUPER-ADVERSARY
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
    second: true,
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
    second: true,
    edits: [
      {
        find: 'lies.votesFor(message).map((vote) => ({ message: vote }))',
        replace:
          'lies.votesFor(message).flatMap((vote) => peers.map((peer) => ({ message: { ...vote, signer: peer } as Message })))',
      },
    ],
  },

  // L16-ALWAYS-HANDLED
  {
    mistake: 'L16-ALWAYS-HANDLED',
    step: 7,
    edits: [{ find: 'n >= 3 * f + 1', replace: 'f < n' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    step: 7,
    edits: [{ find: 'n >= 3 * f + 1', replace: 'n >= 2 * f + 1' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    step: 7,
    edits: [{ find: " || (kind === 'bit-flip' && hasChecksum);", replace: ';' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    edits: [
      {
        find: 'if (message !== undefined && digest(message) === checksum) listener',
        replace: 'if (message !== undefined && checksum !== undefined) listener',
      },
    ],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    step: 7,
    design: 'automaton',
    second: true,
    edits: [{ find: '[0, 2] : [Infinity, 3];', replace: '[0, 2] : [Infinity, 1];' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    step: 7,
    design: 'rules',
    second: true,
    edits: [{ find: 'Math.floor((system.n - 1) / (isBft ? 3 : 2));', replace: 'Math.floor((system.n - 1) / 2);' }],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    design: 'timed',
    second: true,
    edits: [
      {
        find: '        if (checksum === digest(message)) listener(from, message);',
        replace: "        if (checksum !== '') listener(from, message);",
      },
    ],
  },
  {
    mistake: 'L16-ALWAYS-HANDLED',
    step: 7,
    edits: [{ find: "(kind === 'bit-flip' && hasChecksum)", replace: 'hasChecksum' }],
  },

  // Bugs without a mistake id.
  {
    about: 'replays a message to its sender too',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'replay') return { says: view.peers.map((to) => ({ to, message: heard.message })) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    about: 'counts a slow replica as one of the f faulty replicas',
    step: 7,
    edits: [{ find: 'n >= 3 * f + 1', replace: 'n >= 3 * Object.keys(faulty).length + 1' }],
  },
  {
    about: 'treats replaying as an omission',
    step: 7,
    edits: [{ find: "kind === 'silent' ||", replace: "kind === 'silent' || kind === 'replay' ||" }],
  },
  {
    about: 'requires 3f + 1 servers for Paxos',
    step: 7,
    edits: [{ find: 'n >= 2 * f + 1', replace: "n >= (protocol === 'raft' ? 2 : 3) * f + 1" }],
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
    about: 'replays replies too',
    step: 5,
    edits: [
      {
        find: 'return suppliedFaults.replies',
        replace: "if (behaviour.do === 'replay') return [out.reply, out.reply];\n    return suppliedFaults.replies",
      },
    ],
  },
  {
    about: "sends none of the program's messages when it forges acknowledgements",
    step: 5,
    edits: [
      {
        find: "if (behaviour.do !== 'equivocate')",
        replace: "if (behaviour.do === 'forge-ack') return [];\n    if (behaviour.do !== 'equivocate')",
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
    about: 'treats an empty signed value as no value',
    step: 1,
    edits: [{ find: 'if (first && first.value', replace: 'if (first?.value && first.value' }],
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
    about: 'equivocates only to the first recipient',
    step: 5,
    edits: [{ find: '!behaviour.to.includes(out.to)', replace: 'behaviour.to[0] !== out.to' }],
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
    about: 'the checksum covers only the start of a message',
    step: 6,
    edits: [
      { find: 'checksum: digest(message)', replace: 'checksum: digest(JSON.stringify(message).slice(0, 200))' },
      { find: 'digest(message) === checksum', replace: 'digest(JSON.stringify(message).slice(0, 200)) === checksum' },
    ],
  },
  {
    about: 'lists every observation as the witness',
    edits: [{ find: 'witness: equivocation', replace: 'witness: [...observations.keys()]' }],
  },
  {
    about: 'lets a restart excuse an earlier omission',
    edits: [{ find: 'if (omission)', replace: "if (omission && observations.at(-1)?.kind !== 'restarted')" }],
  },
  {
    about: 'replies to every node when it is selective',
    edits: [
      {
        find: 'return suppliedFaults.replies',
        replace: "if (behaviour.do === 'selective') return [out.reply];\n    return suppliedFaults.replies",
      },
    ],
  },
  {
    about: "drops a message that it can't contradict",
    edits: [
      {
        find: '[view.lies.contradict(out.message) ?? out.message]',
        replace: '[view.lies.contradict(out.message) ?? []].flat()',
      },
    ],
  },
  {
    about: 'sends an addressed acknowledgement to all peers',
    edits: [
      {
        find: 'return suppliedFaults.hears',
        replace:
          "if (behaviour.do === 'forge-ack') return { ...suppliedFaults.hears(behaviour, heard, view), says: view.lies.acknowledge(heard.message).flatMap(({ message }) => view.peers.map((to) => ({ to, message }))) };\n    return suppliedFaults.hears",
      },
    ],
  },
  {
    about: 'drops an intact message that equals the previous one',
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
    about: 'treats half of the servers as a quorum',
    edits: [{ find: 'n >= 2 * f + 1', replace: 'n >= 2 * f' }],
  },
  {
    about: 'ranks a timing fault above a Byzantine one',
    design: 'timed',
    edits: [{ find: 'if (conflict)', replace: "if (conflict && !observations.some(({ kind }) => kind === 'late'))" }],
  },
  {
    'about': 'names a missed message that a restart excuses as the witness of an omission',
    'step': 1,
    'edits': [
      {
        'find': 'return [firstMissed, position];',
        'replace': "return [observations.findIndex((other) => other.kind === 'missed'), position];",
      },
    ],
  },
];
