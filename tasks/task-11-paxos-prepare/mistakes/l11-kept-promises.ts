import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-KEPT-PROMISES',
  title: 'the promises of the previous ballot are still counted when a new ballot starts',
  fix: 'In startPrepare, empty state.promises and any other record of promises that you keep. The node never clears them.',
  step: 4,
};
