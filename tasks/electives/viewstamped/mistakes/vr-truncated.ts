import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-TRUNCATED',
  title: 'operations above the commit number are dropped before a new log has arrived',
  symptom: 'The new primary receives only logs that lack a committed operation, so the operation is lost.',
  why: "Operations beyond the commit number look uncommitted. The paper's state transfer also discards them.",
  hints: [
    'You acknowledged operation 3, and your commit number is 2. Can operation 3 be committed?',
    'A committed operation survives because f + 1 replicas keep it. So a replica must keep its log until it has a new one. The truncation that VR Revisited §5.2 describes breaks this rule.',
    'Keep your whole log until you enter a view, including the operations above your commit number. Put all of it into the DoViewChange.',
  ],
  fixes: {
    onTimeout:
      'When a timeout moves you to the next view, keep your whole log, including the operations above your commit number.',
    onStartViewChange:
      'Keep your whole log when you move to a view, and put all of it into the DoViewChange. That includes the operations above your commit number.',
    onMissedView:
      'In onMissedView, send the GetState and change nothing. Keep your whole log: another view change may need it before the answer arrives.',
  },
  source: 'VR Revisited §4.2, §5.2',
  step: 1,
};
