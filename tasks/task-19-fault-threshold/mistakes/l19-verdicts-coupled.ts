import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-VERDICTS-COUPLED',
  title: 'safe and live depend on each other, although a size can meet either condition without the other',
  fix: 'Judge each condition by its own inequality: safe if 2Q - n > f, and live if Q ≤ n - f. A size can also fail both, or meet one although quorumRange is null.',
  step: 2,
};
