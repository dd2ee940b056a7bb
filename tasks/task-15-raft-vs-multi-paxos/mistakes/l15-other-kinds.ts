import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-OTHER-KINDS',
  title: 'the messages or bytes per command include heartbeats or election messages',
  fix: "Use only the messages of kind 'replication' for both metrics. The other kinds are sent whether or not there are commands.",
  step: 3,
};
