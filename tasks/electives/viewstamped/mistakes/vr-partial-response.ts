import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-PARTIAL-RESPONSE',
  title: "the primary's response lacks its whole log or its commit number",
  fix: 'If ctx.primaryOf(state.view) is ctx.id, add commitNumber and the whole log, with its uncommitted operations. The restarted replica may have acknowledged those.',
  step: 4,
};
