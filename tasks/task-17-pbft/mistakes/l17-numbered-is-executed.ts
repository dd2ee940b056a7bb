import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-NUMBERED-IS-EXECUTED',
  title: 'the primary skips a request that it has only numbered, as if it had already executed it',
  fix: "Record a client's timestamp as executed only when you execute its request. If the primary also remembers which requests have a number, keep that in another field.",
  step: 4,
};
