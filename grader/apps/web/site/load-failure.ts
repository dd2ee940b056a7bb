export const RELOAD_ADVICE = 'Check your connection, then reload the page.';
export const WORK_IS_SAFE = 'Your saved work is not affected.';

/** The advice for a pane of a task's page, which has a button to try again. */
export const PANE_ADVICE = `Check your connection. ${WORK_IS_SAFE}`;

/** `subject` begins the sentence, as in `The search`. */
export function describeLoadFailure(subject: string, advice = RELOAD_ADVICE): string {
  return `${subject} could not be loaded. ${advice}`.trimEnd();
}
