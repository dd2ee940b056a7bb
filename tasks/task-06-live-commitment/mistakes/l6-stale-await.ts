import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-STALE-AWAIT',
  title: 'after an await, the code assumes that this server is still the leader of the same term',
  symptom:
    "A reply arrives, or a write finishes, after the server has stepped down or even been re-elected. The server then counts a stale reply, commits an entry with too few copies, or sends AppendEntries in another leader's term.",
  why: 'Usually nothing happens during an await, so the lines before and after it look like one step. But other handlers may run in between, and change the term, the role or the log.',
  hints: [
    "During your await, this server may handle a new leader's heartbeat, or even a whole election. Which values that you use afterwards were read before the await?",
    "A leader steps down as soon as it sees a higher term, and a reply from one term doesn't count in another (Raft §5.1). matchIndex and nextIndex are valid for only one term (Raft Fig. 2, volatile state on leaders).",
    "After every await, return unless you are still the leader and currentTerm is still the request's term. Check before you send, and before you change matchIndex, nextIndex or commitIndex. In a loop, check in each iteration. The check inside takeReply does not protect your own code.",
  ],
  source: 'Raft §5.1, Fig. 2 (volatile state on leaders)',
  step: 5,
  affects: ['replicate', 'propose', 'onReplicated'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a reply from an earlier term raised matchIndex',
      seen: ({ answers }) =>
        answers.some(
          ({ request, after, match: [oldMatch, newMatch] }) => request.term < after.currentTerm && newMatch > oldMatch,
        ),
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a server sent AppendEntries in a term in which it was not the leader',
      seen: ({ live }) => live.strays.length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server advanced commitIndex on its own after it had stepped down',
      seen: ({ live }) => live.ownCommits.length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a run broke a safety rule for matchIndex, commits, logs or leadership',
      seen: ({ broke }) => ['MATCH-SOUND', 'MAJORITY', 'LM', 'LC', 'SMS', 'LAO', 'ES'].some(broke),
    },
  ],
};
