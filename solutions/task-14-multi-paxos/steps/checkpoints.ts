/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 6,
    edits: [
      {
        find: 'function takeOver(',
        replace:
          '/** Becomes the leader, and proposes a value in each slot that a promise reports. */\nfunction takeOver(',
      },
      {
        find: "proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });",
        replace: `// A reported value may already be chosen, so propose it again (Paxos Made Simple §2.2, P2c).
    const vote = highestVotes.get(slot);
    if (vote) proposals.push({ slot, v: vote.v });`,
      },
      { find: 'could propose a no-op in a slot', replace: 'could propose a value in a slot' },
    ],
    shows: [/For slot 2 .* sent no accept.* learned one for slot 3/],
  },
];

export const doNothing = [
  {
    startPrepare: "state.role = 'leader';",
    onPrepare: "return { type: 'promise', n, accepted: [] };",
    onAccept: "return { type: 'accepted', n, slot };",
    learn: 'state.lastApplied = slot;',
  },
];
