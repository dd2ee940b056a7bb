import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-DECIDE-BALLOT',
  title: "an announcement's ballot is ignored, so a higher one neither raises promised nor deposes a leader",
  fix: "In onDecide, pass the message's n to onBallot before you learn. An announcement shows another leader as well as any other message does.",
  step: 5,
};
