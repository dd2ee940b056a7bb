// Each step only fills in stubs, so the checkpoints need no edits.

export const doNothing = [
  {
    classifyFault: "return { class: 'none', witness: [] };",
    'byzantine.sends': 'return [message];',
    'byzantine.replies': 'return [reply];',
    'byzantine.hears': 'return { says: [] };',
    attack: 'return { faulty: {}, script: [] };',
    withChecksum: 'return transport;',
    withstands: 'return true;',
  },
];
