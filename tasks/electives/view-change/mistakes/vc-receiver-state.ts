import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-RECEIVER-STATE',
  title: "a VIEW-CHANGE is judged by the receiver's own view, checkpoint or certificates",
  fix: "Compare only with the message's own view and checkpoint, and read nothing from state but config. Every replica must reach the same verdict.",
  step: 2,
};
