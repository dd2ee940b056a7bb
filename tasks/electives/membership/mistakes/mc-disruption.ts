import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-DISRUPTION',
  title: 'vote requests are processed while a leader is active',
  symptom: 'A removed server deposes the leader with a higher term, again after every timeout.',
  why: 'Basic Raft adopts any higher term. And a leader gets no heartbeats, so its heardAtMs looks old.',
  hints: [
    'Which servers does a removed server ask for votes? What happens when they see its higher term?',
    "While a leader is active, a server neither adopts a candidate's term nor votes (Raft thesis §4.2.3).",
    'In admitsVote, return false if this server is the leader. Also return false if less than the minimum election timeout has passed since state.heardAtMs.',
  ],
  source: 'Raft thesis §4.2.3',
  step: 2,
  affects: ['admitsVote'],
};
