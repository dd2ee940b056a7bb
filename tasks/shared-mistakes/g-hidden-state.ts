import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-HIDDEN-STATE',
  title: 'the code keeps data outside the state, or depends on object identity',
  symptom:
    'A module-level variable survives a simulated crash, and all servers in the process share it. So a server can use data that it never persisted or received. Object identity is not part of the state either. An object from a message or from disk is a copy, so === fails even if the fields are equal.',
  why: 'A module-level counter or cache is the easiest way to keep data between two calls.',
  hints: [
    'Suppose that your file is reloaded between two events, and the state is replaced by a deep copy. Which of your lines would behave differently?',
    "A server's behaviour may depend only on its state and its events (Schneider 1990, §1). The persistent part of the state survives a crash, and the rest is lost. Object identity is not part of that state, because disks and networks return copies.",
    'Your code must behave the same with a deep copy of the state. So copy an object, with everything inside it, before you store it in a second field. Compare objects by value, not with === or includes. If a module variable holds changing data, move it into the state: into state.own, if the task supplies the other fields. A pure function must keep nothing between calls.',
  ],
  source: 'Schneider 1990, §1',
  step: 1,
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'the same call or the same seed gave different results in separately loaded copies of the code',
      seen: ({ found }) => found('G-HIDDEN-STATE'),
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'two servers won the same term, as candidates that share their votes would',
      seen: ({ broke }) => broke('ES'),
    },
  ],
};
