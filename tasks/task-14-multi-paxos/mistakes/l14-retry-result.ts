import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-RETRY-RESULT',
  title: 'a retry does not get the original result of its request',
  symptom: 'A cas fails, its reply is lost, and the client is told that its retry succeeded.',
  why: 'A duplicate runs as a no-op, whose result is at hand. Or a failure is not stored, because it changed nothing.',
  hints: [
    'A cas fails in slot 2, and its retry is chosen in slot 4. Where does the result that you report for slot 4 come from?',
    'A request is executed once, in its first slot (Paxos Made Moderately Complex §2). Each retry must get that one result, and a failure is a result too.',
    'Store seq and result in the session, whether or not the command succeeded. For a duplicate, pass the stored result to ctx.apply, not the result of the no-op.',
  ],
  source: 'Paxos Made Moderately Complex §2',
  step: 1,
  affects: ['learn'],
};
