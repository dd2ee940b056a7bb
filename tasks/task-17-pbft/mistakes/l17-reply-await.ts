import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-REPLY-AWAIT',
  title: 'the client checks a reply or reads state.replies before an await, and relies on that afterwards',
  fix: 'Check the reply, store it and count, with no await in between. During an await, other replies arrive, and the pending request can change.',
  step: 5,
};
