import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-SEQ-LOWERED',
  title: "a skipped older request overwrites its client's session",
  fix: 'Save seq and result only for a command that you have really executed. With a lowered seq, the next retry of the latest request looks new.',
  step: 3,
};
