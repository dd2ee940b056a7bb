import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-AWAIT-HIGH',
  title: 'the high watermark is checked before an await, so another request can take the last number meanwhile',
  fix: 'Check state.high and increment state.seq with no await between them.',
  step: 1,
};
