/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 5,
    edits: [
      { find: "if (view > state.view && state.status !== 'recovering') {", replace: 'if (view > state.view) {' },
      {
        find: "if (state.status === 'recovering' || message.view < state.view) return;",
        replace: `// A stale StartView could lack committed operations (§4.2, step 5).
  if (message.view < state.view) return;`,
      },
    ],
    shows: [
      /S3 crashes.*S3 no longer has operation 1/,
      /S2 is in view 1 but lacks operation 1/,
      /PrepareOk\(.*?\) from S3/,
      /from S3.*DoViewChange\(view 1, log \[\]/,
    ],
  },
  {
    step: 3,
    edits: [
      {
        find: `if (state.status === 'recovering') ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
  else joinViewChange(`,
        replace: 'joinViewChange(',
      },
      { find: 'view change or recovery, by sender', replace: 'view change, by sender' },
      { find: 'readonly responses: Map<NodeId, RecoveryResponse>;', replace: '' },
      { find: ', responses: new Map()', replace: '' },
    ],
  },
  {
    step: 1,
    edits: [
      { find: 'readonly logs: Map<NodeId, DoViewChange>;', replace: '' },
      { find: ', logs: new Map()', replace: '' },
    ],
  },
];

export const doNothing = [{ onTimeout: 'state.view++;', onRecoveryResponse: "state.status = 'normal';" }];
