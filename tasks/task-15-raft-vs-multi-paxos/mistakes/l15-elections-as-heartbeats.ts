import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ELECTIONS-AS-HEARTBEATS',
  title: 'the heartbeats per command include election messages',
  fix: "Count only the messages of kind 'heartbeat'. A pre-vote can occur in the steady phase too.",
  step: 3,
};
