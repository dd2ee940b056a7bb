/**
 * Explains why a submission behaved differently with a fresh module instance and a copied state. A run can't
 * distinguish the two causes.
 */
export const HIDDEN_STATE_EXPLANATION =
  'Either your code keeps something outside the state, where it would survive a crash. Or it tells equal objects apart: it compares them with === or includes, or changes one that lies in two places of the state.';
