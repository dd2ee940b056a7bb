export const doNothing = [
  {
    maxFaults: 'return 1;',
    quorumRange: 'return { least: 3, most: 3 };',
    verify: 'return { safe: true, live: true, split: null, silent: null };',
    findAttack: 'return null;',
    needsThirds: 'return true;',
  },
  { quorumRange: 'return null;', findAttack: "return { breaks: 'progress', faulty: ['S2'], steps: [] };" },
];
