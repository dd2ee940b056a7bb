import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-PREVOTES-TWICE',
  title: 'the validator prevotes again when a second proposal arrives in the same round',
  fix: "Prevote only if state.step is 'propose', and set it to 'prevote' when you do. A Byzantine proposer can send several proposals.",
  step: 1,
};
