import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-LEFTOVER',
  title: 'a change is not ended when its leader is deposed',
  symptom:
    'The administrator gets no answer, or the server resumes the old change in a later term, without the checks for starting one.',
  why: 'state.own is erased by a crash, but not by an election.',
  fix: 'In onSteppedDown, reply unknown and clear the change.',
  hints: [
    'You are deposed during a change, and elected again. What is in state.own, and who is still waiting?',
    'An uncommitted configuration may or may not survive a change of leader (thesis §4.1).',
    'In both phases of a change, answer the saved request with unknown and delete your record of it.',
  ],
  source: 'Raft thesis §4.1',
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a change is unanswered or still running after a loss of leadership',
      seen: ({ rows }) =>
        rows({ kind: 'no-reply', details: { stage: 'deposed' } }).length > 0 ||
        rows({ test: 'carries out one change at a time', kind: 'extra-target', details: { stage: 'elected' } }).length >
          0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the same happens without a loss of leadership',
      seen: ({ rows }) =>
        rows({ test: 'removes a server, and replies once that is committed', kind: ['no-reply', 'extra-target'] })
          .length > 0,
    },
  ],
};
