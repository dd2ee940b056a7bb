/** The variable through which a script receives the harness. */
export const HARNESS_NAME = '$harness';
