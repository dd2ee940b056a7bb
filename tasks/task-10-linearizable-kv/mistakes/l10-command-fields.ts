import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-COMMAND-FIELDS',
  title: "the proposed command does not have the state machine's op and fields for this request",
  fix: "A write becomes { op: 'put', key, value }, and a cas becomes { op: 'cas', key, expected: from, value: to }. Add clientId and seq to both.",
  step: 2,
};
