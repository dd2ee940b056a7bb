/**
 * Explains why a submission behaved differently with a fresh module instance and a copied state. A run can't
 * distinguish the two causes.
 */
export const HIDDEN_STATE_EXPLANATION =
  'Perhaps your code keeps data outside the state, such as in a module-level variable. Or it compares objects with === or includes, or changes an object that two state fields share.';
