import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-BASE',
  title: 'the configuration stored with the snapshot is ignored',
  symptom: "Once a snapshot has replaced the configuration's entry, the server counts the wrong members.",
  why: 'In the earlier tasks, ctx.peers was the cluster.',
  hints: [
    'The last change is older than your snapshot. Where is its configuration now?',
    'A snapshot stores the latest configuration among the entries that it replaces (Raft thesis §5.1).',
    'If the search of the log finds nothing, return state.baseConfiguration.',
  ],
  source: 'Raft thesis §5.1',
  step: 1,
  affects: ['currentConfiguration'],
};
