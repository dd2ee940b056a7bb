import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-TWICE',
  title: 'a request that is in two slots is executed twice',
  symptom:
    'A client retries after a leader change, and its request is executed twice. This can overwrite another ' +
    "client's newer write.",
  why:
    "Each slot is executed once, which seems enough. But the new leader proposes the old leader's command again, " +
    'and the client also retries it. So the same request is in two slots.',
  hints: [
    "A delayed retry can be chosen in a later slot, even after the client's next request. How can learn tell that " +
      'it has executed such a command before?',
    'If a request is chosen in several slots, replicas execute it only in the first. They detect the duplicates when they execute (Paxos Made Moderately Complex §2).',
    "Before you execute a command, look up its clientId in state.sessions. If seq is not above the stored seq, give the state machine a no-op and report the stored result. Don't rely on a check at the leader: only the executed log is the same on all replicas.",
  ],
  source: 'Paxos Made Moderately Complex §2',
  step: 1,
  affects: ['learn'],
};
