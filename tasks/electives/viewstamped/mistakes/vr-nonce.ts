import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NONCE',
  title: 'a response to an earlier recovery is accepted',
  symptom: 'After a second crash, the replica recovers an old log, without operations that it acknowledged in between.',
  why: 'With a single restart, every response has the right nonce.',
  hints: [
    'You crash twice, and a response to the first recovery arrives now. What is missing from it?',
    'All counted responses must contain the nonce of the current request (VR Revisited §4.3, step 3).',
    'In onRecoveryResponse, ignore the message unless message.nonce equals state.nonce. Check that before you store it.',
  ],
  source: 'VR Revisited §4.3',
  step: 4,
};
