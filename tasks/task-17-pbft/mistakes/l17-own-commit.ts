import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-OWN-COMMIT',
  title: 'a replica needs one commit more than a quorum, as if its own commit did not count',
  fix: 'Record your own commit as a vote when you multicast it, because you never receive it. Execute as soon as the matching commits, including yours, are a quorum.',
  step: 4,
};
