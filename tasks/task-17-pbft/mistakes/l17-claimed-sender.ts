import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-CLAIMED-SENDER',
  title: 'a message counts for the replica that it names, even if that replica has not signed it',
  symptom:
    'One Byzantine replica sends prepares under the names of all the others, and a correct replica accepts them as a certificate.',
  why: 'Every correct replica fills in the `replica` field truthfully, so a valid signature seems to be enough. But the signature only proves who signed the message. The `replica` field may name a different replica.',
  hints: [
    'S4 sends three prepares that name S2, S3 and S5. Each has a valid signature. Who signed them?',
    'A replica accepts a message only if the replica that the message names has signed it (Castro & Liskov 1999, §2, §4.2).',
    "Before you count a message as a replica's, check two things: ctx.verify(message) is true, and message.signer equals message.replica.",
  ],
  fixes: {
    onPrepare:
      'Before you count a prepare, check two things: ctx.verify(message) is true, and message.signer equals message.replica.',
    onCommit:
      'Before you count a commit, check two things: ctx.verify(message) is true, and message.signer equals message.replica.',
    onReply:
      'Before you count a reply, check two things: ctx.verify(message) is true, and message.signer equals message.replica.',
  },
  source: 'Castro & Liskov 1999, §2, §4.2',
  step: 3,
};
