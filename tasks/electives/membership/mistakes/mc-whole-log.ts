import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-WHOLE-LOG',
  title: 'the reply waits until the whole log is committed, instead of only the configuration',
  fix: "Compare state.commitIndex with the index of the configuration's own entry. While clients keep writing, the last entry may never be committed.",
  step: 3,
};
