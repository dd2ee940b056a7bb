import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-EXECUTE-TRIGGER',
  title: 'a replica does not try to execute when a prepare or the pre-prepare is the last message to arrive',
  fix: 'Try to execute at the end of onPrePrepare and onPrepare too, after you have recorded your own commit. The commits may have arrived first, and no further one may come.',
  step: 4,
};
