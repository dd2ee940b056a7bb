import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-NO-PROMISE-CHECK',
  title: 'a vote below an earlier promise is never reported',
  fix: "For each event of type 'accepted', look for an earlier promise of the same acceptor with a higher n. Events of type 'accept' are proposals, and have no acceptor.",
  step: 1,
};
