import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-EXCUSED-NO-CRASH',
  title: 'a restart clears the fault, so a node that crashed and came back counts as correct',
  fix: 'A restart explains the earlier misses by a crash, so the class is still crash. Any miss or restart is its witness.',
  step: 1,
};
