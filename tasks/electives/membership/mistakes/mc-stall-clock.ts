import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-STALL-CLOCK',
  title: 'the leader gives up on a new server before its matchIndex has stood still for long enough',
  fix: 'Count the 600 ms from the request at first, and then from each increase of matchIndex. A round may take much longer while the server makes progress.',
  step: 5,
};
