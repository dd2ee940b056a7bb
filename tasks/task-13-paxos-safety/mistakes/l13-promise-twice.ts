import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-PROMISE-TWICE',
  title: 'a repeated promise from one acceptor counts twice towards the majority',
  fix: 'Pass the promises to isFromMajority, which counts each sender once. The length of the list also counts repeats.',
  step: 3,
};
