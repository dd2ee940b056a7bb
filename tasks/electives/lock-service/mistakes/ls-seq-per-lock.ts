import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-SEQ-PER-LOCK',
  title: 'the latest seq is kept per lock, although each client numbers its requests across all locks',
  fix: 'Keep one latest seq and result per client, apart from the locks. A request for any lock makes all older requests of that client stale.',
  step: 2,
};
