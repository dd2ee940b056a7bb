import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-NO-CHECK',
  title: 'a corrupted message is delivered, because no checksum of the whole message is compared',
  fix: 'Send digest(message) in the envelope. At the receiver, compute the digest of the whole received message again, and deliver it only if the two are equal.',
  step: 6,
};
