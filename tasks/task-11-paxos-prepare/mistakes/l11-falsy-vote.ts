import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-FALSY-VOTE',
  title: 'an accepted value such as 0, "" or false is treated as if there were no vote',
  fix: "Pass on acceptedN and acceptedV exactly as they are. Don't test the value or apply || to it: only a null acceptedN means that there is no vote.",
  step: 3,
};
