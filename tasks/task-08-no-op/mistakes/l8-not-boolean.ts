import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-NOT-BOOLEAN',
  title: 'canServeRead returns something other than true or false',
  fix: "Return true or false on every path, and don't make canServeRead async. The node uses the result at once.",
  step: 3,
};
