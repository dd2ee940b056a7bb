import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-NULL-UPDATE',
  title: 'a successful write or cas gets an error, or the wrong type of reply',
  fix: 'Return write_ok for a write and cas_ok for a cas whenever outcome.ok is true. Their value is null too, so null means a missing key only for a read.',
  step: 3,
};
