import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LOWER-SEQ',
  title: "a request with a lower seq than the client's latest is executed, or replaces the stored seq",
  fix: 'Skip such a request, leave the session as it is, and use error 13. It is a late copy, and may have been executed already.',
  step: 4,
};
