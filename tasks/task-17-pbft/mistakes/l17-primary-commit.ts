import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PRIMARY-COMMIT',
  title: "the primary's commit is ignored",
  fix: 'Leave the primary out only when you count prepares. Its pre-prepare replaces its prepare, but it sends a commit like any other replica.',
  step: 4,
};
