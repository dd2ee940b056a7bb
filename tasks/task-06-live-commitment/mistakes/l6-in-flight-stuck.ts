import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-IN-FLIGHT-STUCK',
  title: 'a follower gets no more messages after one of them is lost',
  fix: "Don't wait for a reply without a time limit, and don't let an RpcTimeout end a follower's loop. It is simplest to send to every peer in each call of replicate.",
  step: 3,
  affects: ['replicate', 'propose', 'onReplicated'],
};
