import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WRITES-ONLY',
  title: 'some kinds of command, such as reads, are not deduplicated',
  fix: 'Check and update the session for every command with a clientId, whatever its op. Even a read can give another result the second time.',
  step: 3,
};
