import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-SKIPS-COMMAND',
  title: 'some commands get no entry of their own, such as a get',
  fix: 'Append an entry for every command, whatever its op. A read must also be ordered among the writes.',
  step: 3,
};
