import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-RESIGN',
  title: 'a validator votes a second time after a restart',
  symptom:
    'A validator prevotes, crashes, comes back, and prevotes something else in the same round. It is correct, but looks like a liar. Together with one real liar, that is one too many.',
  why: 'The code sends the vote first and writes it to disk afterwards, or never; or the restart begins the round again. As long as nothing crashes between the two, nobody notices.',
  fix: 'Put the step and the signed vote into the state, persist, then send. After a restart, go on in the step that is on disk, and send the signed votes again.',
  hints: [
    'Your validator crashes right after it has sent its prevote. What is on disk then? And what does it do after the restart, when another proposal arrives for the same round?',
    'A validator signs at most one prevote and one precommit for a height and round, restarts included. So it writes the last signed state to disk before it hands out the signature (CometBFT specification; Buchman, Kwon & Milosevic 2018, §2.1).',
    'Keep this order: set step, store the signed message in state.signed, ctx.persist(), ctx.broadcast. In onStart, look at state.step: begin the round only if it is propose.',
  ],
  source: 'CometBFT specification, last signed state',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a vote is sent before it is on disk',
      seen: ({ rows }) => rows({ test: 'writes what it signs to disk before it sends it' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'after a restart, a validator contradicted what it had signed before',
      seen: ({ tendermint }) => tendermint.contradictions.some(({ isRestarted }) => isRestarted),
    },
  ],
};
