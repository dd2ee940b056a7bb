import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-FIRST-PREPARE',
  title: 'an acceptor that has made no promise yet does not promise the first ballot',
  fix: 'Check state.promised for null before you compare. Null means that the acceptor may promise any ballot.',
  step: 3,
};
