/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 4,
    edits: [
      { find: 'const isConflict = keyOf(first) === keyOf(second) && first.digest !== second.digest;', replace: '' },
      {
        find: 'return isConflict && ctx.verify(first) && ctx.verify(second);',
        replace: '// For now, believe every accusation.\n  return true;',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace: `if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);
  for (const ballot of ballotsIn(message)) {`,
      },
    ],
    shows: [/accuses S2, but S2 is a correct replica/, /evidence from S4/, /a message with an invalid signature/],
  },
];

export const doNothing = ['true', 'false'].map((verdict) => ({
  observe: 'return null;',
  verifyEvidence: `return ${verdict};`,
  toEmbed: 'return [];',
  isCertified: `return ${verdict};`,
  report: 'return [];',
}));
