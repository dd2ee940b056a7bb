import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NOT-RECORDED',
  title: 'the acceptor replies with a promise, but does not record that ballot in state.promised',
  fix: "Set state.promised to the prepare's ballot whenever you promise. It is the acceptor's only record of which ballots it must reject.",
  step: 3,
};
