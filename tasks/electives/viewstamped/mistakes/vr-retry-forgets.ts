import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RETRY-FORGETS',
  title: 'a timeout during a recovery discards the responses that have arrived',
  fix: 'Keep the collected responses when you broadcast the Recovery again. The nonce is the same, so they still count.',
  step: 4,
};
