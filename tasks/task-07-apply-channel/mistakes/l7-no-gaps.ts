import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NO-GAPS',
  title: "a new request is skipped unless its seq is exactly one above the session's",
  fix: "Execute any request with a higher seq than the session's. A client may skip numbers.",
  step: 3,
};
