import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-REQUEST-SIGNER',
  title: 'a request is accepted without a check that its own client signed it',
  symptom: "Any node with a key can submit operations in a client's name.",
  why: "ctx.verify shows that the signature is the signer's. It does not say who that signer should be.",
  hints: [
    'C2 writes a request that names C1 as its client, and signs it with its own key. What does ctx.verify say about it?',
    'A request counts only if the client that it names has signed it (Castro & Liskov 1999, §4.1).',
    'In onRequest, check two things first: ctx.verify(message) is true, and message.signer equals message.client.',
  ],
  source: 'Castro & Liskov 1999, §4.1',
  step: 1,
  affects: ['onRequest'],
};
