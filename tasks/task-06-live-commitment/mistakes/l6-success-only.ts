import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-SUCCESS-ONLY',
  title: 'a client whose command failed in the state machine gets no reply',
  fix: 'Send applied.result whether ok is true or false. A failure is a result too, and the client is waiting for it.',
  step: 1,
};
