import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-UNSAVED-BALLOT',
  title: 'the prepares are sent before the new ballot is written to disk',
  fix: 'Store the ballot in lastBallot, call ctx.persist(), and only then send the prepares. The node holds back only the messages that you send after that call.',
  step: 2,
};
