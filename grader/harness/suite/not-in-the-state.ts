/** Why code does something else when it and its state are exchanged for equal copies. A run can't tell which of the two it is. */
export const NOT_IN_THE_STATE =
  'Either your code keeps something outside the state, where it would survive a crash. Or it tells equal objects apart: it compares them with === or includes, or changes one that lies in two places of the state.';
