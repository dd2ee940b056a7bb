import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-PROPOSE-RETURNS',
  title: 'propose returns a value, which the node sends to the client as its reply',
  fix: "Return nothing from propose, not even the entry's index. The client's only reply comes from onApplied.",
  step: 2,
};
