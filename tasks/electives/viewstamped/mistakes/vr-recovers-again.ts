import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RECOVERS-AGAIN',
  title: 'a response is still handled after the recovery has ended',
  fix: "Ignore a response unless the status is 'recovering'. The nonce still matches afterwards, and the old log would replace operations acknowledged since.",
  step: 4,
};
