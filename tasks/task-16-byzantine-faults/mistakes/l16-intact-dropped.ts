import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-INTACT-DROPPED',
  title: 'intact messages fail the check and are dropped',
  fix: 'Sender and receiver must hash the same value: the inner message, without the envelope or its checksum. Deliver the message if the two digests are equal.',
  step: 6,
};
