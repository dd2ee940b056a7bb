import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-WRONG-REPLY',
  title: 'the client gets no correct reply for an executed request',
  fix: "After ctx.execute, sign a reply and send it to the request's client. It needs the request's timestamp and client, ctx.id as its replica, and the unchanged result.",
  step: 4,
};
