import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-DROPPED',
  title: 'a read at the leader gets no reply, and is not proposed either',
  fix: "Return the read's reply from onRequest. Building a reply sends nothing.",
  step: 2,
};
