import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-TARGET',
  title: 'the new server is not among the replication targets while it catches up',
  fix: 'Return the members and the new server from replicationTargets until its configuration is appended. Otherwise it gets no entries, and its matchIndex never rises.',
  step: 5,
};
