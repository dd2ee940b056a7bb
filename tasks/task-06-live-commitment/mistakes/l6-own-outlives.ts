import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-OWN-OUTLIVES',
  title: 'a re-elected leader still uses what it recorded about its followers in an earlier term',
  fix: 'state.own is not cleared when the term changes. Store the term with your data, or use state.matchIndex, which starts afresh at each election.',
  step: 5,
};
