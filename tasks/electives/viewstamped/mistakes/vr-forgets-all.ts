import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-FORGETS-ALL',
  title: "when one replica restarts, the other replicas' messages are discarded too",
  fix: 'Delete only the entries of the restarted replica. The others stand by their messages, and may not send them again.',
  step: 5,
};
