import type { Evidence, Mistake } from '#mistake';

const signerTest = 'counts a vote for whoever has signed it';
const replyQuorumTest = 'waits for f + 1 equal replies';

/** Whether a replica counts votes with a forged sender, but passes the test cases with too few genuine votes. */
const countsForgedVotes = ({ rows }: Evidence): boolean =>
  rows({ test: signerTest, kind: ['unexpected-commit', 'wrong-execution'], withoutTag: 'signed-by-client' }).length >
    0 &&
  rows({ test: 'is prepared by matching prepares of 2f backups', kind: 'unexpected-commit' }).length === 0 &&
  rows({ test: 'is committed when it is prepared, with 2f + 1 commits', kind: 'wrong-execution' }).length === 0;

const countsForgedReplies = ({ rows }: Evidence): boolean =>
  rows({ test: replyQuorumTest, tag: 'forged-reply' }).length > 0 &&
  rows({ test: replyQuorumTest, tag: 'single-supporter' }).length === 0;

export const mistake: Mistake = {
  id: 'L17-CLAIMED-SENDER',
  title: 'a vote counts for the replica that it names, not for the one that signed it',
  symptom: 'One liar sends prepares in the names of all the others, and a replica takes them for a certificate.',
  why: 'The message has a field for its sender, and every honest replica fills it in correctly. A valid signature seems to settle the rest. But it only proves who signed, not that the name in the message is the signer’s.',
  fix: 'Count a vote only if ctx.verify accepts it and its signer is the replica that it names; or count by signer.',
  hints: [
    'S4 sends three prepares that name S2, S3 and S5, each with a valid signature. Whose?',
    'A replica accepts a message only if the replica i that it names has signed it: ⟨PREPARE, v, n, d, i⟩σi (Castro & Liskov 1999, §2, §4.2).',
    'Before you count a prepare, a commit or a reply, check two things: ctx.verify(message) is true, and message.signer equals message.replica.',
  ],
  source: 'Castro & Liskov 1999, §2, §4.2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'votes that one replica signed, or nobody did, count for others',
      seen: countsForgedVotes,
    },
    { kind: 'test', weight: 3, says: 'replies that one replica signed count for two', seen: countsForgedReplies },
    {
      kind: 'trace',
      weight: 2,
      says: 'a replica had enough votes only by the names in them',
      seen: ({ pbft }) =>
        pbft.certificates.some(
          ({ needed, ofAnyDigest, backups, byName }) => Math.max(ofAnyDigest, backups) < needed && byName >= needed,
        ) || pbft.executions.some(({ needed, commits, byName }) => commits < needed && byName >= needed),
    },
  ],
};
