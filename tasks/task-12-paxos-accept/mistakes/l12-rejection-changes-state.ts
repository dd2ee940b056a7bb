import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-REJECTION-CHANGES-STATE',
  title: 'a rejected request still changes the promise or the vote',
  fix: 'Compare first, and return the nack before you assign anything. A lower ballot must neither lower the promise nor replace the vote.',
  step: 3,
};
