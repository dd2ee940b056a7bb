/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 2,
    edits: [
      { find: 'checkProposal(acceptors, earlier, event)', replace: 'checkProposal(earlier, event)' },
      {
        find: `function checkProposal(
  acceptors: readonly NodeId[],
  earlier: readonly PaxosEvent[],
  { n, v }: ValueProposed,
)`,
        replace: `/** Checks ONE-VALUE for a proposal that directly follows the events in \`earlier\`. */
function checkProposal(earlier: readonly PaxosEvent[], { n, v }: ValueProposed)`,
      },
      {
        find: `const promiseIndices = indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n);
  const promises = promiseIndices.map((index) => earlier[index] as PromiseGiven);
  if (!isSafe(acceptors, promises, v)) return { ok: false, violated: 'P2C', step, witness: promiseIndices };`,
        replace: '',
      },
    ],
    shows: [/P2C/],
  },
  {
    step: 1,
    edits: [
      { find: 'checkTrace({ acceptors, events }', replace: 'checkTrace({ events }' },
      { find: 'violationAt(acceptors, events, step)', replace: 'violationAt(events, step)' },
      { find: 'violationAt(acceptors: readonly NodeId[], events', replace: 'violationAt(events' },
      { find: 'checkVote(acceptors, earlier, event)', replace: 'checkVote(earlier, event)' },
      {
        find: 'function checkVote(acceptors: readonly NodeId[], earlier',
        replace: `/** Checks PROMISE-MONO for a vote that directly follows the events in \`earlier\`. */
function checkVote(earlier`,
      },
      {
        find: `const choices = findChoices(acceptors, [...earlier, vote]);
  const thisChoice = choices.find(({ indices }) => indices.includes(step));
  if (!thisChoice) return undefined;
  const otherChoice = choices.find(({ v }) => v !== thisChoice.v);
  if (!otherChoice) return undefined;
  const witness = [...thisChoice.indices, ...otherChoice.indices].filter((index) => index !== step);
  return { ok: false, violated: 'AGREE', step, witness: witness.sort((a, b) => a - b) };`,
        replace: 'return undefined;',
      },
    ],
    shows: [/AGREE/],
  },
];

export const doNothing = [
  {
    checkTrace: 'return { ok: true };',
    explain: 'return [];',
    explore: 'return { states: 1000, statesWithChoice: 1, counterexample: null };',
  },
  { checkTrace: "return { ok: false, violated: 'P2C', step: 2, witness: [] };" },
];
