import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-INHERITED',
  title: 'a name such as constructor or toString is found in an ordinary object, which inherits it',
  fix: 'Keep the data in a Map, and choose the operation with a switch. Every ordinary object already has properties with such names.',
  step: 1,
};
