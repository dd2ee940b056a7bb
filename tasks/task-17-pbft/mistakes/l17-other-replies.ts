import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-OTHER-REPLIES',
  title: "a reply counts although its client or timestamp doesn't match the pending request",
  fix: 'Ignore a reply unless its client is ctx.id and its timestamp equals that of state.request. Keep the replies in state.replies, which is emptied for each request.',
  step: 5,
};
