// Every report and page uses these words for the place of a proven fault.

/** Begins a sentence that names the place, such as `It goes wrong in call 3`. */
export const FAULT_LEAD = 'It goes wrong';

/** Stands before the name of the faulty function. */
export const FAULT_LABEL = 'Where it goes wrong';
