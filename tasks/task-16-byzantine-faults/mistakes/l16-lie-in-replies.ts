import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LIE-IN-REPLIES',
  title: 'an equivocating server changes or drops its replies too',
  fix: 'Pass every call of replies to suppliedFaults.replies, even for equivocate. Only sends tells two stories.',
  step: 5,
};
