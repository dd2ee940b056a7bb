import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SIDES',
  title: "the links don't form two sides that share only the faulty server",
  fix: 'Let each candidate or proposer reach the faulty server, but no correct server of the other side. Otherwise it lacks a majority, or learns what the other side has done.',
  step: 2,
};
