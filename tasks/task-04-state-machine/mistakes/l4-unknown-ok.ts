import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-UNKNOWN-OK',
  title: 'an unknown operation does not return a failure',
  fix: "Add a default case that returns { ok: false, error }, and keep it apart from 'noop'. The types list five operations, but a log can hold others.",
  step: 1,
};
