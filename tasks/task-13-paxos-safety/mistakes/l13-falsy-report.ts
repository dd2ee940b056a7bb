import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-FALSY-REPORT',
  title: 'a promise counts as reporting no vote because its value is 0, "", false or null',
  fix: 'Test acceptedN, never acceptedV. Only a null acceptedN means that the acceptor has not voted.',
  step: 3,
};
