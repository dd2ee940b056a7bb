import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-HIDDEN-STATE',
  title: 'the code remembers something outside the state, or tells equal objects apart',
  symptom:
    'A variable at the top of the file survives when its server crashes, and all servers of one process share it. So the server knows things that are neither on its disk nor in any message since. Which object something is isn’t part of the state either: a ballot from a message or from disk is an equal one, and never the same.',
  why: 'A counter or a cache at the top of the file is the shortest way to remember something between two calls.',
  fix: 'Keep it in the state: a field of the contract if there is one, and state.own if not. Compare objects by what is in them, and copy one that goes into two places.',
  hints: [
    'Between two events, somebody loads your file anew and swaps the state for an equal copy. Which of your lines would notice?',
    'A server has its state and nothing else: some of it on disk, the rest lost in a crash (Raft Fig. 2, persistent and volatile state; Paxos Made Simple §2.5, stable storage). And a state is only what is written in it: from a disk or a network you get equal objects, never the same ones.',
    'Move the variable into state.own, and initialise it where the state is new: when a leadership begins, or when it doesn’t exist yet. A pure function remembers nothing at all. If you have no such variable, look for === or includes on ballots and entries, and for an object that two fields of the state share.',
  ],
  source: 'Raft Fig. 2 (state); Paxos Made Simple §2.5',
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'the same call or the same seed gave different answers in separate copies of the code',
      seen: ({ found }) => found('G-HIDDEN-STATE'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'this variable is outside all functions, and a function changes it',
      find: (code) => code.changedGlobals[0],
      examples: {
        wrong: [
          'let calls = 0;\nexport function f() { calls++; return calls; }',
          'const seen = new Map();\nexport function f(s, from) { seen.set(from, s.currentTerm); }',
          'const cache = { last: 0 };\nexport const f = (s) => { cache.last = s.commitIndex; };',
        ],
        right: [
          'const MOST = 2;\nconst names = ["a", "b"];\nexport function f(s) { let n = 0; n += MOST; s.own.names = names.slice(n); }',
        ],
      },
    },
  ],
};
