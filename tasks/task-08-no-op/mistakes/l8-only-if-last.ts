import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ONLY-IF-LAST',
  title: "this term's no-op is recognised only while it is the last entry of the log",
  fix: "Compare the last entry's term with state.currentTerm, and ignore its command. A client's entry from this term proves that the no-op comes before it.",
  step: 2,
};
