import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-OWN-TERM',
  title: 'a change starts before the leader has committed an entry of its term',
  symptom:
    'Two leaders each change one server. Their configurations have disjoint majorities, and one overwrites what the other committed.',
  why: "The leader's log shows no unfinished change. The thesis itself overlooked that another server's log may hold one.",
  hints: [
    'An earlier leader may hold a configuration that you have never seen. What must a majority store, so that they refuse to vote for that server? How can you tell that they have stored it?',
    "A leader may append a configuration only after committing an entry of its own term (Ongaro's 2015 correction to the Raft thesis, §4.1).",
    'At the top of onChangeRequest, return the error "not-ready" unless the entry at commitIndex has currentTerm. The last entry won\'t do: it has that term as soon as the no-op is appended. Do this for both adding and removing a server.',
  ],
  source: 'Raft thesis §4.1, corrected in 2015',
  step: 6,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
