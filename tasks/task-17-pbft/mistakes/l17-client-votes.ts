import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-CLIENT-VOTES',
  title: "a client's signature counts as a replica's vote",
  symptom:
    'The code counts prepares, commits or replies that clients have signed. A few faulty clients can then create a certificate, even if no replica is faulty.',
  why: 'The signature is valid and the signer matches the name in the message, so the vote looks fine. But 2f + 1 votes are a quorum only if they all come from the 3f + 1 replicas.',
  hints: [
    'Clients have keys, too. C1 signs a vote and names itself in it. Which of your checks rejects it?',
    'A certificate consists of messages from different replicas, and at most f of those are faulty. Any number of clients may be faulty (Castro & Liskov 1999, §2, §4.2).',
    "Before you count a message as a replica's, check that its signer is in ctx.peers. Clients can sign too, but they have no vote.",
  ],
  fixes: {
    onPrepare:
      'Before you count a prepare, check that its signer is in ctx.peers. Clients can sign too, but they have no vote.',
    onCommit:
      'Before you count a commit, check that its signer is in ctx.peers. Clients can sign too, but they have no vote.',
    onReply:
      'Before you count a reply, check that its signer is in ctx.peers. Another client can sign a reply too, but it is not a replica.',
  },
  source: 'Castro & Liskov 1999, §2, §4.2',
  step: 3,
  affects: ['onPrepare', 'onCommit', 'onReply'],
};
