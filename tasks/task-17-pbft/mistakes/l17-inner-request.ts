import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-INNER-REQUEST',
  title: 'a backup does not check that the request in a pre-prepare is signed by its own client',
  fix: 'Check both: ctx.verify(request) is true, and request.signer equals request.client. Otherwise the primary could invent a request, and sign it itself.',
  step: 2,
};
