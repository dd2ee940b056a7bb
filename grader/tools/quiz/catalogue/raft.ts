import type { Catalogue } from '../change-plan.ts';
import { RaftScript } from '../scripts/raft.ts';

export const raft: Catalogue<RaftScript> = {
  protocol: 'Raft',
  assumptions: (servers) =>
    `Assume ${servers} servers, no no-op entry after an election, and clients that keep sending commands.`,
  setup: { servers: 3, checkers: ['LC', 'SMS'] },
  Script: RaftScript,
  changes: [
    {
      name: 'commit-any-term',
      task: 'task-03-commitment',
      description:
        'A leader commits an entry as soon as a majority of the servers has it on disk, whichever term the entry is from.',
      breaks: 'safety',
      explanation:
        'An entry from an earlier term can be on a majority while another server’s log ends in a higher term. That server can still win an election and overwrite the entry. This is Figure 8 of the Raft paper.',
      card: 'why-may-a-leader-not-commit-an-entry-of-an-earlier-term-once-it-is-on-a-majority',
      puzzle: 'figure-8',
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x');
        await script.campaign('S3', 2, 'S2');
        await script.write('S3', 'y');
        await script.reboot('S1');
        await script.campaign('S1', 3, 'S2');
        await script.heartbeat('S1', 'S2');
        await script.reboot('S3');
        await script.campaign('S3', 4, 'S2');
      },
    },
    {
      name: 'length-before-term',
      task: 'task-05-election-restriction',
      description:
        'A voter treats the longer of two logs as more up-to-date. It compares their last terms only if the lengths are equal.',
      breaks: 'safety',
      explanation:
        'An isolated leader can build a long log of entries that never commit. That log then beats a shorter one with a committed entry from a later term, so the new leader lacks that entry.',
      card: 'why-is-the-last-term-compared-before-the-length',
      puzzle: 'longer-log',
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x');
        await script.write('S1', 'y');
        await script.campaign('S3', 2, 'S2');
        await script.write('S3', 'z', 'S2');
        await script.reboot('S1');
        await script.campaign('S1', 3, 'S2');
      },
    },
    {
      name: 'compare-last-terms',
      task: 'task-05-election-restriction',
      description:
        'A voter treats a candidate’s log as up-to-date whenever the term of its last entry is at least that of the voter’s last entry.',
      breaks: 'safety',
      explanation:
        'Two logs can end in the same term although only the longer one has a committed entry. Without comparing lengths, a voter that has the entry helps to elect a leader that lacks it.',
      card: 'how-does-raft-make-sure-that-a-new-leader-has-all-committed-entries',
      puzzle: 'last-term-only',
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x', 'S3');
        await script.write('S1', 'y', 'S2');
        await script.campaign('S3', 2, 'S2');
      },
    },
    {
      name: 'vote-in-memory',
      task: 'task-05-election-restriction',
      description:
        'Before a server answers a vote request, it writes its current term to disk. It records the vote itself in memory, without a further write.',
      breaks: 'safety',
      explanation:
        'A voter that restarts forgets its vote, and can vote for another candidate in the same term. Two leaders then create different entries with the same index and term. Followers can’t tell these apart, so both can be committed.',
      card: 'what-must-be-on-disk-before-a-server-answers-a-requestvote-and-why',
      puzzle: 'two-leaders',
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.reboot('S2');
        await script.campaign('S3', 1, 'S2');
        await script.write('S1', 'x', 'S2');
        await script.write('S3', 'y', 'S2');
      },
    },
    {
      name: 'replace-log-suffix',
      task: 'task-02-log-matching',
      description:
        'When AppendEntries passes the term and consistency checks, the follower replaces everything after prevLogIndex with the entries in the message.',
      breaks: 'safety',
      explanation:
        'A late or duplicated message can carry fewer entries than the follower has acknowledged since. The follower then deletes an entry that the leader has counted, so a committed entry is no longer on a majority. A follower may truncate only at a conflict.',
      card: 'why-must-a-follower-not-simply-cut-its-log-at-prevlogindex-and-append-what-the-message-carries',
      puzzle: 'late-message',
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        const first = await script.write('S1', 'x', 'S2');
        await script.write('S1', 'y', 'S2');
        await script.duplicate(first);
        await script.campaign('S2', 2, 'S3');
      },
    },
    {
      name: 'acknowledge-from-memory',
      task: 'task-02-log-matching',
      description:
        'A follower acknowledges new entries once they are in its memory. The leader still writes each entry to its own disk before it commits the entry.',
      breaks: 'safety',
      explanation:
        'A committed entry may then be on the leader’s disk alone. If the follower restarts, a majority lacks the entry and can elect a leader without it.',
      card: 'what-has-to-be-on-disk-before-a-follower-answers-and-what-goes-wrong-otherwise',
      puzzle: 'never-written',
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x', 'S2');
        await script.reboot('S2');
        await script.campaign('S3', 2, 'S2');
      },
    },
    {
      name: 'commit-on-all',
      task: 'task-03-commitment',
      description:
        'To advance commitIndex, a leader takes the highest index that all servers have acknowledged, its own disk included. That entry must still be from its current term.',
      breaks: 'liveness',
      explanation:
        'That entry is on every server, and therefore on a majority, so each commit is still safe. But a single server that stays down stops all further commits.',
      card: 'when-exactly-is-a-raft-log-entry-committed',
      edits: [
        {
          find: `const majority = Math.floor(voters.length / 2) + 1;
  return indices[majority - 1] ?? 0;`,
          replace: 'return indices.at(-1) ?? 0;',
        },
      ],
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.crash('S3');
        await script.write('S1', 'x', 'S2');
      },
    },
    {
      name: 'commit-one-by-one',
      task: 'task-03-commitment',
      description:
        'A leader advances commitIndex one entry at a time, for as long as the next entry is on a majority and is from its current term.',
      breaks: 'liveness',
      explanation:
        'The leader commits only entries that Raft would commit too, so this is safe. But an uncommitted entry from an earlier term now blocks everything after it. Raft jumps over such an entry, and commits it together with a later one.',
      card: 'why-may-a-leader-not-commit-an-entry-of-an-earlier-term-once-it-is-on-a-majority',
      edits: [
        {
          find: `if (termAt(quorumIndex) !== currentTerm) return commitIndex;
  return quorumIndex;`,
          replace: `let index = commitIndex;
  while (index < quorumIndex && termAt(index + 1) === currentTerm) index++;
  return index;`,
        },
      ],
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x');
        await script.reboot('S1');
        await script.campaign('S1', 2, 'S2');
        await script.write('S1', 'y', 'S2');
      },
    },
    {
      name: 'strictly-newer-log',
      task: 'task-05-election-restriction',
      description:
        'If a candidate’s log ends in the same term as the voter’s, or both are empty, the voter grants its vote only if the candidate’s log is longer.',
      breaks: 'liveness',
      explanation:
        'Refusing more votes can’t elect a wrong leader. But servers with identical logs now refuse each other, and without a leader their logs never change.',
      card: 'how-does-raft-make-sure-that-a-new-leader-has-all-committed-entries',
      edits: [{ find: 'candidate.lastLogIndex >= voter', replace: 'candidate.lastLogIndex > voter' }],
      async play(script) {
        script.sentences.push('All three logs are empty.');
        await script.campaign('S1', 1, 'S2');
        await script.campaign('S2', 2, 'S3');
      },
    },
    {
      name: 'compare-term-and-length',
      task: 'task-05-election-restriction',
      description:
        'A voter treats a candidate’s log as up-to-date only if it is at least as long as its own and ends in a term that is at least as high.',
      breaks: 'liveness',
      explanation:
        'Every vote that this rule grants, Raft grants too, so it is safe. But if one log is longer and the other ends in a higher term, each server refuses the other. With the third server down, nobody can win.',
      card: 'why-is-the-last-term-compared-before-the-length',
      edits: [
        {
          find: `if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
          replace: 'return candidate.lastLogTerm >= voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex;',
        },
      ],
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x');
        await script.write('S1', 'y');
        await script.campaign('S3', 2, 'S2');
        await script.write('S3', 'z');
        await script.crash('S2');
        await script.reboot('S1');
        await script.reboot('S3');
      },
    },
    {
      name: 'retry-in-same-term',
      task: 'task-05-election-restriction',
      description:
        'When a candidate’s randomized timeout expires, it requests votes again in the same term. Only a follower that times out starts a new term.',
      breaks: 'liveness',
      explanation:
        'Each server still votes once per term, so this is safe. But after a split vote, all votes of that term are spent. If every running server is a candidate, nobody starts the new term that would free them.',
      card: 'what-is-a-split-vote-and-how-does-raft-resolve-it',
      edits: [{ find: 'state.currentTerm += 1;', replace: "if (state.role !== 'candidate') state.currentTerm += 1;" }],
      async play(script) {
        await script.splitVote();
      },
    },
    {
      name: 'reject-conflicts',
      task: 'task-02-log-matching',
      description:
        'If an entry in AppendEntries conflicts with one in the follower’s log, the follower keeps its own entry and rejects the message.',
      breaks: 'liveness',
      explanation:
        'A rejection never counts towards a commit, so this is safe. But a follower with an uncommitted entry from an old leader can never catch up. If the majority needs that follower, nothing commits, while heartbeats keep the leader in office.',
      card: 'when-an-entry-conflicts-why-does-everything-after-it-have-to-go',
      edits: [
        {
          find: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);',
          replace: `if (index <= ctx.log.lastIndex(state)) {
      if (mustPersist) void ctx.persist();
      return { term: state.currentTerm, success: false };
    }`,
        },
      ],
      async play(script) {
        await script.campaign('S1', 1, 'S2');
        await script.write('S1', 'x');
        await script.campaign('S3', 2, 'S2');
        await script.crash('S2');
        await script.write('S3', 'y', 'S1');
      },
    },
    {
      name: 'send-with-heartbeats',
      task: 'task-01-log-replication',
      description:
        'A leader appends a client’s command to its log without sending it to anyone. Its periodic AppendEntries carry whatever each follower still lacks.',
      breaks: 'nothing',
      explanation:
        'To the followers, this looks as if the first message had been lost, which Raft tolerates. Each commit takes up to one heartbeat interval longer, and entries travel in larger batches.',
      card: 'walk-me-through-a-write-in-raft',
      edits: [
        { find: 'for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));', replace: '' },
      ],
    },
    {
      name: 'resend-from-match',
      task: 'task-01-log-replication',
      description:
        'When a follower fails the consistency check, the leader resends everything after that follower’s matchIndex. Just after an election, that is the whole log, committed entries included.',
      breaks: 'nothing',
      explanation:
        'nextIndex is only a guess, and the logs always agree up to matchIndex, so the retry succeeds. The follower skips the entries that it already has. This costs bandwidth, but saves round trips.',
      card: 'a-follower-is-a-million-entries-behind-what-happens-and-how-do-you-speed-it-up',
      edits: [{ find: 'state.nextIndex[from] = nextIndex - 1;', replace: 'state.nextIndex[from] = matchIndex + 1;' }],
    },
    {
      name: 'limit-batch',
      task: 'task-01-log-replication',
      description:
        'AppendEntries carries at most two entries. It still carries the leader’s commitIndex, which can be far beyond those entries.',
      breaks: 'nothing',
      explanation:
        'A follower commits only up to the last entry that the message has verified, and the leader counts only the entries that it sent. A follower that is behind just needs more messages.',
      card: 'a-success-arrives-to-what-do-you-set-matchindex',
      edits: [
        {
          find: 'ctx.log.entriesFrom(state, nextIndex),',
          replace: 'ctx.log.entriesFrom(state, nextIndex).slice(0, 2),',
        },
      ],
    },
    {
      name: 'advance-next-index',
      task: 'task-01-log-replication',
      description:
        'When a leader sends a new entry, it moves the follower’s nextIndex past it without waiting for the reply. A failed consistency check resets nextIndex to matchIndex + 1.',
      breaks: 'nothing',
      explanation:
        'This is pipelining. Commits depend on matchIndex, which still moves only on a successful reply. If a message is lost, the next one fails the consistency check, and the leader resends the missing entries.',
      card: 'must-the-leader-write-an-entry-to-disk-before-it-sends-it-must-it-wait-for-one-answer-before-it-sends-the-next-message',
      edits: [
        {
          find: 'for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));',
          replace: `for (const peer of ctx.peers) {
    ctx.send(peer, makeAppendEntries(state, peer, ctx));
    state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
  }`,
        },
        { find: 'request.prevLogIndex === nextIndex - 1 && ', replace: '' },
        { find: 'state.nextIndex[from] = nextIndex - 1;', replace: 'state.nextIndex[from] = matchIndex + 1;' },
      ],
    },
    {
      name: 'refuse-while-led',
      task: 'task-05-election-restriction',
      description:
        'A follower that has heard from its leader within the minimum election timeout refuses every vote request, and doesn’t adopt the request’s higher term.',
      breaks: 'nothing',
      explanation:
        'Such a refusal is no worse than a lost request, so it is safe. If the leader fails, its heartbeats stop, and the followers vote again after one timeout. The Raft thesis uses this rule against disruptive servers.',
      card: 'what-is-prevote-good-for',
      edits: [
        {
          find: 'const before = {',
          replace: `const hasLeader = state.role === 'follower' && state.leaderId !== null && ctx.now() - state.heardAtMs < 150;
  if (hasLeader) return { term: state.currentTerm, voteGranted: false };
  const before = {`,
        },
      ],
    },
  ],
};
