import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-OLD-NACK',
  title: 'a nack for an earlier attempt is ignored, although it reports a higher ballot',
  fix: "Raise lastBallot to every nack's promised if that is higher, whichever attempt the nack answers. The acceptor still holds that promise.",
  step: 5,
};
