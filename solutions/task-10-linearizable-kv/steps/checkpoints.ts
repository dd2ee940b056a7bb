/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 4,
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace: `// A read changes nothing, so the leader answers it from its state machine.
  if (request.type === 'read' && state.role === 'leader')
    return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
  await ctx.propose(request, commandOf(request));`,
      },
    ],
    shows: [
      /leader of term 3.*finishes write x = 1/,
      /every valid order of the operations gives 1/,
      /from S1 and finishes read x/,
    ],
  },
];

export const doNothing = [
  {
    specify: "return { value, result: { type: 'write_ok' } };",
    onRequest: "return { type: 'error', code: 13 };",
    toReply: "return { type: 'error', code: 13 };",
    perform: "return { type: 'info' };",
  },
];
