import type { Evidence, Mistake } from '#mistake';

const replyQuorumTest = 'makes the client wait for f + 1 matching replies';

/** Whether a replica counts votes with a forged sender, but passes the test cases with too few genuine votes. */
const countsForgedVotes = ({ rows }: Evidence): boolean =>
  rows({ tag: 'forged-vote', kind: ['unexpected-commit', 'wrong-execution'] }).length > 0 &&
  rows({ test: 'sends a commit as soon as a quorum has voted', kind: 'unexpected-commit' }).length === 0 &&
  rows({ tag: 'one-commit-short', kind: 'wrong-execution' }).length === 0;

const countsForgedReplies = ({ rows }: Evidence): boolean =>
  rows({ test: replyQuorumTest, tag: 'forged-reply' }).length > 0 &&
  rows({ test: replyQuorumTest, tag: 'single-supporter' }).length === 0;

export const mistake: Mistake = {
  id: 'L17-CLAIMED-SENDER',
  title: 'votes are counted by their claimed sender instead of their signer',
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
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'forged votes count for replicas that did not sign them',
      seen: countsForgedVotes,
    },
    { kind: 'test', weight: 3, says: 'two replies signed by the same replica count as two', seen: countsForgedReplies },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica reached a quorum only by trusting the sender names in the votes',
      seen: ({ pbft }) =>
        pbft.certificates.some(
          ({ needed, ofAnyDigest, backups, byName }) => Math.max(ofAnyDigest, backups) < needed && byName >= needed,
        ) || pbft.executions.some(({ needed, commits, byName }) => commits < needed && byName >= needed),
    },
  ],
};
