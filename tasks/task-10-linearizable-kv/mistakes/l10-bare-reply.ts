import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-BARE-REPLY',
  title: "perform returns the server's reply itself, instead of an outcome of type ok, fail or info",
  fix: "Wrap an executed operation's reply as { type: 'ok', result: reply }. The history needs to know whether the operation took effect.",
  step: 4,
  affects: ['perform'],
};
