import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-REENTRANT',
  title: 'two calls of applyCommitted run at the same time and apply the same entries',
  symptom:
    'While one call awaits the state machine or a disk write, commitIndex rises and applyCommitted is called again. The second call starts at the same entry as the first. An entry is then applied twice or out of order.',
  why: 'The loop looks as if nothing can interrupt it. But at each await, a heartbeat may arrive and call applyCommitted again.',
  hints: [
    'Your code is waiting in the middle of entry 5, and applyCommitted is called again. What is lastApplied at that moment, and which entry does the second call apply?',
    'Entries are applied one by one, in log order: the entry after lastApplied, then the next (Raft Fig. 2, rules for all servers). Two loops that read the same lastApplied break that order.',
    'Let only one call apply entries at a time. Use a flag in state.own: return immediately if it is set, and otherwise set it before the first await. Check for more entries after each one, and clear the flag at the end. Or put the whole loop inside ctx.runExclusive, and read lastApplied only there.',
  ],
  source: 'Raft Fig. 2 (rules for all servers)',
  step: 2,
  affects: ['applyCommitted'],
};
